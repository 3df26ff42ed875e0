import {
  type AlertView,
  type EnsembleCard,
  type EnsembleView,
  keeperReleaseOf,
  type MemberView,
  type TxnBucket,
} from '@vivarium/contract';

/** An unreachable ensemble is shown as `attention` at first, and as `unknown` after this long without an answer. */
const SILENT_MS = 20_000;
/** A lag of up to this many transactions is ignored, because members are not polled at the same time. */
const LAG_MIN = 500;
/** Time window over which the transaction rate is averaged, ms. */
const RATE_MS = 10_000;
/** Alerts that warn of an upcoming expiry instead of a current problem. */
const SOON: ReadonlySet<AlertView['rule']> = new Set(['certificate']);

export interface CardFacts {
  readonly nowMs: number;
  readonly ensemble: Pick<EnsembleView, 'members' | 'standing' | 'failovers'>;
  /** The latest bars of the transaction timeline, each with the transaction count of one interval. */
  readonly txnBuckets: readonly TxnBucket[];
  /** The alerts that are firing. */
  readonly alerts: readonly AlertView[];
}

/** State shown on an ensemble's card in the list of ensembles. */
export type CardState = Omit<
  EnsembleCard,
  'name' | 'title' | 'embeddedSize' | 'tag' | 'uses' | 'openBy' | 'isAdded' | 'alerts'
> & { readonly alerts: AlertView[] };

export function cardState({ nowMs, ensemble, txnBuckets, alerts }: CardFacts): CardState {
  const { members, standing } = ensemble;
  const { verdict } = standing;
  const sorted = alerts.toSorted(
    (a, b) => Number(SOON.has(a.rule)) - Number(SOON.has(b.rule)) || a.sinceMs - b.sinceMs,
  );
  const last = members
    .filter(isVoter)
    .reduce<MemberView | null>(
      (most, each) => ((each.lagTxns ?? 0) > (most?.lagTxns ?? -1) ? each : most),
      null,
    );
  const isLed = verdict.kind === 'led';
  return {
    ...stateOf(nowMs, ensemble, sorted),
    verdict,
    members: members.map(({ name, state, mode, lagTxns, isPolled }) => ({
      name,
      mode: state === 'up' ? mode : null,
      isDown: state === 'unknown' ? null : state === 'down',
      isBehind: state === 'up' && (lagTxns ?? 0) > LAG_MIN,
      ...(isPolled === false && state === 'unknown' ? { isUnobserved: true as const } : {}),
    })),
    leader: isLed ? verdict.leaderName : null,
    lag: isLed && last !== null ? { member: last.name, txns: last.lagTxns ?? 0 } : null,
    // ClickHouse Keeper also gives pings a zxid, so its zxids do not count writes.
    writesPerSecond: keeperReleaseOf(members) === null ? rateOf(txnBuckets) : null,
    connections: members.reduce((sum, { connections }) => sum + (connections ?? 0), 0),
    alerts: sorted,
  };
}

const isVoter = ({ state, role }: MemberView): boolean => state === 'up' && role !== 'observer';

function stateOf(
  nowMs: number,
  { members, standing, failovers }: CardFacts['ensemble'],
  alerts: readonly AlertView[],
): Pick<EnsembleCard, 'state' | 'sinceMs'> {
  const { verdict, gapSinceMs } = standing;
  const heardMs = members.reduce((latest, { polledAtMs }) => Math.max(latest, polledAtMs ?? 0), 0);
  const lastKnown = heardMs === 0 ? null : heardMs;
  if (verdict.kind === 'unreachable' || verdict.kind === 'unknown') {
    const isLong = nowMs - heardMs > SILENT_MS;
    return { state: isLong ? 'unknown' : 'attention', sinceMs: lastKnown };
  }
  const began = alerts.find(({ rule }) => rule === 'no-leader')?.sinceMs;
  if (verdict.kind === 'electing' && verdict.isUncertain)
    return { state: 'attention', sinceMs: began ?? lastKnown };
  if (verdict.kind === 'noQuorum' || verdict.kind === 'electing')
    return { state: 'noQuorum', sinceMs: gapSinceMs ?? began ?? failovers.at(-1)?.startedAtMs ?? lastKnown };
  const silent = members.filter(({ state }) => state === 'down');
  const troubles = [
    ...alerts.filter(({ rule }) => !SOON.has(rule)).map(({ sinceMs }) => sinceMs),
    ...silent.map(({ polledAtMs }) => polledAtMs ?? nowMs),
  ];
  if (troubles.length > 0 || verdict.kind === 'split')
    return { state: 'attention', sinceMs: troubles.length === 0 ? null : Math.min(...troubles) };
  const [soon] = alerts;
  if (soon !== undefined) return { state: 'soon', sinceMs: soon.sinceMs };
  return { state: 'well', sinceMs: wellSince(nowMs, members, failovers) };
}

/**
 * Returns the time at which the ensemble became stable: the end of the last election or the latest start of a member,
 * whichever is later.
 */
function wellSince(
  nowMs: number,
  members: readonly MemberView[],
  failovers: CardFacts['ensemble']['failovers'],
): number | null {
  const starts = members.flatMap(({ uptimeMs, polledAtMs }) =>
    uptimeMs === null ? [] : [(polledAtMs ?? nowMs) - uptimeMs],
  );
  const elected = failovers.at(-1)?.endedAtMs;
  const changes = [...starts, ...(elected === null || elected === undefined ? [] : [elected])];
  return changes.length === 0 ? null : Math.max(...changes);
}

/** Returns the recent transactions per second; null if the count of the newest interval is unknown. */
function rateOf(txnBuckets: readonly TxnBucket[]): number | null {
  const newest = txnBuckets.at(-1);
  if (newest === undefined || newest.txns === null) return null;
  const counted = txnBuckets.filter(({ atMs, txns }) => txns !== null && newest.atMs - atMs < RATE_MS);
  const txns = counted.reduce((sum, each) => sum + (each.txns ?? 0), 0);
  const spanMs = counted.reduce((sum, each) => sum + each.spanMs, 0);
  return Math.round((txns / spanMs) * 10_000) / 10;
}
