import type { ConnectionView, Word } from '@vivarium/contract';
import { isUnreachable } from '@vivarium/timeline';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { SourceSwitch } from '../../shared/connection/source-switch.tsx';
import { whyNotOn } from '../../shared/connection/why-not-on.ts';
import {
  blockedIn,
  useBlockedCommands,
  useIsWatchCountBlocked,
} from '../../shared/four-letter/use-blocked-commands.ts';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { isUnobserved } from '../../shared/member/appearance.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Fact } from '../../shared/ui/layout/facts.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useCheckGaps } from './check-gaps.tsx';
import css from './connections.module.css';
import type { VisibilityGap } from './gap.ts';

/** The commands of the proposed line, by what they add to the pages. */
const ADDITIONS = [
  ['sessions', ['cons', 'dump']],
  ['figures', ['mntr']],
  ['watchCounts', ['wchs']],
  ['watchers', ['wchc']],
  ['checks', ['conf', 'envi', 'dirs', 'hash']],
] as const satisfies readonly (readonly [string, readonly Word[]])[];

/** Lists what this connection cannot see, the greatest loss first. Other pages link here. */
export function VisibilityPanes({ view }: { readonly view: ConnectionView }) {
  const t = useConnectionTexts();
  const external = [...useMemberGaps(), ...useCommandGaps(view), ...useSourceGaps(view)];
  const all = [...(view.embedded ? [] : external), ...useCheckGaps()];
  const checks = all.filter(({ kind }) => kind === 'checks');
  const others = all.filter(({ kind }) => kind !== 'checks');
  return (
    <>
      {others.length === 0 && checks.length > 0 ? null : (
        <Pane title={t('sight')}>
          {others.length === 0 ? <p className="note">{t('sight.none')}</p> : <GapList gaps={others} />}
        </Pane>
      )}
      {checks.length === 0 ? null : (
        <Pane title={t('sight.checks')}>
          <GapList gaps={checks} />
        </Pane>
      )}
    </>
  );
}

function GapList({ gaps }: { readonly gaps: readonly VisibilityGap[] }) {
  const t = useConnectionTexts();
  return (
    <ul>
      {gaps.map(({ kind, key = kind, detail, change }) => (
        <li key={key} className={css.gap} data-testid={`unseen-${kind}`}>
          <div>
            {kind === 'checks' ? null : <h3>{t(`sight.${kind}`)}</h3>}
            <div className="soft">{detail}</div>
          </div>
          <div>{change}</div>
        </li>
      ))}
    </ul>
  );
}

/** Returns a function that lists members by their short names, each once. */
function useNames(): (members: readonly { readonly id: number }[]) => string {
  const t = useTranslate();
  const nameOf = useMemberName();
  return (members) => [...new Set(members.map(({ id }) => nameOf(id)))].join(t('between.items'));
}

function useMemberGaps(): VisibilityGap[] {
  const t = useConnectionTexts();
  const namesOf = useNames();
  const members = useStream((state) => state.ensemble?.members) ?? [];
  const unseen = members.filter((each) => isUnobserved(each) || isUnreachable(each));
  if (unseen.length === 0) return [];
  const change = t(unseen.some(isUnreachable) ? 'sight.members.check' : 'sight.members.add');
  return [{ kind: 'members', detail: t('sight.members.which', { names: namesOf(unseen) }), change }];
}

function useCommandGaps(view: ConnectionView): VisibilityGap[] {
  const t = useConnectionTexts();
  const namesOf = useNames();
  const { byAny } = useBlockedCommands();
  const isWatchCountBlocked = useIsWatchCountBlocked();
  const blocked = blockedIn(view);
  const line = view.whitelist?.line;
  if (line === undefined || blocked.length === 0) return [];
  const isMissing = (word: Word): boolean => byAny(word) || (word === 'wchs' && isWatchCountBlocked);
  const detail = (
    <>
      <p>{t('sight.commands.which', { names: namesOf(blocked) })}</p>
      <details>
        <summary>{t('sight.commands.adds')}</summary>
        <dl className={css.additions}>
          {ADDITIONS.filter(([, words]) => words.some(isMissing)).map(([name, words]) => (
            <Fact key={name} name={words.filter(isMissing).join(', ')}>
              {t(`adds.${name}`)}
            </Fact>
          ))}
        </dl>
      </details>
    </>
  );
  const change = (
    <>
      <p>{t('sight.commands.allow', { where: line.startsWith('<') ? '<keeper_server>' : 'zoo.cfg' })}</p>
      <Copyable text={line} />
      <p className="soft">{t('sight.commands.costly')}</p>
    </>
  );
  return [{ kind: 'commands', detail, change }];
}

function useSourceGaps({ dataSources }: ConnectionView): VisibilityGap[] {
  const t = useConnectionTexts();
  const explain = useExplainReason();
  return (['observer-tap', 'election-probe'] as const).flatMap((kind): VisibilityGap[] => {
    const source = dataSources.find(({ name }) => name === kind);
    if (source === undefined || source.state === 'on') return [];
    const part = kind === 'observer-tap' ? 'tap' : 'probe';
    const isOff = source.reason?.code === `${part}NotStarted`;
    const change = isOff ? <SourceSwitch key={part} source={part} /> : whyNotOn(source, t, explain);
    return [{ kind, detail: t(`sight.${kind}.which`), change }];
  });
}
