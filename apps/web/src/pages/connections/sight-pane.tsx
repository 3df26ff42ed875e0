import { useQueryClient } from '@tanstack/react-query';
import { type ConnectionView, WORDS } from '@vivarium/contract';
import { type ReactNode, useEffect } from 'react';
import { invalidateConnection } from '../../shared/api/connection.ts';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { SourceSwitch } from '../../shared/connection/source-switch.tsx';
import { whyNotOn } from '../../shared/connection/why-not-on.ts';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { useExplain, useTranslate } from '../../shared/i18n/language.ts';
import { isUnobserved, isUnreachable } from '../../shared/member/appearance.ts';
import { useLive } from '../../shared/stores/live.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { everyWhileSeen } from '../../shared/stores/while-seen.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './connections.module.css';

/** The stream does not report refused commands, so they are fetched at this interval, ms. */
const REFETCH_MS = 10_000;

/** Something that the connection cannot see, and the one change that would help. */
interface Gap {
  readonly kind: 'members' | 'commands' | 'observer-tap' | 'election-probe';
  readonly detail: string;
  readonly change: ReactNode;
}

/** Lists what this connection cannot see, the greatest loss first. Other pages link here. */
export function SightPane({ view }: { readonly view: ConnectionView }) {
  const ct = useConnectionTexts();
  const queries = useQueryClient();
  useEffect(() => everyWhileSeen(REFETCH_MS, () => void invalidateConnection(queries)), [queries]);
  const gaps = [...useMemberGaps(), ...useCommandGaps(view), ...useSourceGaps(view)];
  const missing = ({ kind, detail }: Gap) => (
    <div>
      <strong>{ct(`sight.${kind}`)}</strong>
      <p className="soft">{detail}</p>
    </div>
  );
  return (
    <Pane title={ct('sight')} className={css.wide}>
      <Table
        label={ct('sight')}
        rows={gaps}
        rowKey={({ kind }) => kind}
        rowData={({ kind }) => ({ 'data-testid': `unseen-${kind}` })}
        empty={ct('sight.none')}
        isStacked
        columns={[
          { head: ct('column.missing'), cell: missing, fit: 'wrap' },
          { head: ct('column.change'), cell: ({ change }) => change, fit: 'wrap' },
        ]}
      />
    </Pane>
  );
}

/** Returns a function that lists members by their short names, each once. */
function useNames(): (members: readonly { readonly id: number }[]) => string {
  const t = useTranslate();
  const nameOf = useMemberName();
  return (members) => [...new Set(members.map(({ id }) => nameOf(id)))].join(t('between.items'));
}

function useMemberGaps(): Gap[] {
  const ct = useConnectionTexts();
  const namesOf = useNames();
  const members = useLive((now) => now.ensemble?.members) ?? [];
  const unseen = members.filter((each) => isUnobserved(each) || isUnreachable(each));
  if (unseen.length === 0) return [];
  const change = ct(unseen.some(isUnreachable) ? 'sight.members.check' : 'sight.members.add');
  return [{ kind: 'members', detail: ct('sight.members.which', { names: namesOf(unseen) }), change }];
}

function useCommandGaps({ whitelist, refusedWords }: ConnectionView): Gap[] {
  const ct = useConnectionTexts();
  const namesOf = useNames();
  if (whitelist === undefined) return [];
  const ofPoll = refusedWords.filter(({ reason }) => reason.code === 'notWhitelisted');
  const blocked = [...ofPoll, ...whitelist.blocked];
  if (blocked.length === 0) return [];
  const words = WORDS.filter((word) => blocked.some((each) => each.word === word)).join(', ');
  const change = (
    <div>
      <p>
        {ct('sight.commands.allow', {
          where: whitelist.line.startsWith('<') ? '<keeper_server>' : 'zoo.cfg',
        })}
      </p>
      <Copyable text={whitelist.line} />
    </div>
  );
  return [
    { kind: 'commands', detail: ct('sight.commands.which', { words, names: namesOf(blocked) }), change },
  ];
}

function useSourceGaps({ means }: ConnectionView): Gap[] {
  const ct = useConnectionTexts();
  const explain = useExplain();
  return (['observer-tap', 'election-probe'] as const).flatMap((kind): Gap[] => {
    const source = means.find(({ name }) => name === kind);
    if (source === undefined || source.state === 'on') return [];
    const part = kind === 'observer-tap' ? 'tap' : 'probe';
    const isOff = source.reason?.code === `${part}NotStarted`;
    const change = isOff ? <SourceSwitch key={part} source={part} /> : whyNotOn(source, ct, explain);
    return [{ kind, detail: ct(`sight.${kind}.which`), change }];
  });
}
