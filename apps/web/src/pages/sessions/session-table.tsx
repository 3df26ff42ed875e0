import type { SessionPage } from '@vivarium/contract';
import { useState } from 'react';
import type { ProductSessionRole } from '../../shared/applications/session-roles.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { useSize } from '../../shared/ui/layout/use-size.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import { useHeldRows } from '../../shared/ui/table/use-held-rows.ts';
import { useSessionTexts } from './en.ts';
import { useSessionColumns } from './session-columns.tsx';
import css from './session-table.module.css';
import { type OpenGroups, useTableGroups } from './table-groups.tsx';

/** Rows per group on phones, where the whole page scrolls: the heading, two sessions and a count of the rest. */
const PHONE_LINES = 4;
/** Height of the table's heading and of each line, px. */
const LINE_PX = 28;

export interface SessionTableProps {
  readonly list: SessionPage;
  /** True if all members listed their sessions. */
  readonly isWhole: boolean;
  readonly roles: ReadonlyMap<string, ProductSessionRole>;
  /** Message to show when the list is empty. */
  readonly none: string;
  readonly open: OpenGroups;
  readonly chosen: string | null;
  readonly onChoose: (alias: string) => void;
}

/** Lists all sessions in groups, or only the sessions that match a search. */
export function SessionTable({ list, isWhole, roles, none, open, chosen, onChoose }: SessionTableProps) {
  const { matches, counts, readAtMs } = list;
  // Groups are sorted by size, but must not change places under the pointer.
  const [isPointedAt, setPointedAt] = useState(false);
  const { rows: groups } = useHeldRows(list.groups, {
    keyOf: ({ key }) => key,
    inUse: isPointedAt ? 0 : -1,
    resetKey: list.groups.find(({ title }) => title.of === 'host' || title.of === 'member')?.title.of ?? '',
    dropsRemoved: true,
  });
  const t = useSessionTexts();
  const [box, { height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const lines = useIsPhone()
    ? PHONE_LINES * groups.length
    : height > 0
      ? Math.floor(height / LINE_PX) - 1
      : null;
  const grouped = useTableGroups({ groups: [...groups], readAtMs }, open, lines, chosen);
  const total = matches?.count ?? counts.all;
  const listed = matches?.sessions.length ?? list.groups.reduce((sum, { count }) => sum + count, 0);
  return (
    <>
      {isWhole && counts.own === counts.all ? (
        <p className="note">{t('onlyOwn', { n: counts.all })}</p>
      ) : null}
      {listed < total ? <p className="note">{t('cut', { shown: listed, total })}</p> : null}
      <div
        ref={box}
        className={css.box}
        onPointerEnter={({ pointerType }) => setPointedAt(pointerType !== 'touch')}
        onPointerLeave={() => setPointedAt(false)}
      >
        <Table
          label={t('list')}
          testId="sessions"
          columns={useSessionColumns(list, roles)}
          {...(matches === null ? { groups: grouped } : { rows: matches.sessions })}
          rowKey={({ alias }) => alias}
          rowData={({ alias }) => ({ 'data-testid': `session-${alias}` })}
          empty={counts.all > 0 && none}
          current={chosen}
          onOpen={({ alias }) => onChoose(alias)}
        />
      </div>
    </>
  );
}
