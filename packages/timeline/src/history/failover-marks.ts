import { isElectionNew, isEpochNew } from '../facts/probe.ts';
import { type EnsembleView, isEmbedded } from '../model/ensemble-view.ts';
import { epochOf } from '../model/epoch-of.ts';
import type { CutLink, VoteFacts } from '../model/event.ts';
import type { TimedEvent } from '../model/event-times.ts';
import {
  FAILOVER_MARKS_MAX,
  type FailoverMark,
  type FailoverRecord,
  type MarkFacts,
} from '../model/failover.ts';
import { isVoter } from '../model/quorum.ts';
import { isCut } from '../model/reach.ts';
import { compareVotes } from '../model/vote-order.ts';

/** Limits the search for the `voteSent` entry that matches a received vote to this many recent timeline entries. */
const LOOK_BACK = 400;

type UnnumberedMark = FailoverMark extends infer M ? (M extends FailoverMark ? Omit<M, 'n'> : never) : never;

/** A mark belongs to the member of its event, unless it names another. */
type EventMark = MarkFacts & { readonly member?: number };

export function addMark(record: FailoverRecord, mark: UnnumberedMark): FailoverRecord {
  const markCount = record.markCount + 1;
  if (record.marks.length >= FAILOVER_MARKS_MAX) return { ...record, markCount };
  const marks = [...record.marks, { ...mark, n: record.marks.length } as FailoverMark];
  return { ...record, marks, markCount };
}

/**
 * Returns the marks (timeline entries) that an event adds to the record of an election. `before` is the ensemble's
 * state before the event.
 */
export function marksOf(
  record: FailoverRecord,
  before: EnsembleView,
  event: TimedEvent,
): readonly EventMark[] {
  switch (event.type) {
    case 'electionStarted':
      return [{ kind: 'looking', round: event.round, reason: event.reason }];
    case 'voteSent':
      return [{ kind: 'voteSent', to: event.to, round: event.round, vote: event.vote }];
    case 'voteReceived':
      return [received(record, before, event)];
    case 'elected':
      return [{ kind: 'elected', leader: event.vote.leader, round: event.round, by: event.by }];
    case 'voteSeen':
      return seen(before, event);
    case 'committed':
      return firstCommit(record, event);
    case 'epochProposed': {
      // List only voters. Observers, including Vivarium's own, report epochs too but do not count towards a quorum.
      const known = before.members.filter(isVoter).map(({ id }) => id);
      const voters = event.by.filter((id) => known.includes(id));
      return [{ kind: 'epochProposed', epoch: event.epoch, voters }];
    }
    case 'epochAccepted':
      return [{ kind: 'epochAccepted', epoch: event.epoch }];
    case 'learnerSyncing':
      return [{ kind: 'syncing', learner: event.learner, how: event.how, txns: event.txns }];
    case 'learnerSynced':
      return [{ kind: 'synced', learner: event.learner }];
    case 'learnerLost':
      return [{ kind: 'learnerLost', learner: event.learner, reason: event.reason }];
    case 'epochEstablished':
      return [{ kind: 'established', epoch: event.epoch }];
    case 'roleEnded':
      return [{ kind: 'roleEnded', reason: event.reason }];
    case 'modeChanged':
      return event.mode === 'looking' || !isEmbedded(before) ? [] : [{ kind: 'serving', mode: event.mode }];
    case 'threadChanged':
      return [{ kind: 'thread', state: event.state }];
    case 'linksChanged':
      return linkMarks(before.cuts, event.cuts, event.member);
    case 'sessionOpened':
      return event.cause === 'reattached' ? [{ kind: 'sessionBack', session: event.session }] : [];
    case 'sessionClosed':
      return event.cause === 'expired' ? firstExpiry(record, event.session) : [];
    default:
      return [];
  }
}

/**
 * Returns the timeline entries for a member's reply to a probe of its election port. One entry holds the vote. Further
 * entries record that the member has started electing, found a leader or entered a new epoch.
 */
function seen(before: EnsembleView, event: TimedEvent & { type: 'voteSeen' }): MarkFacts[] {
  const { state, round, vote } = event;
  const member = before.members.find(({ id }) => id === event.member);
  const wasLooking = member?.phase === 'election';
  const marks: MarkFacts[] = [];
  if (state === 'looking' && !wasLooking)
    marks.push({ kind: 'looking', round, reason: { code: 'seenByProbe' } });
  marks.push({ kind: 'voteSeen', state, round, vote });
  if (member !== undefined && isElectionNew(member, event))
    marks.push({ kind: 'elected', leader: vote.leader, round, by: 'seen' });
  if (member !== undefined && isEpochNew(member, event))
    marks.push({ kind: 'established', epoch: vote.peerEpoch });
  return marks;
}

/**
 * Returns a timeline entry if the event is the first commit of the new epoch. Only commits from the leader's
 * transaction stream (the observer tap) count, not those that members report themselves.
 */
function firstCommit(record: FailoverRecord, event: TimedEvent & { type: 'committed' }): MarkFacts[] {
  const { dataSource, zxid } = event;
  const isLater = record.fromEpoch !== null && epochOf(zxid) > record.fromEpoch;
  if (dataSource !== 'observer-tap' || !isLater) return [];
  return record.marks.some(({ kind }) => kind === 'firstCommit') ? [] : [{ kind: 'firstCommit', zxid }];
}

/** Returns a timeline entry for an expired session. Every member reports the same expiry, so repeats are ignored. */
function firstExpiry({ marks }: FailoverRecord, session: string): MarkFacts[] {
  const isKnown = marks.some((mark) => mark.kind === 'sessionExpired' && mark.session === session);
  return isKnown ? [] : [{ kind: 'sessionExpired', session }];
}

function received(
  record: FailoverRecord,
  before: EnsembleView,
  event: TimedEvent & { type: 'voteReceived' },
): MarkFacts {
  const { from, round, state, vote } = event;
  const own = before.members.find((member) => member.id === event.member)?.vote ?? null;
  const against = own === null ? null : factsOf(own);
  const { by, won } = compareVotes({ ...vote, round }, own);
  const sentTMs = sendingOf(record, event.member, from, round, vote);
  return { kind: 'voteReceived', from, sentTMs, round, state, vote, against, by, won };
}

function sendingOf(
  { marks }: FailoverRecord,
  to: number,
  from: number,
  round: number,
  vote: VoteFacts,
): number | null {
  for (let at = marks.length - 1; at >= Math.max(0, marks.length - LOOK_BACK); at--) {
    const mark = marks[at];
    if (mark?.kind !== 'voteSent' || mark.member !== from || mark.to !== to) continue;
    if (mark.round === round && mark.vote.leader === vote.leader) return mark.tMs;
  }
  return null;
}

function factsOf({ leader, zxid, peerEpoch }: VoteFacts): VoteFacts {
  return { leader, zxid, peerEpoch };
}

/** Returns a mark for each changed link, with one end in `member` and the other in `to`. `about` is 0 for single links. */
function linkMarks(before: readonly CutLink[], after: readonly CutLink[], about: number): EventMark[] {
  const markOf = ({ a, b }: CutLink, state: 'cut' | 'healed'): EventMark =>
    b === about ? { kind: 'link', member: b, to: a, state } : { kind: 'link', member: a, to: b, state };
  return [
    ...after.filter(({ a, b }) => !isCut(before, a, b)).map((link) => markOf(link, 'cut')),
    ...before.filter(({ a, b }) => !isCut(after, a, b)).map((link) => markOf(link, 'healed')),
  ];
}
