import {
  causeSentence,
  faultText,
  hasLeaderStayed,
  hasLostQuorum,
  listNames,
  outageText,
  shortenerOf,
} from '@vivarium/base';
import type { FailoverSummary, FailoverView } from '@vivarium/contract';
import {
  countedLanes,
  hasWaitedForSyncLimit,
  isElection,
  isTotalUnchanged,
  ledSince,
  recordedLanes,
} from '@vivarium/timeline';
import { clientCountsText, isTotalLow } from '../../shared/failover/client-counts.ts';
import { namesOf } from '../../shared/failover/mark-sentence.ts';
import { startText } from '../../shared/failover/start-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import type { Translate } from '../../shared/i18n/language.ts';
import type { FailoverTranslate } from './en.ts';
import { winningField } from './votes.ts';

/** One of the numbered sentences about an election. */
export interface ElectionStep {
  readonly about: 'fault' | 'noticed' | 'winner' | 'writes' | 'clients' | 'later';
  /** When it happened; undefined if that is unknown, or if it has not happened yet. */
  readonly tMs?: number | undefined;
  readonly text: string;
  /** Set for a lasting problem, which stands out from the other steps. */
  readonly isBad?: boolean;
}

/** A shorter outage cannot have expired a session, so an expiry during it is not part of its story, ms. */
const EXPIRY_MIN_MS = 1_000;

type RecordedLane = FailoverView['lanes'][number];

interface Context {
  readonly t: Translate;
  readonly tFailover: FailoverTranslate;
  /** Whether this election is the current one, and there is still no leader. */
  readonly isStuck: boolean;
  /** Set on the live page if the ensemble has elected again since this record, without Vivarium seeing it. */
  readonly isOutdated?: boolean;
  /** Set if the record no longer receives updates, because it is from a file or the connection is lost. */
  readonly isFrozen?: boolean;
}

/** Says who went, who noticed it, who won and why, and when writes worked again. It leaves out what was not seen. */
export function explain(view: FailoverView, context: Context): ElectionStep[] {
  const describers = view.summary.isUnobserved ? [unobserved] : [fault, noticed, winner, writes];
  return [...describers, clients, later].flatMap((tell) => tell(view, context) ?? []);
}

function unobserved(view: FailoverView, { t, tFailover }: Context): ElectionStep {
  const what = causeSentence(view.summary, namesOf(view), t);
  return { about: 'winner', text: tFailover('step.unobserved', { what, when: startText(view.summary, t) }) };
}

function fault(view: FailoverView, { t, tFailover }: Context): ElectionStep {
  const { cause, fromLeader } = view.summary;
  const tMs = Math.min(0, recordedLanes(view).writes[1]?.tMs ?? 0);
  if (cause.kind === 'started') return { about: 'fault', tMs, text: tFailover('step.started') };
  const nameOf = namesOf(view);
  if (cause.zxidsLeft !== undefined && cause.member !== null)
    return {
      about: 'fault',
      tMs,
      text: t('failover.exhausted', { name: nameOf(cause.member), n: cause.zxidsLeft }),
    };
  if (cause.kind === 'leaderDeposed' && cause.member !== null && !cause.absent?.length)
    return { about: 'fault', tMs, text: tFailover('step.deposed', { name: nameOf(cause.member) }) };
  const titled = (id: number): string =>
    id === fromLeader ? tFailover('step.leader', { name: nameOf(id) }) : nameOf(id);
  return { about: 'fault', tMs, text: t('failover.heading', { what: faultText(view.summary, titled, t) }) };
}

/** Returns when a member that had been down or paused began to elect; infinite if it did not. */
function returnedAt({ bands }: RecordedLane): number {
  const away = bands.findIndex(({ phase }) => phase === 'down' || phase === 'paused');
  const electing = away < 0 ? undefined : bands.slice(away).find(({ phase }) => phase === 'election');
  return electing?.fromTMs ?? Number.POSITIVE_INFINITY;
}

const isPlanned = ({ cause }: FailoverSummary): boolean =>
  cause.kind === 'started' || cause.kind === 'handedOver';

/** Returns the members that were seen starting the election, and when. */
function votersOf(view: FailoverView): { readonly id: number; readonly tMs: number }[] {
  const { kind, member, members: gone = [member], absent = [] } = view.summary.cause;
  if (kind === 'beforeStart' || kind === 'silent') return [];
  return countedLanes(view).flatMap(({ id, changes }) => {
    const index = changes.findIndex(
      ({ state, tMs }) => ['looking', 'notServing', 'discovery', 'syncing'].includes(state) && tMs >= 0,
    );
    // Only a member that served until then can have noticed anything.
    const role = changes[index - 1]?.state;
    const hasServed = role === 'leader' || role === 'follower';
    const isOut = gone.includes(id) || absent.some((each) => each.member === id);
    const isReported = isPlanned(view.summary)
      ? changes.every(({ state }) => state !== 'observer')
      : hasServed && !isOut;
    const tMs = changes[index]?.tMs;
    return tMs !== undefined && isReported ? [{ id, tMs }] : [];
  });
}

