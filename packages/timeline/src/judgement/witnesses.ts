import { hasStoodStill, isSilentLeaderAlive, lacksWrites } from '../facts/fold-round.ts';
import { isDropped, isStray, isUnanswered } from '../facts/member-facts.ts';
import type { EnsembleView, MemberFailure, MemberView } from '../model/ensemble-view.ts';
import { canLead, isVoter, Quorum } from '../model/quorum.ts';
import { type Contact, NO_ROUND } from '../model/round.ts';
import { hasQuorum } from '../model/verdict.ts';
import {
  BLIP_MS,
  ELECTION_MS,
  HUNG_MS,
  IN_FLIGHT_MS,
  LATE_MS,
  NOTICED_MS,
  PEER_CLOSED_MS,
  PROMPT_MS,
  READ_MS,
  RESIGNED_MS,
  TIMED_OUT_MS,
  TOGETHER_MS,
} from '../model/waiting-times.ts';

type ContactedMember = MemberView & { readonly contact: Contact };
type SilentMember = ContactedMember & { readonly failure: MemberFailure };

/** The latest round of answers. Members that answer are the witnesses for those that do not. */
export interface RoundAnswers {
  readonly view: EnsembleView;
  readonly quorum: Quorum;
  readonly answering: readonly ContactedMember[];
  readonly serving: readonly ContactedMember[];
  readonly silent: readonly SilentMember[];
  /** The member that answers as the leader of the latest epoch. */
  readonly leader: ContactedMember | undefined;
}

export function answersOf(view: EnsembleView): RoundAnswers {
  const asked = view.members.flatMap((member): ContactedMember[] => {
    const contact = view.round?.contacts[member.id];
    return contact === undefined ? [] : [{ ...member, contact }];
  });
  const answering = asked.filter((each) => each.contact.said !== 'nothing' && !isUnanswered(each));
  const serving = answering.filter((each) => serves(each) && !isStray(each, view.members));
  const silent = asked.filter(
    (each): each is SilentMember => each.contact.said === 'nothing' && isUnanswered(each),
  );
  const leader = serving.find(({ mode, epoch }) => mode === 'leader' && epoch === view.epoch);
  return { view, quorum: new Quorum(view.members), answering, serving, silent, leader };
}

function serves({ mode, failure }: MemberView): boolean {
  return failure === null && mode !== null && mode !== 'looking' && mode !== 'read-only';
}

/** Makes a test that holds only for a member whose latest request failed. */
function ofSilent(test: (member: SilentMember, answers: RoundAnswers) => boolean) {
  return ({ id }: MemberView, answers: RoundAnswers): boolean =>
    answers.silent.some((each) => each.id === id && test(each, answers));
}

/** Whether another member answered while this one did not, so that the fault is not of our whole link. */
export const hasWitness = ofSilent(({ contact: silent }, { answering }) =>
  answering.some(
    ({ contact }) => contact.askedMs >= silent.sinceMs + TOGETHER_MS && contact.steadyMs <= silent.askedMs,
  ),
);

/** Whether a member has left our read and the next request unanswered, while another has answered a later one. */
export function isLate({ id, asOfMs, condition }: MemberView, { view, answering }: RoundAnswers): boolean {
  const broken = view.round?.contacts[id]?.broken;
  if (broken === undefined || (asOfMs ?? 0) >= broken.seenMs) return false;
  return (
    condition.reason === 'late' ||
    answering.some(({ contact }) => {
      // An election breaks the witness's session too, but so does a fault of our link.
      const ownMs = contact.broken?.seenMs ?? 0;
      const hasOutlasted =
        (contact.broken?.afterMs ?? 0) >= Math.max(broken.seenMs, broken.sinceMs + READ_MS);
      return ownMs < broken.afterMs || hasOutlasted
        ? contact.askedMs >= Math.max(ownMs, broken.seenMs + IN_FLIGHT_MS)
        : contact.steadyMs < broken.afterMs && contact.askedMs >= Math.max(ownMs, broken.seenMs) + LATE_MS;
    })
  );
}

