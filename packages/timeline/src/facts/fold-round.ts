import {
  type EnsembleView,
  isEmbedded,
  type MemberFailure,
  type MemberView,
} from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import { isVoter } from '../model/quorum.ts';
import { type Contact, type LostLeader, NO_ROUND } from '../model/round.ts';
import { hasQuorum } from '../model/verdict.ts';
import {
  BEHIND_MS,
  BLIP_MS,
  HUNG_MS,
  IN_FLIGHT_MS,
  PAUSE_MS,
  PEER_CLOSED_MS,
} from '../model/waiting-times.ts';

/** Whether a member has answered every request since `sinceMs`. */
export function hasAnsweredSince({ round, suspension }: EnsembleView, id: number, sinceMs: number): boolean {
  if (suspension !== undefined && suspension.sinceMs + suspension.forMs > sinceMs) return false;
  const contact = round?.contacts[id];
  return contact !== undefined && contact.said !== 'nothing' && contact.steadyMs <= sinceMs;
}

/** Whether a failure is a refused connection, at the member or at a tunnel to it. */
export function isClosedPort({ kind, reason }: Pick<MemberFailure, 'kind' | 'reason'>): boolean {
  return kind === 'refused' || reason.code === 'nothingListens' || reason.code === 'notForwarded';
}

export function foldRound(before: EnsembleView, after: EnsembleView, event: TimedEvent): EnsembleView {
  if (isEmbedded(after)) {
    // A poll can precede the members' first own event. Its contacts would never be renewed.
    const { round, ...rest } = after;
    return round === undefined ? after : rest;
  }
  const { contacts, epochRoseMs, lostLeader: lost } = after.round ?? NO_ROUND;
  const { [event.member]: known, ...others } = contacts;
  const next = isOtherServer(before, event) ? undefined : contactAfter(known, after, event);
  const hasRisen = before.epoch !== null && after.epoch !== before.epoch;
  const lostLeader = leaderLostBy(event, before, after) ?? stillFollowed(lost, before, after, event);
  if (next === known && !hasRisen && lostLeader === lost) return after;
  const round = {
    contacts: next === undefined ? others : { ...others, [event.member]: next },
    epochRoseMs: hasRisen ? event.wallMs : epochRoseMs,
    ...(lostLeader === undefined ? {} : { lostLeader }),
  };
  return { ...after, round };
}

const follows = ({ mode }: MemberView): boolean => mode === 'follower' || mode === 'observer';
const leads = ({ mode, failure }: MemberView): boolean => mode === 'leader' && failure === null;

function leaderLostBy(event: TimedEvent, before: EnsembleView, after: EnsembleView): LostLeader | undefined {
  const [was, is] = [before, after].map(({ members }) => members.find(({ id }) => id === event.member));
  if (event.type === 'memberListed' || was === undefined || is === undefined) return undefined;
  if (!leads(was) || leads(is) || follows(is)) return undefined;
  const isHung = is.failure?.kind === 'timeout' || is.failure?.kind === 'unreachable';
  const followers = after.members.filter((each) => follows(each) && (each.epoch ?? 0) <= (was.epoch ?? 0));
  return {
    untilMs: event.wallMs + (isHung ? HUNG_MS : PEER_CLOSED_MS),
    followers: followers.map(({ id }) => id),
  };
}

function stillFollowed(
  lost: LostLeader | undefined,
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent,
): LostLeader | undefined {
  if (lost === undefined) return undefined;
  // A follower's zxid can enter the epoch of the lost leader late, which proves no successor.
  const lostEpoch = hasQuorum(before.verdict) ? 0 : (before.epoch ?? 0);
  const followers = lost.followers.filter((id) => {
    const [was, is] = [before, after].map(({ members }) => members.find((each) => each.id === id));
    if (was === undefined || is === undefined || !follows(is)) return false;
    if ((is.epoch ?? 0) > Math.max(was.epoch ?? 0, lostEpoch)) return false;
    if (is.failure !== null || was.failure !== null) return true;
    if (isSilentLeaderAlive(after)) return false;
    // A member that was itself paused needs time to notice.
    const untilMs = Math.max(lost.untilMs, (after.round?.contacts[id]?.steadyMs ?? 0) + PEER_CLOSED_MS);
    return event.type !== 'statusPolled' || event.member !== id || event.wallMs < untilMs;
  });
  if (followers.length === 0) return undefined;
  return followers.length === lost.followers.length ? lost : { ...lost, followers };
}

