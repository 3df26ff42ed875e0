import type { FailoverBand, FailoverMark, FailoverView } from '@vivarium/contract';
import { inOrder } from '../../shared/failover/key-marks.ts';
import { markGlyph } from '../../shared/failover/mark-sentence.ts';
import { diagramNames } from '../../shared/short-names.ts';
import { type Break, type FoldScale, foldScale } from './fold-scale.ts';

export const LANE_PX = 46;
/** Least width of the column of names, and the width of one of its characters, px. */
const NAME_PX = 64;
const CHAR_PX = 7.3;
const TOP_PX = 24;
const BAND_PX = 14;

export interface ShapedBand {
  readonly phase: FailoverBand['phase'];
  readonly x: number;
  readonly width: number;
}

export interface ShapedLane {
  readonly member: number;
  readonly name: string;
  readonly y: number;
  readonly bands: readonly ShapedBand[];
}

export interface ShapedMark {
  readonly mark: FailoverMark;
  readonly x: number;
  readonly y: number;
}

/**
 * Arrow for a vote. It starts on the sender's row when the vote is sent, and ends on the receiver's row when the vote
 * arrives.
 */
export interface ShapedVote {
  readonly mark: Extract<FailoverMark, { kind: 'voteReceived' }>;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export interface DiagramShape {
  readonly height: number;
  /** Width of the column of names, px. */
  readonly namePx: number;
  readonly lanes: readonly ShapedLane[];
  readonly marks: readonly ShapedMark[];
  readonly votes: readonly ShapedVote[];
  readonly ticks: readonly { readonly x: number; readonly tMs: number }[];
  /** The period in which writes were unavailable. */
  readonly gap: { readonly x: number; readonly width: number } | null;
  /** Long periods without events, which are compressed on the time axis. */
  readonly breaks: readonly Break[];
  readonly scale: FoldScale;
  /** Chart of the number of reconnected sessions over time; null if there is no data. */
  readonly sessions: ShapedSessions | null;
}

export interface ShapedSessions {
  readonly y: number;
  /** SVG path of a step chart that rises with each reconnected session. `back` is the number of these sessions. */
  readonly path: string;
  readonly back: number;
  readonly lastTMs: number | null;
  readonly expired: readonly ShapedMark[];
}

/**
 * Computes the geometry of the failover diagram. Each member has a row (a "lane"), and time runs from left to right.
 */
export function diagramShape(
  view: FailoverView,
  width: number,
  [from, to]: readonly [number, number] = extentOf(view),
): DiagramShape {
  const names = diagramNames(view.lanes.map(({ name }) => name));
  const namePx = Math.max(NAME_PX, ...names.map(({ length }) => Math.ceil((length + 1) * CHAR_PX)));
  const phaseTimes = view.lanes
    .flatMap(({ bands }) => bands.map(({ fromTMs }) => fromTMs))
    .filter((tMs) => tMs >= from && tMs <= to);
  const scale = foldScale(
    [...newsTimes(view.marks), ...phaseTimes].sort((a, b) => a - b),
    [from, to],
    [namePx + 6, Math.max(namePx + 60, width - 36)],
  );
  const y = new Map(view.lanes.map((lane, index) => [lane.member, TOP_PX + index * LANE_PX + BAND_PX]));
  const bottom = TOP_PX + view.lanes.length * LANE_PX;
  const lanes = view.lanes.map((lane, at) => ({
    member: lane.member,
    name: names[at] ?? lane.name,
    y: y.get(lane.member) as number,
    bands: lane.bands
      .filter((band) => band.fromTMs < to && (band.toTMs ?? to) > from)
      .map((band) => {
        const x = scale(band.fromTMs);
        return { phase: band.phase, x, width: Math.max(1, scale(band.toTMs ?? to) - x) };
      }),
  }));
  const inside = view.marks.filter((mark) => mark.tMs >= from && mark.tMs <= to);
  const marks = inside
    .filter(({ kind }) => !['voteSent', 'voteReceived', 'sessionBack', 'sessionExpired'].includes(kind))
    .map((mark) => ({ mark, x: scale(mark.tMs), y: y.get(mark.member) ?? bottom }));
  const isShortened = (tMs: number): boolean =>
    scale.breaks.some(({ fromTMs, toTMs }) => tMs > fromTMs && tMs < toTMs);
  const votes = inside.flatMap((mark) => {
    if (mark.kind !== 'voteReceived' || mark.from === mark.member || isShortened(mark.tMs)) return [];
    const y1 = y.get(mark.from);
    const y2 = y.get(mark.member);
    if (y1 === undefined || y2 === undefined) return [];
    return [{ mark, x1: scale(mark.sentTMs ?? mark.tMs), y1, x2: scale(mark.tMs), y2 }];
  });
  const ticks = scale.ticks(Math.max(2, Math.floor(width / 120))).map((tMs) => ({ x: scale(tMs), tMs }));
  const sessions = sessionsOf(inside, scale, bottom + BAND_PX);
  const height = bottom + 12 + (sessions === null ? 0 : LANE_PX);
  const { breaks } = scale;
  return {
    height,
    namePx,
    lanes,
    marks: thinnedMarks(marks, view),
    votes: thinnedVotes(votes),
    ticks,
    gap: gapOf(view, scale),
    breaks,
    scale,
    sessions,
  };
}

/** Returns the times of all events except repeated votes, which members send again and again during a long outage. */
function newsTimes(marks: readonly FailoverMark[]): number[] {
  const known = new Set<string>();
  return inOrder(marks).flatMap((mark) => {
    if (mark.kind === 'voteSent' || mark.kind === 'voteReceived') {
      const { kind, member, round, vote } = mark;
      const key = JSON.stringify([kind, member, kind === 'voteSent' ? mark.to : mark.from, round, vote]);
      if (known.has(key)) return [];
      known.add(key);
    }
    return [mark.tMs];
  });
}

/** Minimum distance between two vote arrows that connect the same two members, px. Closer ones would merge. */
const ARROW_PX = 4;
/** Minimum distance between two markers of the same kind in a member's row, px. Closer ones would overlap. */
const SIGN_PX = 8;

/**
 * Drops vote arrows that would overlap an earlier one. There can be many, because members repeat their votes throughout
 * a long outage.
 */
function thinnedVotes(votes: readonly ShapedVote[]): ShapedVote[] {
  return apart(
    votes,
    ARROW_PX,
    ({ y1, y2, mark }) => `${y1} ${y2} ${mark.won}`,
    ({ x2 }) => x2,
  );
}

function thinnedMarks(marks: readonly ShapedMark[], view: FailoverView): ShapedMark[] {
  return apart(
    marks,
    SIGN_PX,
    ({ mark, y }) => `${markGlyph(mark, view)} ${y}`,
    ({ x }) => x,
  );
}

/** Returns the event whose marker is nearest to a point, at most `reachPx` away. */
export function markAt(
  marks: readonly ShapedMark[],
  point: { readonly x: number; readonly y: number },
  reachPx: number,
): FailoverMark | null {
  let nearest: FailoverMark | null = null;
  let leastPx = reachPx;
  for (const { mark, x, y } of marks) {
    const px = Math.hypot(x - point.x, y - point.y);
    if (px > leastPx) continue;
    nearest = mark;
    leastPx = px;
  }
  return nearest;
}

function apart<T>(
  items: readonly T[],
  leastPx: number,
  keyOf: (item: T) => string,
  xOf: (item: T) => number,
): T[] {
  const last = new Map<string, number>();
  return items.filter((item) => {
    const x = xOf(item);
    const key = keyOf(item);
    if (x - (last.get(key) ?? Number.NEGATIVE_INFINITY) < leastPx) return false;
    last.set(key, x);
    return true;
  });
}

/** Builds the chart of reconnected sessions. Sessions that reconnected before the first event are not counted. */
function sessionsOf(marks: readonly FailoverMark[], scale: FoldScale, y: number): ShapedSessions | null {
  const back = marks.filter(({ kind }) => kind === 'sessionBack').sort((a, b) => a.tMs - b.tMs);
  const expired = marks.filter(({ kind }) => kind === 'sessionExpired');
  if (back.length === 0 && expired.length === 0) return null;
  const floor = y + 10;
  const rise = 20 / Math.max(1, back.length);
  const steps = back.map(({ tMs }, at) => `H${scale(tMs)}V${floor - (at + 1) * rise}`);
  const start = scale(Number.NEGATIVE_INFINITY);
  const end = scale(Number.POSITIVE_INFINITY);
  return {
    y,
    path: `M${start} ${floor}${steps.join('')}H${end}V${floor}Z`,
    back: back.length,
    lastTMs: back.at(-1)?.tMs ?? null,
    expired: expired.map((mark) => ({ mark, x: scale(mark.tMs), y })),
  };
}

/**
 * Maximum padding at each end of the time axis, ms. Padding grows with the length of the outage, but quiet periods are
 * compressed on the axis. Without this limit, the padding could take far more space than the events.
 */
const AIR_MS = 200;

/** Returns the time range to draw, in whole ms: from the cause of the failover to its last event, plus padding. */
export function extentOf(view: FailoverView): readonly [number, number] {
  const { isUnobserved, startedAtMs, endedAtMs } = view.summary;
  const times = view.marks.map((mark) => mark.tMs);
  if (isUnobserved && endedAtMs !== null) times.push(endedAtMs - startedAtMs);
  const from = Math.min(0, ...times);
  const to = Math.max(50, ...times);
  const air = isUnobserved ? 0 : Math.min((to - from) * 0.03, AIR_MS);
  return [Math.floor(from - air), Math.ceil(to + air)];
}

function gapOf(view: FailoverView, scale: (tMs: number) => number): DiagramShape['gap'] {
  const { gapSinceMs, gapMs, startedAtMs, state } = view.summary;
  if (gapSinceMs === null || (gapMs === null && state === 'ended')) return null;
  const from = gapSinceMs - startedAtMs;
  const x = scale(from);
  return { x, width: Math.max(1, scale(gapMs === null ? Number.POSITIVE_INFINITY : from + gapMs) - x) };
}
