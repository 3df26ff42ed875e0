import type { FailoverMark, FailoverView } from '@vivarium/contract';
import type { ReasonCode } from '@vivarium/timeline';

const KEY_KINDS: readonly FailoverMark['kind'][] = [
  'looking',
  'elected',
  'epochAccepted',
  'syncing',
  'synced',
  'established',
  'serving',
  'thread',
  'link',
  'gapOpened',
  'gapClosed',
  'sessionExpired',
];

const FAILED_POLLS: readonly ReasonCode[] = ['notServing', 'nothingListens'];

/** Returns the important events, oldest first. A received vote counts only if it changed the receiver's own vote. */
export function keyMarks(view: FailoverView): FailoverMark[] {
  return inOrder(view.marks).filter(
    (mark) =>
      KEY_KINDS.includes(mark.kind) || (mark.kind === 'voteReceived' && mark.won) || isPolledEnd(mark),
  );
}

/** Polls see no votes, so the end of a member's role is their only sign that it has joined the election. */
export function isPolledEnd(mark: FailoverMark): boolean {
  return mark.kind === 'roleEnded' && FAILED_POLLS.includes(mark.reason.code);
}

export function inOrder(marks: readonly FailoverMark[]): FailoverMark[] {
  return [...marks].sort((a, b) => a.tMs - b.tMs || a.n - b.n);
}

/** Returns the event after (`by` = 1) or before (-1) event `n`. If `n` is not in `marks`, returns the first event. */
export function stepFrom(
  marks: readonly FailoverMark[],
  n: number | null,
  by: 1 | -1,
): FailoverMark | undefined {
  if (n === null) return by === 1 ? marks[0] : marks.at(-1);
  const index = marks.findIndex((mark) => mark.n === n);
  if (index < 0) return marks[0];
  return marks[Math.max(0, Math.min(marks.length - 1, index + by))];
}
