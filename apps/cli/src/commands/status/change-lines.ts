import { enEnsembleMessages, enHistoryMessages, translate } from '@vivarium/base';
import type { HistoryRow, ModeChange, StatusChanges } from '@vivarium/contract';
import { timeOf } from '../../terminal/time.ts';

const t = translate({ ...enEnsembleMessages, ...enHistoryMessages });

/**
 * A line of `status --watch`, which `--json` prints as it is. Its `atMs` is the time at which it was first seen. The
 * `startMs` of a row is its time on the Failover page, an estimate that can precede the event.
 */
export type ChangeLine =
  | (Omit<ModeChange, 'seenMs'> & { readonly type: 'mode'; readonly member: string })
  | (HistoryRow & { readonly startMs: number })
  | (Pick<HistoryRow, 'id' | 'atMs' | 'text'> & { readonly type: 'withdrawn' });

type NewMode = ModeChange & { readonly member: string; readonly seenMs: number };

/** Compares each response with what has been printed. A page redraws a corrected record, and a terminal prints it again. */
export class ChangeLines {
  readonly #modes = new Map<string, ModeChange>();
  #rows = new Map<string, HistoryRow>();
  #lastResponseMs: number;

  /** The modes of the first response are printed as a table. */
  constructor({ lanes, nowMs }: StatusChanges) {
    this.#lastResponseMs = nowMs;
    for (const { member, changes } of lanes) for (const change of changes) this.#modes.set(member, change);
  }

  next({ lanes, history, nowMs }: StatusChanges): ChangeLine[] {
    const modes = lanes.flatMap(({ member, changes }) => this.#newModes(member, changes, nowMs));
    this.#lastResponseMs = nowMs;
    // A leader's end and its effect on the followers can have the same time.
    const rank = ({ mode }: NewMode): number => (mode === 'down' ? 0 : 1);
    const lines = modes
      .sort((a, b) => a.seenMs - b.seenMs || a.atMs - b.atMs || rank(a) - rank(b))
      .map(
        ({ member, seenMs, mode, text }): ChangeLine => ({ type: 'mode', member, atMs: seenMs, mode, text }),
      );
    return [...lines, ...this.#newRows(history, nowMs)];
  }

  #newModes(member: string, changes: readonly ModeChange[], nowMs: number): NewMode[] {
    // A state that the last response lacked was recognized after it, even if it corrects an older sighting.
    const seenTimes = changes.map(({ seenMs }) =>
      seenMs !== null && seenMs >= this.#lastResponseMs ? seenMs : nowMs,
    );
    return changes.flatMap((change, index) => {
      const last = this.#modes.get(member);
      // The latest change may correct one that was printed, and be dated before it.
      const isNew = index === changes.length - 1 || change.atMs > (last?.atMs ?? changes[0]!.atMs);
      if (!isNew) return [];
      this.#modes.set(member, change);
      // A change is known at the latest when the next one is seen.
      const seenMs = Math.min(nowMs, ...seenTimes.slice(index));
      return change.mode === last?.mode ? [] : { ...change, member, seenMs };
    });
  }

  #newRows(history: readonly HistoryRow[], nowMs: number): ChangeLine[] {
    // An election may yet take over a member's outage, whose start has a line as a change of mode.
    const rows = history.filter(({ type, isOngoing }) => type !== 'outage' || !isOngoing);
    const printed = this.#rows;
    this.#rows = new Map(rows.map((row) => [row.id, row]));
    const withdrawn = [...printed.values()]
      .filter(({ type, id, isOngoing }) => type === 'failover' && isOngoing && !this.#rows.has(id))
      .map(({ id, text }): ChangeLine => ({ type: 'withdrawn', id, atMs: nowMs, text }));
    const isSame = (row: HistoryRow, old: HistoryRow | undefined): boolean =>
      row.text === old?.text && row.downtime === old.downtime && row.isOngoing === old.isOngoing;
    const changed = rows.filter((row) => !isSame(row, printed.get(row.id)));
    return [...withdrawn, ...changed.map((row) => ({ ...row, atMs: nowMs, startMs: row.atMs }))];
  }
}

export function textOf(line: ChangeLine): string {
  if (line.type === 'mode') return `${line.member}  ${line.text}`;
  if (line.type === 'withdrawn') return `Withdrawn, because later polls did not confirm it: ${line.text}`;
  const { text, startMs, latestMs, downtime } = line;
  return [
    text,
    latestMs === null ? [] : t('failover.between', { from: timeOf(startMs), to: timeOf(latestMs) }),
    downtime === null ? [] : `${t('column.downtime')}: ${downtime}`,
  ]
    .flat()
    .join(' · ');
}
