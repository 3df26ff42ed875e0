import type { MemberSeries, SeriesPage, StateSpan } from '@vivarium/contract';
import { isMute } from '@vivarium/timeline';
import type { LoggedEvent } from '../activity/store/event-log.ts';

type TimeAxis = Pick<SeriesPage, 'fromMs' | 'stepMs' | 'count'>;

/** Returns the logged states of the member that has had these names, oldest first. The last one lasts until `nowMs`. */
export function stateSpansOf(
  events: readonly LoggedEvent[],
  names: readonly string[],
  nowMs: number,
): StateSpan[] {
  const changes = events
    .filter((each) => each.kind === 'statesEnd' || (each.kind === 'state' && names.includes(each.name)))
    .sort((a, b) => a.atMs - b.atMs);
  return changes.flatMap((change, index) => {
    const toMs = changes[index + 1]?.atMs ?? nowMs;
    // A change that a later line corrects has the same time, and so no length.
    if (change.kind !== 'state' || toMs <= change.atMs) return [];
    const { atMs: fromMs, state, reason, mode } = change;
    const span: StateSpan = { fromMs, toMs, state, reason };
    if (mode !== undefined) span.mode = mode;
    return span;
  });
}

/** Adds a member's states to its series, and marks its stalls. The samples miss a stall that falls between two of them. */
export function withStates(
  series: MemberSeries,
  spans: readonly StateSpan[],
  { fromMs, stepMs, count }: TimeAxis,
): MemberSeries {
  const states = spans.filter((span) => span.toMs > fromMs && span.fromMs < fromMs + count * stepMs);
  const silent = new Set(series.silent);
  for (const span of states.filter(({ state }) => isMute(state))) {
    const first = Math.max(0, Math.floor((span.fromMs - fromMs) / stepMs));
    const end = Math.min(count, Math.ceil((span.toMs - fromMs) / stepMs));
    for (let step = first; step < end; step += 1) silent.add(step);
  }
  return { ...series, states, silent: [...silent].sort((a, b) => a - b) };
}
