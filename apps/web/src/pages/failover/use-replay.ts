import type { FailoverMark, FailoverSummary, FailoverView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { useMotion } from '../../shared/stores/motion.ts';
import { streamStore } from '../../shared/stores/stream-store.ts';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import type { TimeAxis } from './time-axis.ts';

/** Length of every replay, however long the election took, ms. */
export const REPLAY_MS = 7_000;
/** Time between two frames, ms. With reduced motion, a replay is a series of stills. */
const FRAME_MS = { moving: 33, still: 1_000 };
/** An election that began this long before the page was opened still counts as new, ms. */
const FRESH_MS = 5_000;
/** A longer election could be followed live, and is not replayed unasked, ms. */
const SHORT_MS = 10_000;
const CAUSED_HERE: readonly FailoverSummary['cause']['kind'][] = [
  'killed',
  'restarted',
  'handedOver',
  'isolated',
];

export type ReplayPosition = Pick<FailoverSearch, 't' | 'mark'>;

export interface ReplayControls {
  /** The position; null while nothing is replayed. */
  readonly tMs: number | null;
  /** Number of the event at which the replay stands, if one was chosen. */
  readonly mark: number | null;
  readonly isPlaying: boolean;
  readonly toggle: () => void;
  /** Pauses at a time or an event. Null ends the replay. */
  readonly seek: (to: number | FailoverMark | null) => void;
}

interface State {
  readonly election: number | undefined;
  /** The place on the axis while the replay runs. */
  readonly place?: number | undefined;
  /** A position that the URL does not have yet. Without it, a quick second key would repeat a step. */
  readonly asked?: ReplayPosition | undefined;
}

/** Replays an election at an even pace along its axis. The position of a paused replay is kept in the URL. */
export function useReplay(
  view: FailoverView | undefined,
  axis: TimeAxis,
  inUrl: ReplayPosition,
  onGo: (next: ReplayPosition) => void,
): ReplayControls {
  const { isMoving } = useMotion();
  const election = view?.summary.startedAtMs;
  const [state, setState] = useState<State>({ election });
  const { place, asked } = state;
  if (state.election !== election) setState({ election });
  else if (asked && asked.t === inUrl.t && asked.mark === inUrl.mark) setState({ election, place });
  const { t, mark } = asked ?? inUrl;
  const marked = view?.marks.find(({ n }) => n === Number(mark));
  const pausedTMs = t === undefined || view === undefined ? (marked?.tMs ?? null) : Number(t);
  const isPlaying = place !== undefined;

  useEffect(() => {
    if (!isPlaying) return;
    const frameMs = FRAME_MS[isMoving ? 'moving' : 'still'];
    let beforeMs = performance.now();
    const timer = setInterval(() => {
      const step = (performance.now() - beforeMs) / REPLAY_MS;
      beforeMs = performance.now();
      setState((current) => {
        const next = (current.place ?? 1) + step;
        return { ...current, place: next < 1 ? next : undefined };
      });
    }, frameMs);
    return () => clearInterval(timer);
  }, [isPlaying, isMoving]);

  const [offeredMs, setOfferedMs] = useState(() => Date.now() + streamStore.get().skewMs - FRESH_MS);
  if (view?.summary.state === 'ended' && view.summary.startedAtMs > offeredMs) {
    const { startedAtMs, cause, electionMs } = view.summary;
    setOfferedMs(startedAtMs);
    const isWanted = isMoving && CAUSED_HERE.includes(cause.kind) && (electionMs ?? 0) < SHORT_MS;
    if (isWanted && pausedTMs === null) setState({ election, place: 0 });
  }

  const go = (position: ReplayPosition, from?: number): void => {
    const next = { t: undefined, mark: undefined, ...position };
    setState({ election, asked: next, place: from });
    onGo(next);
  };
  const seek: ReplayControls['seek'] = (to) => {
    if (typeof to === 'number') go({ t: to.toFixed(1) });
    else go(to === null ? {} : { mark: String(to.n) });
  };
  const tMs = isPlaying ? axis.timeAt(place) : pausedTMs;
  const toggle = (): void => (isPlaying ? seek(tMs) : go({}, tMs === null ? 0 : axis.placeOf(tMs)));
  return { tMs, mark: marked?.n ?? null, isPlaying, toggle, seek };
}
