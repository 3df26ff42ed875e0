import type { StandingView } from '@vivarium/contract';
import { CANARY_PATH } from '@vivarium/observe';
import type { Author } from '../../base/author.ts';
import type { EnsembleWatch } from '../../source/ensemble/watch-ensemble.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { GuardedWrites } from './guarded-writes.ts';

/** Author recorded for the canary's test writes when it was enabled at startup rather than by a user. */
const STARTER: Author = { who: 'vivarium', from: '127.0.0.1', rights: ['edit'] };
const REASON = 'measures how long writes take: one write a second, more often during an election';

/**
 * Applies the usual write checks to the canary's test writes. One audit record covers all of its writes from the first
 * to the last, because a record for each would fill the log without adding information.
 */
export class CanaryPermit {
  readonly #writes: GuardedWrites;
  readonly #audit: AuditLog;
  readonly #connection: string;
  #author = STARTER;
  #record: number | null = null;

  constructor(writes: GuardedWrites, audit: AuditLog, connection: string) {
    this.#writes = writes;
    this.#audit = audit;
    this.#connection = connection;
  }

  /**
   * Returns a function that switches the canary on or off. The canary writes in the name of the author who switched it
   * on. Switching it on can reject with NO_RIGHT, LOCKED or PROTECTED.
   */
  switchOf({ switchCanary }: Pick<EnsembleWatch, 'switchCanary'>) {
    return async (enabled: boolean, author: Author): Promise<StandingView> => {
      if (enabled) {
        this.#check(author);
        this.#author = author;
      }
      const standing = await switchCanary(enabled);
      if (!enabled) await this.end();
      return standing;
    };
  }

  /** Whether a write may be sent now. */
  async ask(): Promise<boolean> {
    try {
      this.#check(this.#author);
      this.#record ??= await this.#begin();
      return true;
    } catch {
      await this.end();
      return false;
    }
  }

  /** Completes the audit record that covers the canary's writes. Call it when the canary stops writing. */
  async end(): Promise<void> {
    const record = this.#record;
    this.#record = null;
    if (record !== null) await this.#audit.end([[record, 'ok']]).catch(() => undefined);
  }

  /**
   * Checks that `author` may make a canary write. The write needs no separate review by the user, because all canary
   * writes are identical and `author` switched the canary on.
   */
  #check(author: Author): void {
    this.#writes.permit(CANARY_PATH, { ...author, guard: { ...author.guard, reviewed: true } });
  }

  #begin(): Promise<number> {
    const { who, from } = this.#author;
    const nothing = { expectsVersion: null, oldSha256: null, newSha256: null };
    const entry = { op: 'setData', path: CANARY_PATH, reason: REASON, ...nothing } as const;
    return this.#audit.begin([{ ...entry, who, from, connection: this.#connection }]);
  }
}
