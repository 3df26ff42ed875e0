import { ZooKeeperError } from '@vivarium/client';
import { KEEPER_SYSTEM_PATH, type Right } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import { apiError, FaultError, noRight } from '../../base/faults.ts';
import type { EnsembleAuthorizer } from '../../base/principal.ts';
import type { AuditLog, AuditOutcome, WriteIntent } from '../../storage/audit/audit-log.ts';
import { diskFault } from '../../storage/files/disk-fault.ts';
import type { TreeCheck } from '../../storage/state/tree-check.ts';
import { type ChangeFacts, missingConfirmations, requireConfirmed } from './confirmations.ts';
import { mayHaveBeenApplied } from './lost-reply.ts';
import type { SafeModeGuard } from './safe-mode.ts';

/** Right that a write needs: `edit` for znodes, `maintain` for quotas, `operate` for the ensemble itself. */
export type WriteRight = Extract<Right, 'edit' | 'operate' | 'maintain'>;

/**
 * A write that has not been sent. `write` must send its request before its first await, so that a batch keeps
 * its order.
 */
export interface PlannedWrite<T> {
  readonly intent: WriteIntent;
  /** Right that the author needs for this write. Default: `edit`. */
  readonly right?: WriteRight;
  /** Called with the audit record's sequence number before the write is sent. If it fails, the write does. */
  readonly before?: (seq: number) => Promise<void>;
  readonly write: () => Promise<T>;
  /** For a sequential create, whose `intent.path` ends in `UNKNOWN_COUNTER`: returns the path that it made. */
  readonly madePath?: (value: T) => string | undefined;
}

/** Facts about ClickHouse Keepers that the writes need. */
export interface KeeperFacts {
  /** Returns Keeper's release; null if the servers are ZooKeepers. */
  readonly release: () => string | null;
  readonly hasChroot: boolean;
}

/** Result of a write, and the sequence number of its audit record. */
export type AuditedResult<T> = { readonly seq: number } & (
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: unknown }
);

/**
 * Sends all writes to the ensemble, whether they come from the page, a job or the shell. For each write it checks the
 * author's right and the connection's write protection (`SafeModeGuard`). It then stores an audit record on disk, sends the
 * write, and records the result.
 *
 * No other code in this server may call a client's `create`, `setData`, `delete`, `setACL` or `multi`. The two
 * exceptions are the demo and the canary, a session that writes regularly to measure outages. The canary calls `permit`
 * before each write.
 */
export class GuardedWrites {
  readonly safeMode: SafeModeGuard;
  readonly #audit: AuditLog;
  readonly #connection: () => string;
  readonly #may: EnsembleAuthorizer;
  readonly #keeper: KeeperFacts | undefined;

  constructor(
    safeMode: SafeModeGuard,
    audit: AuditLog,
    connection: () => string,
    may: EnsembleAuthorizer,
    keeper?: KeeperFacts,
  ) {
    this.safeMode = safeMode;
    this.#audit = audit;
    this.#connection = connection;
    this.#may = may;
    this.#keeper = keeper;
  }

  /** Release of ClickHouse Keeper; null if the servers are ZooKeepers. */
  get keeperRelease(): string | null {
    return this.#keeper?.release() ?? null;
  }

  /** Whether a path is in ClickHouse Keeper's system tree. */
  isKeeperSystem(path: string): boolean {
    return (
      this.#keeper?.hasChroot === false && isWithin(path, KEEPER_SYSTEM_PATH) && this.keeperRelease !== null
    );
  }

  /**
   * Checks whether the author may write at and below a path.
   * @throws NO_RIGHT, KEEPER_SYSTEM_TREE, and the errors of `SafeModeGuard.permit`
   */
  permit(path: string, author: Author, right: WriteRight = 'edit'): void {
    this.#permitRight(path, author, right);
    this.permitPath(path, author);
  }

  /**
   * Returns `permit` for the writes of one batch, which checks the safe mode once for each protected path. Do not keep it
   * across an await, because the mode may change.
   */
  permitterOf(author: Author): (path: string, right?: WriteRight) => void {
    const permitted = new Set<string | null>();
    return (path, right = 'edit') => {
      this.#permitRight(path, author, right);
      const prefix = this.safeMode.protecting(path);
      if (permitted.has(prefix) && !this.isKeeperSystem(path)) return;
      this.permitPath(path, author);
      permitted.add(prefix);
    };
  }