/** Whether the zxid has risen in the leader's epoch since the leader stopped answering us. */
export function isSilentLeaderAlive({ members, evidence }: EnsembleView): boolean {
  const silentMs = members.find(({ id }) => id === evidence?.leader)?.failure?.sinceMs;
  return silentMs !== undefined && (evidence?.writableMs ?? 0) > silentMs + IN_FLIGHT_MS;
}

/** Whether an id stops meaning the same server, as when ids are replaced by server ids. */
function isOtherServer({ members }: EnsembleView, event: TimedEvent): boolean {
  if (event.type !== 'memberListed') return event.type === 'memberUnlisted';
  return members.some(
    ({ id, address, thread }) => id === event.member && address !== event.address && thread === null,
  );
}

function contactAfter(
  known: Contact | undefined,
  view: EnsembleView,
  event: TimedEvent,
): Contact | undefined {
  const { wallMs, atMs } = event;
  const { askedMs, sinceMs, earliestMs } = event.times;
  const saying = (said: Contact['said']): Contact => {
    if (known === undefined) return { said, sinceMs: 0, steadyMs: 0, askedMs };
    if (known.said === said) return { ...known, askedMs };
    const isTurn = said === 'nothing' || known.said === 'nothing';
    return {
      ...(isTurn ? { steadyMs: wallMs, ledUntilMs: known.ledUntilMs, refusedMs: known.refusedMs } : known),
      said,
      sinceMs: wallMs,
      askedMs,
    };
  };
  switch (event.type) {
    case 'statusPolled': {
      const { mode, figures } = event.status;
      return {
        ...saying(mode),
        // An answer can be overtaken by the end of the connection.
        ledUntilMs: askedMs < (known?.broken?.seenMs ?? 0) ? known?.ledUntilMs : undefined,
        statusMs: askedMs,
        still: stillAfter(known, view, event),
        pause: pauseAfter(known, view, event),
        ...(figures === undefined ? {} : { countedMs: wallMs - (atMs - figures.atMs) }),
      };
    }
    case 'statusUnavailable': {
      const { kind } = event;
      if (kind === 'not-whitelisted') return undefined;
      if (kind === 'not-serving') {
        // A leader that still answers after a moment has only resigned.
        const ledUntilMs = askedMs - (known?.ledUntilMs ?? 0) > BLIP_MS ? undefined : known?.ledUntilMs;
        return { ...saying('looking'), ledUntilMs, still: undefined };
      }
      const { wasClosed: _wasClosed, closedMs: _closedMs, ...open } = saying('nothing');
      const hasHung = !isClosedPort(event) && wallMs - askedMs > BLIP_MS;
      if (hasHung && wasTunnelClosed(event.member, view)) return open;
      const wasSilent = known?.said === 'nothing' && known.isDropping !== true;
      return {
        ...saying('nothing'),
        isDropping: !wasSilent && !hasHung && event.reason.code === 'closedUnanswered',
        ...(isClosedPort(event) ? { wasClosed: true } : {}),
        ...(isClosedPort(event) && wasSilent && known.wasClosed !== true ? { closedMs: wallMs } : {}),
        ...(kind === 'refused' ? { refusedMs: askedMs } : {}),
        ...(known?.said === 'leader' ? { wasLeader: true } : {}),
      };
    }
    case 'sessionSilent': {
      const hasLed = known?.said === 'leader' && !hasOutlastedFollowers(view, event);
      const led = event.isClosed === true && hasLed ? { ledUntilMs: earliestMs } : {};
      return known && { ...known, ...led, broken: { afterMs: earliestMs, sinceMs, seenMs: wallMs } };
    }
    case 'zxidSeen': {
      const still = stillAfter(known, view, event);
      return known === undefined || known.still === still ? known : { ...known, still };
    }
    default:
      return known;
  }
}

