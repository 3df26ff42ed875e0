import { isMute, stateName } from '../model/condition.ts';
import type { EnsembleView, MemberView } from '../model/ensemble-view.ts';
import { clamp, type TimedEvent } from '../model/event-times.ts';
import type { Contact } from '../model/round.ts';
import type { ChangeTime, PhasedState, StateChange } from '../model/state-change.ts';
import { BLIP_MS, READ_MS } from '../model/waiting-times.ts';

/** Estimates when a member entered its state, from the event that showed it. */
export function timeOf(
  { id, condition, thread }: MemberView,
  last: StateChange | undefined,
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent,
): ChangeTime {
  const { wallMs, atMs, resolutionMs = 0 } = event;
  const { askedMs, sinceMs } = event.times;
  const at = (ms: number, blurMs: number): ChangeTime => ({
    sinceMs: ms,
    sinceAtMs: atMs - (wallMs - ms),
    resolutionMs: blurMs,
  });
  if (event.type === 'suspended') return at(wallMs - event.forMs, 0);
  const { broken, still } = after.round?.contacts[id] ?? {};
  // A follower has been behind since the first reading of the zxid at which it stands.
  if (stateName(condition) === 'behind' && last?.state === 'serving' && still !== undefined)
    return at(still.sinceMs, READ_MS);
  // Silence dates from the last answer.
  if (condition.reason === 'late' && broken !== undefined)
    return at(broken.sinceMs, broken.sinceMs - broken.afterMs);
  const wasRefusing = before.members.some((each) => each.id === id && each.failure?.kind === 'refused');
  const wasUnseen = thread === null && (last?.state === 'unknown' || (isMute(last?.state) && !wasRefusing));
  // A paused member answers the waiting request when it resumes. A standalone server's pause has no witness.
  const mayHavePaused =
    wallMs - askedMs >= BLIP_MS ||
    (last !== undefined && stateName(last) === 'silent') ||
    (isMute(last?.state) && condition.state === 'standalone');
  if (wasUnseen && mayHavePaused && !isMute(condition.state)) return at(wallMs, wallMs - askedMs);
  // No poll fell into the election, so the previous one can be seconds older than the end of the former leader.
  if (last?.state === 'serving' && condition.state === 'serving' && id === event.member)
    return at(wallMs, wallMs - event.times.earliestMs);
  // A member that was out of sight is known again only from this request on.
  return wasUnseen || id !== event.member ? at(askedMs, wallMs - askedMs) : at(sinceMs, resolutionMs);
}

interface EarlierFacts {
  /** The member's previous change, and its previous answer. */
  readonly last: StateChange | undefined;
  readonly contact: Contact | undefined;
  /** The changes of each other member. */
  readonly others: readonly (readonly StateChange[])[];
}

/**
 * Moves an estimate to the nearest time that contradicts nothing: not before the member's previous change or answer, and
 * not so that two members lead at once, unless the former leader has answered as such since.
 */
export function withinFacts(
  time: ChangeTime,
  next: PhasedState,
  { last, contact, others }: EarlierFacts,
): ChangeTime {
  if (last === undefined) return time;
  const reigns = others.flatMap(lastReignOf);
  const answeredMs = contact === undefined || contact.said === 'nothing' ? 0 : contact.askedMs;
  const predecessorsMs = next.mode === 'leader' ? reigns.flatMap(({ untilMs }) => untilMs ?? []) : [];
  const successorsMs = last.mode === 'leader' ? reigns.map(({ sinceMs }) => sinceMs) : [];
  const earliestMs = Math.max(last.sinceMs, stateName(next) === 'behind' ? 0 : answeredMs, ...predecessorsMs);
  const latestMs = Math.min(...successorsMs.filter((ms) => ms > earliestMs));
  const sinceMs = clamp(time.sinceMs, earliestMs, latestMs);
  const shiftMs = sinceMs - time.sinceMs;
  return {
    sinceMs,
    sinceAtMs: time.sinceAtMs + shiftMs,
    resolutionMs: time.resolutionMs + Math.abs(shiftMs),
  };
}

function lastReignOf(changes: readonly StateChange[]): { sinceMs: number; untilMs: number | undefined }[] {
  const at = changes.findLastIndex((each) => each.mode === 'leader' && each.reason !== 'earlierEpoch');
  const reign = changes[at];
  return reign === undefined ? [] : [{ sinceMs: reign.sinceMs, untilMs: changes[at + 1]?.sinceMs }];
}