/** Whether a member that answered after this one fell silent has answered ever since, also after a break of its session. */
export const isStillWatched = ofSilent(({ condition }, { answering }) => {
  const sinceMs = condition.sinceMs ?? 0;
  return answering.some(
    ({ contact }) =>
      contact.steadyMs < sinceMs && contact.askedMs > Math.max(sinceMs, contact.broken?.seenMs ?? 0),
  );
});

/** Whether the members that answer are a quorum without this one, or do not serve at all. */
export const isDispensable = ofSilent((member, answers) => {
  const { serving, leader, quorum } = answers;
  return (
    hasWitness(member, answers) && (serving.length === 0 || (leader !== undefined && quorum.holds(serving)))
  );
});

/** Whether the others serve or write as they could not without this member. */
export const isNeeded = ofSilent(
  (member, answers) => isNeededForWrites(member, answers.view) || isNeededByOthers(member, answers),
);

/** Whether the members that answer show that a silent one is out of the ensemble. */
export const isShownOut = ofSilent((member, answers) => {
  const { view, quorum, answering, serving, leader } = answers;
  if (!hasWitness(member, answers)) return false;
  if (hasClosedConnections(member, answers)) return true;
  if (member.contact.wasLeader === true) {
    const left = answering.filter((each) => !serving.includes(each));
    const others = view.members.filter(({ id }) => !left.some((each) => each.id === id));
    if (leader !== undefined || !quorum.holds(others)) return true;
    // Its followers need a moment to show whether more than our tunnel to it has ended.
    if (serving.some(({ contact }) => contact.askedMs < member.contact.sinceMs + PEER_CLOSED_MS))
      return false;
  }
  return (
    member.contact.wasClosed === true ||
    (isVoter(member) && (isStranded(member, answers) || isUncounted(member, answers)))
  );
});

/**
 * Whether a leader's connections were all closed at once: ours, and those of the followers, which would otherwise have
 * waited for syncLimit ticks. That shows the end of a container, whose address vanishes before its port can refuse.
 */
export const hasClosedConnections = ofSilent(({ contact: { ledUntilMs, sinceMs } }, { view, answering }) => {
  if (ledUntilMs === undefined || sinceMs - ledUntilMs > TIMED_OUT_MS) return false;
  const isWithin = (limitMs: number, atMs = 0): boolean => atMs >= ledUntilMs && atMs - ledUntilMs <= limitMs;
  // Sessions that break together may only show a fault of our link, so an election must follow.
  const isReplaced = (view.round?.epochRoseMs ?? 0) >= ledUntilMs;
  const hasLeft = ({ contact }: ContactedMember): boolean =>
    isWithin(PROMPT_MS, contact.sinceMs) ||
    (isWithin(PROMPT_MS, contact.broken?.seenMs) && (isReplaced || contact.said === 'looking'));
  const voters = answering.filter(isVoter);
  return voters.length > 0 && voters.every(hasLeft);
});

/** Whether a member's port was closed. One that closes late in its silence needs a witness of that, or it may be a tunnel's. */
export const hasClosedPort = ofSilent(({ contact: { wasClosed, closedMs = 0, sinceMs } }, { answering }) => {
  const isWitness = ({ contact }: ContactedMember): boolean =>
    contact.steadyMs < closedMs && contact.askedMs >= closedMs + TOGETHER_MS;
  return wasClosed === true && (closedMs - sinceMs <= BLIP_MS || answering.some(isWitness));
});

/** Whether a follower's zxid has stood still while the leader's rose, and has not caught up since. */
export function isStalled(member: MemberView, { view }: RoundAnswers): boolean {
  return hasStoodStill(view.round?.contacts[member.id]) && lacksWrites(member, view);
}

/** Whether the members that answer have waited in vain for the silent ones, without which they are no quorum. */
function isStranded(
  member: SilentMember,
  { view, quorum, answering, serving, silent }: RoundAnswers,
): boolean {
  const { sinceMs, askedMs } = member.contact;
  // A route can drop connections for a moment.
  if (isDropped(member.failure) && askedMs - sinceMs < ELECTION_MS) return false;
  const others = view.members.filter(({ id }) => !silent.some((each) => each.id === id));
  // A member that fell silent long before them may be behind a firewall, and take part in a slow election.
  const hasWaited = ({ contact }: ContactedMember): boolean =>
    contact.askedMs >= contact.sinceMs + (contact.sinceMs - sinceMs > HUNG_MS ? NOTICED_MS : ELECTION_MS);
  return serving.length === 0 && answering.some(hasWaited) && !quorum.holds(others);
}