function noticed(view: FailoverView, { t, tFailover }: Context): ElectionStep | null {
  const voters = votersOf(view);
  if (voters.length === 0) return null;
  const names = listNames(
    voters.map(({ id }) => id),
    namesOf(view),
    t,
  );
  const key = isPlanned(view.summary)
    ? 'step.voted'
    : hasLostQuorum(view.summary)
      ? 'step.tooFew'
      : 'step.noticed';
  return {
    about: 'noticed',
    tMs: Math.min(...voters.map(({ tMs }) => tMs)),
    text: tFailover(key, { names }),
  };
}

function winner(view: FailoverView, { t, tFailover, isStuck }: Context): ElectionStep | null {
  const { summary, lanes } = view;
  const { toLeader, toEpoch, cause } = summary;
  const nameOf = namesOf(view);
  if (toLeader === null && isStuck) return null;
  if (toLeader === null)
    return toEpoch === null
      ? null
      : { about: 'winner', text: tFailover('step.unseenWinner', { epoch: toEpoch }) };
  const name = nameOf(toLeader);
  if (!isElection(summary))
    return {
      about: 'winner',
      text: tFailover(hasLeaderStayed(summary) ? 'step.stayed' : 'step.same', { name }),
    };
  const tMs = ledSince(view);
  const hasReturned = (lane: RecordedLane): boolean =>
    cause.members?.includes(lane.member) ?? (cause.kind !== 'started' && returnedAt(lane) <= (tMs ?? 0));
  const back = lanes
    .filter((lane) => hasReturned(lane) && lane.bands.at(-1)?.phase === 'broadcast')
    .map(({ member }) => member);
  const field = winningField(view, [...votersOf(view).map(({ id }) => id), ...back]);

  const sentences = [
    back.length === 0 ? [] : tFailover('step.back', { names: listNames(back, nameOf, t) }),
    tFailover('step.won', { name }),
    field === null ? [] : tFailover(`step.by.${field}`),
  ];
  return { about: 'winner', tMs, text: sentences.flat().join(t('between.sentences')) };
}

function writes(view: FailoverView, { t, tFailover, isStuck }: Context): ElectionStep | null {
  const { summary, marks } = view;
  if (summary.cause.kind === 'started') return null;
  const took = outageText(summary, t);
  if (took === null) {
    if (summary.state === 'ended') return { about: 'writes', text: tFailover('step.unmeasured') };
    if (!isStuck || summary.gapSinceMs === null) return null;
    if (summary.startBoundsMs)
      return {
        about: 'writes',
        text: tFailover('step.blockedBefore', { time: formatTime(summary.startBoundsMs.max) }),
      };
    const key = summary.cause.kind === 'beforeStart' ? 'step.blockedBefore' : 'step.blocked';
    return { about: 'writes', text: tFailover(key, { time: formatTime(summary.gapSinceMs) }) };
  }
  const mayExpire = (summary.gapMs ?? EXPIRY_MIN_MS) >= EXPIRY_MIN_MS;
  const n = mayExpire ? marks.filter(({ kind }) => kind === 'sessionExpired').length : 0;
  const sentences = [
    tFailover('step.writes', { took }),
    hasWaitedForSyncLimit(view) ? tFailover('step.syncLimit') : [],
    n === 0 ? [] : tFailover('step.expired', { n }),
  ];
  return {
    about: 'writes',
    tMs: recordedLanes(view).writes.findLast(({ state, tMs }) => state === 'writable' && Number.isFinite(tMs))
      ?.tMs,
    text: sentences.flat().join(t('between.sentences')),
  };
}

function clients({ summary }: FailoverView, context: Context): ElectionStep | null {
  const { t, isFrozen } = context;
  const { clientRecovery, state, gapMs } = summary;
  if (clientRecovery === undefined) return highestClientTotal(summary, context);
  const recovery = isFrozen ? { ...clientRecovery, isFinal: true } : clientRecovery;
  if ((state === 'running' && gapMs === null) || isTotalUnchanged(recovery)) return null;
  const shorten = shortenerOf(summary.members?.map(({ name }) => name) ?? []);
  const text = t('failover.heading', { what: shorten(clientCountsText(recovery, t)) });
  return { about: 'clients', text, isBad: isTotalLow(recovery) };
}

function later(_view: FailoverView, { t, isOutdated }: Context): ElectionStep | null {
  return isOutdated ? { about: 'later', text: t('failover.superseded') } : null;
}

function highestClientTotal(summary: FailoverSummary, { tFailover }: Context): ElectionStep | null {
  if (summary.highestClientTotal === undefined || isTotalUnchanged(summary.highestClientTotal)) return null;
  const { before, after, isPartial } = summary.highestClientTotal;
  const text = tFailover(isPartial ? 'step.clients.partial' : 'step.clients.counted', { before, after });
  return { about: 'clients', text };
}
