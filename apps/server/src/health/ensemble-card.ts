import {
  type AlertView,
  type EnsembleCard,
  type EnsembleView,
  type HealthState,
  keeperReleaseOf,
  type MemberView,
  type TxnBucket,
} from '@vivarium/contract';
import { isAnswering, isInDoubt, isOut, isPartlySeen, isSilent, isUnreachable } from '@vivarium/timeline';
import { LEVELS } from './engine/levels.ts';
import { versionLabel } from './facts/releases.ts';
import { isUnseen, txnsPerSecond } from './facts/status.ts';

/** An unreachable ensemble is shown as `attention` at first, and as `unknown` after this long without an answer. */
const SILENT_MS = 20_000;
/** Time window over which the transaction rate is averaged, ms. */
const RATE_MS = 10_000;
/** Number of findings on a card. */
const FINDINGS_MAX = 3;

export interface CardFacts {
  readonly nowMs: number;
  readonly ensemble: Pick<EnsembleView, 'members' | 'standing' | 'failovers'>;
  /** The latest bars of the transaction timeline, each with the transaction count of one interval. */
  readonly txnBuckets: readonly TxnBucket[];
  readonly health: Pick<HealthState, 'verdict' | 'findings'>;
  /** The alerts that are firing. */
  readonly alerts: readonly AlertView[];
}

/** State shown on an ensemble's card in the list of ensembles. */
export type CardState = Omit<
  EnsembleCard,
  'name' | 'title' | 'embeddedSize' | 'tag' | 'uses' | 'openBy' | 'isAdded' | 'alerts'
> & { readonly alerts: AlertView[] };

/** A declared ensemble whose monitoring is starting, or has failed to start. */
export type NotRunningEnsemble = Required<Pick<EnsembleCard, 'name' | 'title' | 'tag' | 'startup'>>;

export function notRunningCard(ensemble: NotRunningEnsemble): EnsembleCard {
  const unknown = { sinceMs: null, leader: null, lag: null, writesPerSecond: null };
  const empty = { members: [], connections: 0, alerts: [], uses: [], openBy: [] };
  return {
    ...ensemble,
    ...unknown,
    ...empty,
    isUncounted: true,
    state: 'unknown',
    verdict: { kind: 'unknown' },
    isAdded: false,
  };
}

export function cardState({ nowMs, ensemble, txnBuckets, health, alerts }: CardFacts): CardState {
  const { members, standing } = ensemble;
  const { verdict } = standing;
  const open = health.findings.filter(({ level, mute }) => mute === null && level !== 'advice');
  const rank = ({ level }: AlertView): number => LEVELS.indexOf(level);
  const sorted = alerts.toSorted((a, b) => rank(a) - rank(b) || a.sinceMs - b.sinceMs);
  const behind = open.flatMap(({ rule, subject }) => (rule === 'lag' ? [subject.label] : []));
  const last = members
    .filter(isVoter)
    .reduce<MemberView | null>(
      (most, each) => ((each.lagTxns ?? 0) > (most?.lagTxns ?? -1) ? each : most),
      null,
    );
  const isLed = verdict.kind === 'led';
  return {
    ...stateOf(nowMs, ensemble, { ...health, findings: open }),
    health: health.verdict,
    findings: open.filter(({ symptomOf }) => symptomOf === undefined).slice(0, FINDINGS_MAX),
    verdict,
    versions: [
      ...new Set(members.flatMap(({ version }) => (version === null ? [] : versionLabel(version)))),
    ].sort(),
    members: members.map((member) => ({
      name: member.name,
      mode: isAnswering(member) ? member.mode : null,
      isDown: isInDoubt(member) ? null : isOut(member),
      isBehind: behind.includes(member.name),
      ...(isUnseen(member) || isUnreachable(member) ? { isUnobserved: true as const } : {}),
    })),
    leader: isLed ? verdict.leaderName : null,
    lag: isLed && last !== null ? { member: last.name, txns: last.lagTxns ?? 0 } : null,
    // ClickHouse Keeper also gives pings a zxid, so its zxids do not count writes.
    writesPerSecond: keeperReleaseOf(members) === null ? rateOf(txnBuckets) : null,
    connections: members.reduce((sum, { connections }) => sum + (connections ?? 0), 0),
    ...(members.some((each) => isAnswering(each) && each.connections !== null) ? {} : { isUncounted: true }),
    alerts: sorted,
  };
}

const isVoter = (member: MemberView): boolean => isAnswering(member) && member.role !== 'observer';

function stateOf(
  nowMs: number,
  { members, standing, failovers }: CardFacts['ensemble'],
  { findings, verdict: health }: CardFacts['health'],
): Pick<EnsembleCard, 'state' | 'sinceMs'> {
  const { verdict, gapSinceMs } = standing;
  const heardMs = members.reduce((latest, { polledAtMs }) => Math.max(latest, polledAtMs ?? 0), 0);
  const lastKnown = heardMs === 0 ? null : heardMs;
  if (verdict.kind === 'unreachable' || verdict.kind === 'unknown') {
    const isLong = nowMs - heardMs > SILENT_MS;
    return { state: isLong ? 'unknown' : 'attention', sinceMs: lastKnown };
  }
  const began = findings.find(({ rule }) => rule === 'no-leader')?.sinceMs;
  if (isPartlySeen(verdict)) return { state: 'attention', sinceMs: began ?? lastKnown };
  if (verdict.kind === 'noQuorum' || verdict.kind === 'electing')
    return { state: 'noQuorum', sinceMs: gapSinceMs ?? began ?? failovers.at(-1)?.startedAtMs ?? lastKnown };
  const [worst] = findings;
  // While a member is in its grace period there is no finding yet, but the ensemble is not known to be well either.
  const isInDoubt = health.state === 'checking' && (verdict.kind === 'split' || members.some(isSilent));
  if (isInDoubt) return { state: 'attention', sinceMs: null };
  if (worst === undefined) return { state: 'well', sinceMs: wellSince(nowMs, members, failovers) };
  const starts = findings.flatMap(({ level, sinceMs }) => (level === worst.level ? sinceMs : []));
  return { state: worst.level === 'now' ? 'attention' : 'soon', sinceMs: Math.min(...starts) };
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
  return Math.round(10 * txnsPerSecond(counted)) / 10;
}
