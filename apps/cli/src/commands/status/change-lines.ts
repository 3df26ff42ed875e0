import { enEnsembleMessages, enHistoryMessages, translate } from '@vivarium/base';
import type { HistoryRow, ModeChange, StatusChanges } from '@vivarium/contract';
import { timeOf } from '../../terminal/time.ts';

const t = translate({ ...enEnsembleMessages, ...enHistoryMessages });

/** A line of `status --watch`, which `--json` prints as it is. */
export type ChangeLine =
  | (ModeChange & { readonly type: 'mode'; readonly member: string })
  | HistoryRow
  | (Pick<HistoryRow, 'id' | 'atMs' | 'text'> & { readonly type: 'withdrawn' });

/** Compares each response with what has been printed. A page redraws a corrected record, and a terminal prints it again. */
export class ChangeLines {
  readonly #modes = new Map<string, ModeChange>();
  #rows = new Map<string, HistoryRow>();

  /** The modes of the first response are printed as a table. */
  constructor({ lanes }: StatusChanges) {
    for (const { member, changes } of lanes) for (const change of changes) this.#modes.set(member, change);
  }

  next({ lanes, history }: StatusChanges): ChangeLine[] {
    const modes = lanes.flatMap(({ member, changes }) => this.#newModes(member, changes));
    // A leader's end and its effect on the followers can have the same time.
    const rank = (line: ChangeLine): number => (line.type === 'mode' && line.mode === 'down' ? 0 : 1);
    return [...modes.sort((a, b) => a.atMs - b.atMs || rank(a) - rank(b)), ...this.#newRows(history)];
  }

  #newModes(member: string, changes: readonly ModeChange[]): ChangeLine[] {
    return changes.flatMap((change, index) => {
      const last = this.#modes.get(member);
      // The latest change may correct one that was printed, and be dated before it.
      const isNew = index === changes.length - 1 || change.atMs > (last?.atMs ?? changes[0]!.atMs);
      if (!isNew) return [];
      this.#modes.set(member, change);
      return change.mode === last?.mode ? [] : { type: 'mode', member, ...change };
    });
  }

  #newRows(history: readonly HistoryRow[]): ChangeLine[] {
    // An election may yet take over a member's outage, whose start has a line as a change of mode.
    const rows = history.filter(({ type, isOngoing }) => type !== 'outage' || !isOngoing);
    const printed = this.#rows;
    this.#rows = new Map(rows.map((row) => [row.id, row]));
    const withdrawn = [...printed.values()]
      .filter(({ type, id, isOngoing }) => type === 'failover' && isOngoing && !this.#rows.has(id))
      .map(({ id, atMs, text }): ChangeLine => ({ type: 'withdrawn', id, atMs, text }));
    const isSame = (row: HistoryRow, old: HistoryRow | undefined): boolean =>
      row.text === old?.text && row.downtime === old.downtime && row.isOngoing === old.isOngoing;
    return [...withdrawn, ...rows.filter((row) => !isSame(row, printed.get(row.id)))];
  }
}

export function textOf(line: ChangeLine): string {
  if (line.type === 'mode') return `${line.member}  ${line.text}`;
  if (line.type === 'withdrawn') return `Withdrawn, because later polls did not confirm it: ${line.text}`;
  const { text, atMs, latestMs, downtime } = line;
  return [
    text,
    latestMs === null ? [] : t('failover.between', { from: timeOf(atMs), to: timeOf(latestMs) }),
    downtime === null ? [] : `${t('column.downtime')}: ${downtime}`,
  ]
    .flat()
    .join(' · ');
}
