import type { SessionView } from '@vivarium/contract';
import { useEffect, useMemo, useState } from 'react';
import type { SessionRole } from '../../shared/applications/session-roles.ts';
import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';
import { Scroller } from '../../shared/ui/scroller.tsx';
import table from '../../shared/ui/table.module.css';
import { useIsPhone } from '../../shared/ui/use-is-phone.ts';
import { useSize } from '../../shared/ui/use-size.ts';
import type { Grouping } from '../../shared/url/page-search.ts';
import { useSessionTexts } from './en.ts';
import { GroupRows } from './group-rows.tsx';
import { groupsOf, shownOf } from './session-groups.ts';
import { SessionRow } from './session-row.tsx';
import css from './session-table.module.css';
import page from './sessions.module.css';

/** Maximum number of rows that a search shows. */
const ROWS_MAX = 500;
/** Rows per group on phones, where the whole page scrolls: the heading, two sessions and a count of the rest. */
const PHONE_LINES = 4;
/** Heights of the table's heading and of a line, px, as in the style sheet. */
const HEAD_PX = 25;
const LINE_PX = 26;

export interface SessionTableProps {
  readonly sessions: readonly SessionView[];
  readonly by: Grouping;
  /** Sessions that match the search; null if there is no search, in which case the table shows groups. */
  readonly wanted: readonly SessionView[] | null;
  readonly readAtMs: number;
  /** True if all members listed their sessions. */
  readonly isWhole: boolean;
  readonly roles: ReadonlyMap<string, SessionRole>;
  /** Message to show when the list is empty. */
  readonly none: string;
  readonly chosen: string | null;
  readonly onChoose: (alias: string) => void;
}

/**
 * Lists all sessions in groups, or only the sessions that match a search. Unknown values are shown as a dash, not 0.
 */
export function SessionTable(props: SessionTableProps) {
  const { sessions, by, readAtMs, isWhole, roles, none, chosen, onChoose } = props;
  const wanted = props.wanted ?? (by === 'none' ? sessions : null);
  const st = useSessionTexts();
  const members = useStore(live, (now) => now.ensemble?.members);
  const [box, { height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  // Recompute the groups only when a member's id or name changes, not when its metrics change every second.
  const names = members?.map(({ id, name }) => `${id} ${name}`).join('\n');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `names` stands for what is used of `members`.
  const groups = useMemo(() => {
    const memberName = ({ member }: SessionView) => members?.find(({ id }) => id === member)?.name ?? null;
    return by === 'none' ? [] : groupsOf(sessions, by, { roles, readAtMs, memberName });
  }, [sessions, by, roles, readAtMs, names]);
  const isPhone = useIsPhone();
  const lines = isPhone ? PHONE_LINES * groups.length : Math.floor((height - HEAD_PX) / LINE_PX);
  const shown = shownOf(groups, lines);
  const folded = groups.find(
    ({ key, sessions: all }, at) =>
      height > 0 && !opened.has(key) && all.slice(shown[at]).some(({ alias }) => alias === chosen),
  )?.key;
  // If the selected session is hidden in a collapsed group, expand that group. The group stays expanded after the
  // session's details are closed.
  useEffect(() => {
    if (folded !== undefined) setOpened((now) => new Set([...now, folded]));
  }, [folded]);
  const toggle = (key: string): void => {
    const next = new Set(opened);
    if (!next.delete(key)) next.add(key);
    setOpened(next);
  };
  const row = (session: SessionView) => (
    <SessionRow
      key={session.alias}
      session={session}
      role={roles.get(session.alias)}
      member={members?.find(({ id }) => id === session.member)?.name ?? '—'}
      readAtMs={readAtMs}
      isChosen={session.alias === chosen}
      onChoose={onChoose}
    />
  );
  const isOnlyOwn = isWhole && sessions.every(({ own }) => own);
  const isCut = wanted !== null && wanted.length > ROWS_MAX;
  return (
    <>
      {isOnlyOwn ? <p className={page.note}>{st('onlyOwn', { n: sessions.length })}</p> : null}
      {wanted?.length === 0 && sessions.length > 0 ? <p className={page.note}>{none}</p> : null}
      {isCut ? <p className={page.note}>{st('cut', { shown: ROWS_MAX, total: wanted.length })}</p> : null}
      <div ref={box} className={css.box}>
        <Scroller className={table.scroll} aria-label={st('list')}>
          <table className={`${table.table} ${css.table}`} data-testid="sessions">
            <Head hasIds={sessions.some(({ id }) => id !== null)} />
            {wanted === null ? (
              groups.map((group, at) => (
                <GroupRows
                  key={group.key}
                  group={group}
                  shown={shown[at] ?? 0}
                  readAtMs={readAtMs}
                  isOpen={opened.has(group.key)}
                  chosen={chosen}
                  onToggle={() => toggle(group.key)}
                  row={row}
                />
              ))
            ) : (
              <tbody>{wanted.slice(0, ROWS_MAX).map(row)}</tbody>
            )}
          </table>
        </Scroller>
      </div>
    </>
  );
}

function Head({ hasIds }: { readonly hasIds: boolean }) {
  const st = useSessionTexts();
  return (
    <thead>
      <tr className="label">
        <th scope="col">{st('client')}</th>
        <th scope="col" className={css.roomy}>
          {st(hasIds ? 'id' : 'alias')}
        </th>
        <th scope="col" className={css.roomy}>
          {st('address')}
        </th>
        <th scope="col" className={css.roomy}>
          {st('member')}
        </th>
        <th scope="col" className={`${table.right} ${css.roomy}`}>
          {st('ephemerals')}
        </th>
        <th scope="col" className={table.right}>
          {st('expires')}
        </th>
      </tr>
    </thead>
  );
}
