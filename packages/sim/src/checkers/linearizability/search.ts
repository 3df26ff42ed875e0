import { type RegisterOperation, type RegisterState, step } from './register.ts';

export type Verdict = 'linearizable' | 'violation' | 'timeout';

/** Start or end of an operation, in a linked list. Both are unlinked when the search linearizes the operation. */
interface Mark {
  readonly operation: RegisterOperation;
  readonly index: number;
  /**
   * For the start of an operation, the entry for its end. Null if this entry is an end, or if the operation never
   * returned.
   */
  end: Mark | null;
  readonly isStart: boolean;
  previous: Mark | null;
  next: Mark | null;
}

/**
 * Searches for an order of the operations in which a single register returns all the recorded results. Each operation
 * must take effect between its invocation and its return. The search does not use zxids, sessions or logs.
 *
 * An operation with an unknown result may take effect at any time after its invocation, or never. It is tried only
 * where no answered operation fits. This is Wing and Gong's algorithm, with Lowe's cache of tried states.
 */
export function search(history: readonly RegisterOperation[], stepsMax: number): Verdict {
  const head = listOf(history, true);
  const unknown = listOf(history, false);
  const placed = new Uint32Array((history.length >>> 5) + 1);
  const tried = new Set<string>();
  const stack: { readonly mark: Mark; readonly state: RegisterState }[] = [];
  let state: RegisterState = null;
  let left = history.filter(isAnswered).length;
  let mark = head.next;
  for (let steps = 0; left > 0; steps++) {
    if (steps > stepsMax) return 'timeout';
    if (mark?.isStart === true && (mark.end !== null || mayHaveBegun(mark, head))) {
      const after = step(state, mark.operation);
      if (after !== undefined && isNew(tried, placed, mark.index, after)) {
        stack.push({ mark, state });
        state = after;
        toggle(placed, mark.index);
        if (mark.end !== null) left--;
        takeOut(mark);
        mark = head.next;
      } else {
        mark = mark.next;
      }
      continue;
    }
    if (mark !== null && !mark.isStart) {
      // None of the remaining answered operations can be linearized next, so try the operations with an unknown result.
      mark = unknown.next;
      if (mark !== null) continue;
    }
    const back = stack.pop();
    if (back === undefined) return 'violation';
    state = back.state;
    toggle(placed, back.mark.index);
    if (back.mark.end !== null) left++;
    putBack(back.mark);
    mark = back.mark.next;
  }
  return 'linearizable';
}

function isAnswered(operation: RegisterOperation): boolean {
  return Number.isFinite(operation.returnedUs);
}

/**
 * For an operation with an unknown result (`mark`): true if it was invoked before any of the remaining operations in
 * the list `head` returned.
 */
function mayHaveBegun(mark: Mark, head: Mark): boolean {
  for (let each = head.next; each !== null; each = each.next) {
    if (!each.isStart) return mark.operation.invokedUs <= each.operation.returnedUs;
  }
  return false;
}

/**
 * Builds a linked list sorted by time. If `answered` is true, the list contains the start and the end of each answered
 * operation. Otherwise it contains the start of each unanswered operation.
 */
function listOf(history: readonly RegisterOperation[], answered: boolean): Mark {
  const marks: { atUs: number; mark: Mark }[] = [];
  for (const [index, operation] of history.entries()) {
    if (isAnswered(operation) !== answered) continue;
    const start: Mark = { operation, index, end: null, isStart: true, previous: null, next: null };
    marks.push({ atUs: operation.invokedUs, mark: start });
    if (!answered) continue;
    start.end = { operation, index, end: null, isStart: false, previous: null, next: null };
    marks.push({ atUs: operation.returnedUs, mark: start.end });
  }
  // If a start and an end have the same time, sort the start first, so that the two operations overlap.
  marks.sort((a, b) => a.atUs - b.atUs || Number(b.mark.isStart) - Number(a.mark.isStart));
  const head = { next: null, previous: null } as unknown as Mark;
  let last = head;
  for (const { mark } of marks) {
    last.next = mark;
    mark.previous = last;
    last = mark;
  }
  return head;
}

function isNew(tried: Set<string>, placed: Uint32Array, index: number, state: RegisterState): boolean {
  toggle(placed, index);
  const key = `${placed.join()} ${state === null ? '' : `${state.version}:${state.value}`}`;
  toggle(placed, index);
  if (tried.has(key)) return false;
  tried.add(key);
  return true;
}

function toggle(placed: Uint32Array, index: number): void {
  placed[index >>> 5] = (placed[index >>> 5] as number) ^ (1 << (index & 31));
}

function unlink(mark: Mark): void {
  (mark.previous as Mark).next = mark.next;
  if (mark.next !== null) mark.next.previous = mark.previous;
}

function relink(mark: Mark): void {
  (mark.previous as Mark).next = mark;
  if (mark.next !== null) mark.next.previous = mark;
}

function takeOut(mark: Mark): void {
  unlink(mark);
  if (mark.end !== null) unlink(mark.end);
}

function putBack(mark: Mark): void {
  if (mark.end !== null) relink(mark.end);
  relink(mark);
}