  /**
   * Requires the confirmations of a change at `path`. Nobody is asked to confirm a write that `permit` would refuse.
   * @throws the errors of `permit` and `requireConfirmed`
   */
  confirm(path: string, change: ChangeFacts, author: Author): void {
    if (missingConfirmations(change, author.guard).length === 0) return;
    this.#permitRight(path, author, 'edit');
    this.permitPath(path, author, change);
  }

  #permitRight(path: string, author: Author, right: WriteRight): void {
    if (!this.#may(author, right, path) && !this.isViewerRehearsal(author)) throw noRight(right);
  }

  /** Whether a user who may write nowhere only asks which confirmations an editor would need. */
  isViewerRehearsal(author: Author): boolean {
    return author.isRehearsing === true && !this.#may(author, 'edit');
  }

  mayEdit(path: string, author: Author): boolean {
    return this.#may(author, 'edit', path);
  }

  /** Like `permit`, but does not check the author's right. */
  permitPath(path: string, author: Author, change?: ChangeFacts): void {
    if (this.isKeeperSystem(path)) throw apiError('KEEPER_SYSTEM_TREE');
    const { safeMode } = this;
    if (!author.isRehearsing) safeMode.accept(author);
    const facts = author.isRehearsing ? { protectedPath: safeMode.protecting(path) } : safeMode.factsAt(path);
    requireConfirmed({ ...facts, ...change }, author.guard);
  }

  /**
   * Sends one write.
   *
   * @throws NO_RIGHT, LOCKED, REVIEW_NEEDED, PROTECTED, AUDIT_FAILED before it is sent, and the errors of the write
   * itself
   */
  async run<T>(planned: PlannedWrite<T>, author: Author): Promise<{ value: T; seq: number }> {
    const [written] = await this.batch([planned], author);
    if (written === undefined) throw apiError('INTERNAL');
    if (!written.ok) throw written.error;
    return written;
  }

  /**
   * Sends writes in order, without waiting for each reply. Their audit records share one fsync. No write is sent if one
   * of them is not allowed or the audit records cannot be stored.
   */
  async batch<T>(planned: readonly PlannedWrite<T>[], author: Author): Promise<AuditedResult<T>[]> {
    const { check } = this.safeMode;
    await check?.ready();
    const permit = this.permitterOf(author);
    for (const { intent, right } of planned) permit(intent.path, right);
    const { who, from, guard = {}, job, undoes } = author;
    const { reason, ticket } = guard;
    const origin = { who, from, connection: this.#connection(), reason, ticket, job, undoes };
    const first = await this.#audit.begin(
      planned.map(({ intent }) => intent),
      origin,
    );
    const sends = planned.some(({ before }) => before !== undefined)
      ? await Promise.all(planned.map((each, index) => prepare(each, first + index)))
      : planned.map(({ write }) => write);
    const written = await Promise.all(sends.map((send, index) => settle(send, first + index, check)));
    const outcomes = written.map(
      (each, index): AuditOutcome => [
        each.seq,
        outcomeOf(each),
        each.ok ? planned[index]?.madePath?.(each.value) : undefined,
      ],
    );
    await this.#audit.end(outcomes);
    return written;
  }
}

/** Runs `before`. Returns the function that sends the write, or one that rejects with the error of `before`. */
async function prepare<T>({ before, write }: PlannedWrite<T>, seq: number): Promise<() => Promise<T>> {
  try {
    if (before !== undefined) await before(seq);
    return write;
  } catch (error) {
    // A check that has lost its reply leaves no doubt, because the write is not sent.
    const refusal = error instanceof ZooKeeperError ? new ZooKeeperError(error.code, error.path) : error;
    return () => Promise.reject(diskFault(error) ?? refusal);
  }
}

async function settle<T>(
  write: () => Promise<T>,
  seq: number,
  check: TreeCheck | null,
): Promise<AuditedResult<T>> {
  try {
    // Check again that this is still the expected ensemble's tree. The client may have opened a new session, possibly
    // with another ensemble, while the audit record was written.
    check?.permit();
    return { ok: true, value: await write(), seq };
  } catch (error) {
    return { ok: false, error, seq };
  }
}

function outcomeOf(written: AuditedResult<unknown>): string {
  if (written.ok) return 'ok';
  const { error } = written;
  if (mayHaveBeenApplied(error)) return 'UNKNOWN_OUTCOME';
  if (error instanceof ZooKeeperError) return error.codeName;
  return error instanceof FaultError ? error.fault.code : 'refused';
}