/** Whether the leader counts only followers that answer us (`zk_synced_followers`). */
export function isUncounted({ contact }: SilentMember, { leader, serving }: RoundAnswers): boolean {
  const count = leader?.figures?.followersInSync;
  const readMs = leader?.contact.countedMs ?? 0;
  if (count === undefined || readMs < contact.sinceMs) return false;
  const confirmedMs = contact.sinceMs === 0 ? 0 : readMs + RESIGNED_MS;
  const counted = serving.filter(
    (each) =>
      isVoter(each) &&
      each.mode === 'follower' &&
      each.contact.sinceMs <= readMs &&
      each.contact.askedMs >= confirmedMs,
  );
  return count <= counted.length;
}

/** Whether the leader counted all other voters, although it has had the time to notice the loss of this one. */
export const isCountedByLeader = ofSilent((member, { leader, quorum }) => {
  if (member.failure.kind === 'refused') return false;
  const wasClosedBefore = member.contact.sinceMs === 0 && member.contact.wasClosed === true;
  const hadTime = wasClosedBefore || (leader?.contact.countedMs ?? 0) >= member.failure.sinceMs + NOTICED_MS;
  return isVoter(member) && hadTime && leader?.figures?.followersInSync === quorum.voters - 1;
});

/** Whether members go on serving that could not if all that seem to be down were. */
function isNeededByOthers(member: SilentMember, { view, quorum, serving, silent }: RoundAnswers): boolean {
  // A closed port is the better evidence, so it is doubted last.
  const down = silent.filter(
    ({ condition, contact }) =>
      contact.wasClosed === true || (condition.state === 'down' && member.contact.wasClosed !== true),
  );
  const rest = view.members.filter(({ id }) => !down.some((each) => each.id === id));
  const mayLead = (each: MemberView): boolean => canLead(each) && !(serves(each) && each.mode === 'follower');
  if (serving.length === 0 || (quorum.holds(rest) && rest.some(mayLead))) return false;
  return serving.every(
    ({ mode, contact: own }) =>
      mode !== 'standalone' &&
      down.every(
        ({ contact }) => contact.askedMs >= own.sinceMs && own.askedMs >= contact.sinceMs + PEER_CLOSED_MS,
      ),
  );
}

/** Whether writes were made that the ensemble could not have made without this member. */
function isNeededForWrites({ id }: SilentMember, view: EnsembleView): boolean {
  const { evidence, verdict, epoch } = view;
  // Without epochs, the writes may be those of the next leader.
  if (evidence === undefined || epoch === null) return false;
  if (id === evidence.leader && isSilentLeaderAlive(view)) return true;
  const { writableMs, outage } = evidence;
  return hasQuorum(verdict) === false && outage !== null && writableMs > outage.latestMs + IN_FLIGHT_MS;
}

/** Whether the last answer of a member that serves may be of an earlier epoch. */
export function isOfEarlierEpoch(member: MemberView, { view }: RoundAnswers): boolean {
  const { members, epoch, round = NO_ROUND } = view;
  const contact = round.contacts[member.id];
  if (contact === undefined) return false;
  const brokenMs = contact.broken?.seenMs ?? 0;
  if ((member.epoch ?? 0) >= (epoch ?? 0)) return false;
  if (member.mode === 'leader') return true;
  // A follower shows a new epoch only after a write. While its old leader may exist, it must have rejoined or outlasted it.
  const hasRejoined = Math.max(contact.sinceMs, brokenMs) >= round.epochRoseMs - ELECTION_MS;
  const isIdle = members.every(
    ({ id, mode, zxid }) =>
      mode !== 'leader' || round.contacts[id]?.wasClosed === true || zxid === (epoch ?? 0) * 2 ** 32,
  );
  return contact.askedMs < round.epochRoseMs + (hasRejoined || isIdle ? 0 : HUNG_MS);
}
