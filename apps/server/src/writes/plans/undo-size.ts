import { type AclView, UNDO_BYTES_MAX } from '@vivarium/contract';
import type { WriteStep } from './step.ts';

/** Size of an undo step without its path, data and ACLs, bytes, by the step that it undoes. */
const FIXED_BYTES = { create: 190, change: 190, delete: 110 } as const;
const NO_ACL: readonly AclView[] = [];

/** What a step overwrites or deletes, where the step itself does not say so. */
export interface ReplacedContent {
  readonly bytes?: number | undefined;
  readonly acl?: readonly AclView[] | null;
}

/** Estimates the size of the undo record of a plan. */
export class UndoSize {
  readonly #bytes = { create: 0, change: 0, delete: 0 };
  /** Most steps share their ACL with the one before. */
  #last: { readonly acl: object; readonly bytes: number } | undefined;

  add(step: WriteStep, replaced: ReplacedContent = {}): void {
    const change = step.op === 'change' ? step : null;
    const writes = change?.data && change.acl ? 2 : 1;
    const dataBytes = replaced.bytes ?? change?.data?.before?.bytes ?? 0;
    this.#bytes[step.op] +=
      writes * (FIXED_BYTES[step.op] + Buffer.byteLength(step.path)) +
      Math.ceil(dataBytes / 3) * 4 +
      this.#sizeOf(replaced.acl ?? change?.acl ?? NO_ACL);
  }

  #sizeOf(acl: object): number {
    if (this.#last?.acl !== acl) this.#last = { acl, bytes: Buffer.byteLength(JSON.stringify(acl)) };
    return this.#last.bytes;
  }

  /** The count with which the plan says that its record is too large; null if it fits. */
  get excess(): 'undoTooLarge' | 'changesTooLarge' | null {
    const withoutChanges = this.#bytes.create + this.#bytes.delete;
    if (withoutChanges > UNDO_BYTES_MAX) return 'undoTooLarge';
    return withoutChanges + this.#bytes.change > UNDO_BYTES_MAX ? 'changesTooLarge' : null;
  }
}