/**
 * Whether a leader answered a read that was sent after our sessions at all other voters in sight had broken. The end of
 * its process cannot have made them leave, and its last answer does not prove that writes worked.
 */
function hasOutlastedFollowers({ members, round }: EnsembleView, { member, times }: TimedEvent): boolean {
  const others = members
    .filter((each) => each.id !== member && isVoter(each))
    .flatMap(({ id }) => round?.contacts[id] ?? [])
    .filter(({ said }) => said !== 'nothing');
  const hasLeft = ({ broken, statusMs = 0 }: Contact): boolean =>
    broken !== undefined && statusMs < broken.seenMs && broken.seenMs < times.earliestMs;
  return others.length > 0 && others.every(hasLeft);
}

/** Whether a member's forwarded port was closed only while no other answered, and others are back. */
function wasTunnelClosed(member: number, view: EnsembleView): boolean {
  const { wasClosed, askedMs = 0 } = view.round?.contacts[member] ?? {};
  const hasWitness = (sinceMs: number): boolean =>
    view.members.some(({ id }) => hasAnsweredSince(view, id, sinceMs));
  return (
    wasClosed === true &&
    view.members.some(({ id, condition }) => id === member && condition.reason === 'noWitness') &&
    !hasWitness(askedMs) &&
    hasWitness(Number.POSITIVE_INFINITY)
  );
}

function pauseAfter(known: Contact | undefined, view: EnsembleView, event: TimedEvent): Contact['pause'] {
  const { askedMs } = event.times;
  const broken = known?.broken;
  // A read that our session has waited for prompts the request, and dates the silence.
  const isPrompted = broken !== undefined && askedMs - broken.seenMs <= IN_FLIGHT_MS;
  const fromMs = isPrompted ? Math.min(broken.sinceMs, askedMs) : askedMs;
  const isPause = event.wallMs - fromMs >= PAUSE_MS && hasAnsweredSince(view, event.member, fromMs);
  const last = known?.pause;
  if (!isPause) return last;
  return {
    fromMs: last !== undefined && fromMs - last.toMs < PAUSE_MS ? last.fromMs : fromMs,
    toMs: event.wallMs,
  };
}

function stillAfter(known: Contact | undefined, view: EnsembleView, event: TimedEvent): Contact['still'] {
  const member = view.members.find(({ id }) => id === event.member);
  if (member?.zxid == null || !lacksWrites(member, view)) return undefined;
  const { zxid } = member;
  const still = known?.still;
  // A follower has caught up once it has all that the others had at its previous reading.
  const goesOn =
    still !== undefined && (zxid === still.zxid || (hasStoodStill(known) && zxid < still.aheadZxid));
  const sinceMs = goesOn ? still.sinceMs : event.wallMs;
  return { zxid, aheadZxid: highestZxid(view), sinceMs, untilMs: event.times.askedMs };
}

export function hasStoodStill(contact: Contact | undefined): boolean {
  return contact?.still !== undefined && contact.still.untilMs - contact.still.sinceMs >= BEHIND_MS;
}

function highestZxid({ members, epoch }: EnsembleView): number {
  const serving = members.filter((each) => each.failure === null && each.epoch === epoch);
  return Math.max(0, ...serving.map((each) => each.zxid ?? 0));
}

/** Whether another member has shown a transaction that this follower or observer has not. */
export function lacksWrites(member: MemberView, view: EnsembleView): boolean {
  if (view.epoch === null || member.thread !== null || member.isShared === true || !follows(member))
    return false;
  const zxid = highestZxid(view);
  // A new leader shows the first zxid of its epoch without any write.
  return zxid % 2 ** 32 > 0 && zxid > (member.zxid ?? zxid);
}
