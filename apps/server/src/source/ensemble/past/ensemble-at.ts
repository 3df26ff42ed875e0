import { createLocalizer, span, type TextLanguage } from '@vivarium/base';
import type { EnsembleAtChange, FailoverSummary } from '@vivarium/contract';
import type { DisruptedPeriod, EnsemblePast } from './ensemble-past.ts';

/** The longest session timeout that members grant by default, ms. */
export const USUAL_TIMEOUT_MS = 40_000;
/** A session expires up to a tick after its timeout, and that is noticed a moment later, ms. */
export const EXPIRY_LATE_MS = 5_000;
/** Members pass through a shorter time without a quorum in any election, ms. */
const NO_QUORUM_MIN_MS = 2_000;

/** What ZooKeeper did before a moment. It is stored with the changes of applications. */
export interface EnsembleAt extends Omit<EnsembleAtChange, 'text'> {
  readonly member: string | null;
  /** How long the trouble lasted; for `led` and `unobserved`, the time that was examined. */
  readonly forMs: number;
  /** Time from its end to the moment; 0 if it still lasted. */
  readonly beforeMs: number;
}

/**
 * Returns the gravest trouble of ZooKeeper that could have ended a session at `atMs`.
 * @param timeoutMs the session's timeout; null if it is unknown
 */
export function ensembleAt(past: EnsemblePast, atMs: number, timeoutMs: number | null = null): EnsembleAt {
  const fromMs = atMs - (timeoutMs ?? USUAL_TIMEOUT_MS) - EXPIRY_LATE_MS;
  const overlaps = (each: Pick<DisruptedPeriod, 'fromMs' | 'toMs'>): boolean =>
    each.fromMs <= atMs && (each.toMs ?? atMs) >= fromMs;
  const lengthOf = (each: Pick<DisruptedPeriod, 'fromMs' | 'toMs'>): number =>
    Math.min(each.toMs ?? atMs, atMs) - each.fromMs;
  const spells = past.spells.filter((each) => overlaps(each) && !isOfStart(each, past));
  const longest = (kind: DisruptedPeriod['kind']): DisruptedPeriod | undefined =>
    spells.filter((each) => each.kind === kind).sort((a, b) => lengthOf(b) - lengthOf(a))[0];
  // The first leader of an ensemble that starts replaces nobody.
  const recorded = past.elections
    .filter(({ cause }) => cause.kind !== 'started')
    .map((each) => ({ ...each, ...timeOf(each) }))
    .filter(overlaps);
  const election = recorded.findLast((each) => !isStall(each) && !each.isUnobserved);
  const failover = (election ?? recorded.at(-1))?.id ?? null;
  const resultOf = (state: EnsembleAt['state'], period: Omit<DisruptedPeriod, 'kind'>): EnsembleAt => ({
    state,
    failover,
    member: period.member,
    forMs: Math.round(lengthOf(period)),
    beforeMs: Math.round(Math.max(0, atMs - (period.toMs ?? atMs))),
  });
  const quorumLoss = longest('noQuorum');
  if (quorumLoss !== undefined && lengthOf(quorumLoss) >= NO_QUORUM_MIN_MS)
    return resultOf('noQuorum', quorumLoss);
  if (election !== undefined) return resultOf('election', election);
  const pause = longest('pause') ?? recorded.findLast(isStall);
  if (pause !== undefined) return resultOf('pause', pause);

  const isSeen = past.fromMs <= fromMs && longest('unobserved') === undefined && failover === null;
  return { state: isSeen ? 'led' : 'unobserved', failover, member: null, forMs: atMs - fromMs, beforeMs: 0 };
}

function isOfStart({ fromMs }: DisruptedPeriod, { elections }: EnsemblePast): boolean {
  return elections.some(
    ({ cause, startedAtMs, endedAtMs }) => cause.kind === 'started' && fromMs <= (endedAtMs ?? startedAtMs),
  );
}

function timeOf({ startedAtMs, gapSinceMs, endedAtMs }: FailoverSummary): Omit<DisruptedPeriod, 'kind'> {
  return { member: null, fromMs: Math.min(startedAtMs, gapSinceMs ?? startedAtMs), toMs: endedAtMs };
}

/** Whether the leader was only silent for a while, and went on in its epoch. */
function isStall({ state, toEpoch, toLeader, fromLeader }: FailoverSummary): boolean {
  return state === 'ended' && toEpoch === null && toLeader === fromLeader;
}

type Sentences = Record<
  EnsembleAt['state'],
  (took: string, ago: string | null, member: string | null) => string
>;

const until = (ago: string | null): string => (ago === null ? ' at that time' : `, ending ${ago} earlier`);
const ended = (ago: string | null): string => (ago === null ? '当时 ' : `此前 ${ago}，`);

const localize = createLocalizer<Sentences>({
  en: {
    noQuorum: (took, ago) => `ZooKeeper had no quorum for ${took}${until(ago)}.`,
    election: (_, ago) => `ZooKeeper had an election ${ago === null ? 'at that time' : `${ago} earlier`}.`,
    pause: (took, ago, member) =>
      `${member === null ? 'The ZooKeeper leader' : `ZooKeeper member ${member}`} did not respond for ${took}${until(ago)}.`,
    unobserved: (took) => `Monitoring of ZooKeeper was incomplete in the preceding ${took}.`,
    led: (took) => `ZooKeeper had no elections or quorum loss in the preceding ${took}.`,
  },
  zh: {
    noQuorum: (took, ago) => `${ended(ago)}ZooKeeper 有 ${took}没有多数派。`,
    election: (_, ago) => `${ended(ago)}ZooKeeper 进行了选举。`,
    pause: (took, ago, member) =>
      `${ended(ago)}ZooKeeper 的${member === null ? ' leader' : `成员 ${member}`} 有 ${took}没有响应。`,
    unobserved: (took) => `此前 ${took}内，对 ZooKeeper 的监控不完整。`,
    led: (took) => `此前 ${took}内，ZooKeeper 没有发生选举，也没有失去多数派。`,
  },
});

/** Answers "is it ZooKeeper?" in one sentence. */
export function describeEnsembleAt({
  state,
  failover,
  member,
  forMs,
  beforeMs,
}: EnsembleAt): EnsembleAtChange {
  const ago = (language: TextLanguage) => (beforeMs < 1_000 ? null : span(beforeMs, language));
  return {
    state,
    failover,
    text: localize((t, language) => t[state](span(forMs, language), ago(language), member)),
  };
}
