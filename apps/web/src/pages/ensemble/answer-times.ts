import { scaleLinear } from 'd3-scale';
import { line } from 'd3-shape';
import { createStore, useStore } from '../../shared/store.ts';
import { changes } from '../../shared/stores/changes.ts';

/** Number of response times kept for each member. They cover half a minute at the usual polling interval. */
const KEPT = 60;

/** Response times of each member in ms, oldest first. An entry is null if the member did not respond. */
type AnswerTimes = ReadonlyMap<number, readonly (number | null)[]>;

const times = createStore<AnswerTimes>(new Map());
const polledAt = new Map<number, number | null>();

// Not every member update comes from a poll. Add a point only after a new poll, or if the member is silent.
changes.on('member', ({ member: { id, state, answerMs, polledAtMs, unreachableSinceMs } }) => {
  const isSilent = state === 'down' || unreachableSinceMs !== undefined;
  if (!isSilent && polledAt.get(id) === polledAtMs) return;
  polledAt.set(id, polledAtMs);
  const known = times.get().get(id) ?? [];
  if (isSilent && known.at(-1) === null) return;
  times.set(new Map(times.get()).set(id, [...known, isSilent ? null : answerMs].slice(-KEPT)));
});

export function useAnswerTimes(): AnswerTimes {
  return useStore(times, (now) => now);
}

export interface Sparkline {
  /** SVG path data, with one subpath for each unbroken run of responses. */
  readonly d: string;
  /** Position of the newest answer; null if the member does not answer. */
  readonly tip: { readonly x: number; readonly y: number } | null;
}

/**
 * Computes the sparkline of a member's response times, with the newest at the right edge. `topMs` is the top of the
 * vertical scale, which all members share.
 */
export function sparkline(
  points: readonly (number | null)[],
  topMs: number,
  widthPx: number,
  heightPx: number,
): Sparkline {
  const x = scaleLinear([points.length - KEPT, points.length - 1], [0, widthPx]);
  const y = scaleLinear([0, topMs], [heightPx - 1, 1]).clamp(true);
  const path = line<number | null>(
    (_, at) => x(at),
    (ms) => y(ms ?? 0),
  )
    .defined((ms) => ms !== null)
    .digits(1);
  const newest = points.at(-1) ?? null;
  return { d: path(points) ?? '', tip: newest === null ? null : { x: widthPx, y: y(newest) } };
}

/** Returns the top of the scale that all sparklines share: the slowest response time, but at least 2 ms. */
export function topOf(all: AnswerTimes): number {
  return Math.max(2, ...[...all.values()].flat().map((ms) => ms ?? 0));
}
