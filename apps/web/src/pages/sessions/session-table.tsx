import type { SessionPage, SessionView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import type { SessionRole } from '../../shared/applications/session-roles.ts';
import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';
import { Scroller } from '../../shared/ui/scroller.tsx';
import table from '../../shared/ui/table.module.css';
import { useIsPhone } from '../../shared/ui/use-is-phone.ts';
import { useSize } from '../../shared/ui/use-size.ts';
import { useSessionTexts } from './en.ts';
import { GroupRows, type GroupRowsProps } from './group-rows.tsx';
import { shownOf } from './session-groups.ts';
import { SessionRow } from './session-row.tsx';
import css from './session-table.module.css';
import page from './sessions.module.css';

/** Rows per group on phones, where the whole page scrolls: the heading, two sessions and a count of the rest. */
const PHONE_LINES = 4;
/** Heights of the table's heading and of a line, px, as in the style sheet. */
const HEAD_PX = 25;
const LINE_PX = 26;

export interface SessionTableProps {
  readonly list: SessionPage;
  /** True if all members listed their sessions. */
  readonly isWhole: boolean;
  readonly roles: ReadonlyMap<string, SessionRole>;
  /** Message to show when the list is empty. */
  readonly none: string;
  readonly chosen: string | null;
  readonly onChoose: (alias: string) => void;
  readonly onNeed: GroupRowsProps['onNeed'];
}

/**
 * Lists all sessions in groups, or only the sessions that match a search. Unknown values are shown as a dash, not 0.
 */
export function SessionTable(props: SessionTableProps) {
  const { list, isWhole, roles, none, chosen, onChoose, onNeed } = props;
  const { groups, matches, counts, readAtMs } = list;
  const st = useSessionTexts();
  const members = useStore(live, (now) => now.ensemble?.members);
  const [box, { height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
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
  const isOnlyOwn = isWhole && counts.own === counts.all;
  const total = matches?.count ?? counts.all;
  const listed = matches?.sessions.length ?? groups.reduce((sum, { count }) => sum + count, 0);
  return (
    <>
      {isOnlyOwn ? <p className={page.note}>{st('onlyOwn', { n: counts.all })}</p> : null}
      {matches?.count === 0 && counts.all > 0 ? <p className={page.note}>{none}</p> : null}
      {listed < total ? <p className={page.note}>{st('cut', { shown: listed, total })}</p> : null}
      <div ref={box} className={css.box}>
        <Scroller className={table.scroll} aria-label={st('list')}>
          <table className={`${table.table} ${css.table}`} data-testid="sessions">
            <Head hasIds={list.hasIds} />
            {matches === null ? (
              groups.map((group, at) => (
                <GroupRows
                  key={group.key}
                  group={group}
                  shown={shown[at] ?? 0}
                  readAtMs={readAtMs}
                  isOpen={opened.has(group.key)}
                  chosen={chosen}
                  onToggle={() => toggle(group.key)}
                  onNeed={onNeed}
                  row={row}
                />
              ))
            ) : (
              <tbody>{matches.sessions.map(row)}</tbody>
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
