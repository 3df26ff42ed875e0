import { Samples, type TimedSample } from '@vivarium/base';
import type { Collector } from '../engine/collector.ts';
import type { MemberIdentity } from '../engine/subjects.ts';
import { type Metrics, metric, mntr, summaryMetric } from './mntr.ts';

/** No rate is computed for a shorter time, ms. */
const SPAN_MIN_MS = 8_000;
/** Share of the time that counts as its beginning, and as its end. */
const EDGE = 0.4;

/** The changes at one member between two of its answers to `mntr`. */
export interface ConnectStep {
  readonly member: MemberIdentity;
  readonly fromMs: number;
  readonly atMs: number;
  /** Requests for a new or an existing session. */
  readonly requests: number;
  /** Requests for an existing session that were not refused. */
  readonly resumed: number;
  /** Change of the number of connections. */
  readonly gained: number;
  /** Writes of the member's own clients. Opening a session is one. */
  readonly updates: number;
  /** Sessions opened in the whole ensemble; null unless the member leads and all sessions are global. */
  readonly opened: number | null;
  /** Sessions that were closed or expired in the whole ensemble; null if `opened` is. */
  readonly closed: number | null;
  /** Requests that were not answered yet at `atMs`. Any of them may still open a session. */
  readonly outstanding: number;
}

/**
 * No step spans a member's restart or an election, because all of its clients reconnect then.
 * @param isTotal whether the steps are added up over the ensemble, so that they must start again for all members
 */
const stepsWithin = (
  name: string,
  windowMs: number,
  apartMs: number,
  isTotal = true,
): Collector<readonly ConnectStep[]> => ({
  name,
  cost: 'none',
  open(_, follow) {
    const metrics = follow(mntr);
    const samples = new Samples<Metrics>({ windowMs, apartMs });
    return {
      everyMs: 0,
      read({ nowMs }) {
        const { value: answers = [], gaps = [] } = metrics();
        const steady = answers.flatMap((answer) => {
          const old = samples.of(answer.member.address).at(-1);
          return old === undefined || hasRestarted(old, answer) ? [] : answer.member.address;
        });
        const isSteady = steady.length === answers.length && steady.length === samples.series.size;
        for (const address of samples.series.keys())
          if (isTotal ? !isSteady : !steady.includes(address)) samples.forget(address);
        const steps = answers.flatMap(({ member, atMs, value }) =>
          samples.add({ atMs, value }, member.address).flatMap((answer, index, series) => {
            const old = series[index - 1];
            return old === undefined || nowMs - answer.atMs >= windowMs ? [] : stepOf(member, old, answer);
          }),
        );
        return answers.length === 0 ? { gaps } : { value: steps.sort((a, b) => a.atMs - b.atMs), gaps };
      },
    };
  },
});

/** The connection attempts of the last minute. */
export const connects = stepsWithin('mntr-connects', 60_000, 0);
/** Like `connects`, but a member keeps its steps while others restart. */
export const memberConnects = stepsWithin('mntr-member-connects', 60_000, 0, false);
/** Like `connects`, in coarser steps and for long enough to hold several events that come once a minute. */
export const pastConnects = stepsWithin('mntr-past-connects', 200_000, 5_000);

/** Whether a member's uptime is closer to the time since the older answer than to the sum of both. An election resets it. */
function hasRestarted(old: TimedSample<Metrics>, { atMs, value }: TimedSample<Metrics>): boolean {
  const [before, now] = [metric(old.value, 'uptime'), metric(value, 'uptime')];
  return before !== null && now !== null && now < Math.max(before, atMs - old.atMs + before / 2);
}

function stepOf(
  member: MemberIdentity,
  old: TimedSample<Metrics>,
  { atMs, value }: TimedSample<Metrics>,
): ConnectStep {
  const rose = (read: (of: Metrics) => number | null): number => (read(value) ?? 0) - (read(old.value) ?? 0);
  const closes = (of: Metrics): number | null => summaryMetric(of, 'close_session_prep_time', 'count');
  const seesAll =
    /^(leader|standalone)$/.test(value.get('zk_server_state') ?? '') &&
    closes(value) !== null &&
    !metric(value, 'local_sessions');
  return {
    member,
    fromMs: old.atMs,
    atMs,
    requests: rose((of) => metric(of, 'connection_request_count')),
    resumed: rose((of) => metric(of, 'connection_revalidate_count')),
    gained: rose((of) => metric(of, 'num_alive_connections')),
    updates: rose((of) => summaryMetric(of, 'updatelatency', 'count')),
    opened: seesAll ? rose(closes) + rose((of) => metric(of, 'global_sessions')) : null,
    closed: seesAll ? rose(closes) : null,
    outstanding: metric(value, 'outstanding_requests') ?? 0,
  };
}

/**
 * Returns a count over all steps, and its lower rate of the beginning and the end of that time, which one burst does not
 * raise. Null if the time is too short.
 */
export function sustainedRate(
  steps: readonly ConnectStep[],
  countIn: (steps: readonly ConnectStep[]) => number,
): { readonly count: number; readonly spanMs: number; readonly perMinute: number } | null {
  const startMs = Math.min(...steps.map(({ fromMs }) => fromMs));
  const spanMs = Math.max(...steps.map(({ atMs }) => atMs)) - startMs;
  const positionOf = ({ fromMs, atMs }: ConnectStep): number => ((fromMs + atMs) / 2 - startMs) / spanMs;
  const edges = [
    steps.filter((each) => positionOf(each) <= EDGE),
    steps.filter((each) => positionOf(each) >= 1 - EDGE),
  ];
  if (spanMs < SPAN_MIN_MS || edges.some(({ length }) => length === 0)) return null;
  const least = Math.min(...edges.map(countIn));
  const count = countIn(steps);
  // Jobs that start every minute fill both edges, and leave the middle empty.
  return { count, spanMs, perMinute: least < 2 ? 0 : (60_000 * Math.min(least / EDGE, count)) / spanMs };
}
