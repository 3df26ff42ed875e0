import { ZooKeeperError } from '@vivarium/client';
import { asFaultError, isTransient } from '../../base/faults.ts';
import type { AuditedResult } from '../guard/guarded-writes.ts';
import { mayHaveBeenApplied } from '../guard/lost-reply.ts';
import { RolledBack } from './joined-writes.ts';

/** Result of a write: its value, or the code of the error. */
export type JobWritten<T> = { readonly value: T } | { readonly code: string };

/** Tracks what is known about the writes of one batch, over all attempts to send them. Lists keep the batch's order. */
export class WriteTracker<Write, T> {
  readonly #all: readonly Write[];
  readonly #results = new Map<Write, JobWritten<T>>();
  readonly #inDoubt = new Set<Write>();

  constructor(all: readonly Write[]) {
    this.#all = all;
  }

  /** The writes that must be sent, or sent again. */
  get pending(): readonly Write[] {
    if (this.#results.size === 0) return this.#all;
    if (this.#results.size === this.#all.length) return [];
    return this.#all.filter((write) => !this.#results.has(write));
  }

  /** Whether a reply to the write was lost, and its result has not been seen since. A refused retry settles nothing. */
  isInDoubt(write: Write): boolean {
    return this.#inDoubt.has(write);
  }

  resultOf(write: Write): JobWritten<T> {
    return this.#results.get(write) ?? { code: 'INTERNAL' };
  }

  settle(write: Write, result: JobWritten<T>): void {
    this.#results.set(write, result);
    if ('value' in result) this.#inDoubt.delete(write);
  }

  /** Records the replies to the pending writes. Returns the error of a lost connection or quorum, or else null. */
  record(replies: readonly AuditedResult<T>[]): unknown {
    let outage: unknown = null;
    for (const [index, write] of this.pending.entries()) {
      const reply = replies[index] as AuditedResult<T>;
      if (reply.ok) {
        this.settle(write, reply);
        continue;
      }
      const { error } = reply;
      if (mayHaveBeenApplied(error)) this.#inDoubt.add(write);
      if (isTransient(error)) outage = error;
      // After an outage, a write may have been refused only because it depends on an earlier one that was lost.
      else if (outage === null && !(error instanceof RolledBack)) this.settle(write, { code: codeOf(error) });
    }
    return outage;
  }
}

function codeOf(error: unknown): string {
  return error instanceof ZooKeeperError ? error.codeName : asFaultError(error).fault.code;
}
