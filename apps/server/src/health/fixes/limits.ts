import type { MemberName } from '../engine/subjects.ts';
import type { Change } from './goal.ts';
import { look } from './look.ts';
import { say } from './say.ts';
import { raiseHeap, raiseOpenFiles } from './steps.ts';

/** A new heap is a multiple of this, MiB. */
const HEAP_STEP = 256;
const OPEN_FILES_MIN = 65_536;

/** Gives a member a heap of at least `bytes`. */
export function largerHeap(member: MemberName, bytes: number): Change {
  const megabytes = HEAP_STEP * Math.ceil(bytes / 2 ** 20 / HEAP_STEP);
  const edits = [look(say((t) => t.growingHeap)), raiseHeap([member], megabytes)];
  return { kind: 'change', members: [member], edits };
}

/** At least doubles a member's limit of open files, which is `most` now. */
export function moreOpenFiles(member: MemberName, most: number): Change {
  const raising = raiseOpenFiles([member], Math.max(OPEN_FILES_MIN, 2 * most));
  return { kind: 'change', members: [member], edits: [look(say((t) => t.leakedFiles)), raising] };
}
