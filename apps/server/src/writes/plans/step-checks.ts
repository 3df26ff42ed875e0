import { fitsRequest, isSurelySmall } from '@vivarium/client';
import {
  type AclView,
  isMaskedAcl,
  type PlanWarning,
  type QuotaView,
  storedAcl,
  type UndoWarning,
} from '@vivarium/contract';
import { isWithin, Perms } from '@vivarium/jute';
import { fixAcl } from '@vivarium/observe';
import { tooLarge } from '../../base/faults.ts';
import { hasAuth } from '../acl/acl-rules.ts';
import { inheritableAcl } from '../acl/inherited-acl.ts';
import { aclMayGrant, provenIdentities, type SessionIdentities } from '../acl/lock-out.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { transactionBytes } from '../znodes/write-limits.ts';
import { QuotaForecast } from './quota-forecast.ts';

/** Schemes that every server has, and those whose ids follow known rules. */
const BUILT_IN = new Set(['world', 'auth', 'ip', 'digest']);
const KNOWN = new Set([...BUILT_IN, 'sasl', 'x509']);

/** The permissions and the space that a step needs. */
export interface Needs {
  readonly path: string;
  /** The permissions, and the ACL that must grant them; null if that ACL is unknown or gets the temporary entry. */
  readonly perms: number;
  readonly of: readonly AclView[] | null;
  /** The ACL that the step sets. */
  readonly acl?: readonly AclView[] | undefined;
  /** Growth of the tree. */
  readonly nodes?: number;
  readonly bytes?: number;
  /** Whether all steps of the plan share one transaction. */
  readonly isAtomic?: boolean;
  /** Requirements of the reverse step, which takes back the growth. */
  readonly undo?: UndoNeeds | undefined;
}

export interface UndoNeeds {
  /** Permissions, each with the ACL that must grant them after the job; null if that is unknown. */
  readonly grants: readonly (readonly [perms: number, of: readonly AclView[] | null])[];
  /** Size of its request, if it sends a value. */
  readonly requestBytes?: number;
  /** Whether it raises a sequence counter, for which it creates one more znode. */
  readonly raisesCounter?: boolean;
}

export type JobCheckContext = Pick<JobContext, 'client' | 'writes' | 'identity' | 'quotas'>;

/** Runs a read. A job repeats it until the ensemble answers. */
export type Retrier = Pick<Job, 'withRetry'>;

/**
 * Predicts which steps the servers will refuse. A refusal that depends on their settings, such as `skipACL` and
 * `enforceQuota`, is only a warning, because clients cannot read those.
 */
export class StepChecks {
  /** Whether the connection can send a request of this size. */
  readonly fits: (requestBytes: number) => Promise<boolean>;
  readonly #writes: GuardedWrites;
  readonly #us: SessionIdentities;
  readonly #quotas: QuotaForecast;
  readonly #roots: readonly string[];
  /** Schemes that the servers are known to accept. */
  readonly #schemes: Set<string>;
  /** The largest request so far that fits without asking a server. */
  #smallBytes = 0;

  private constructor(
    job: Retrier,
    { writes, client }: JobCheckContext,
    us: SessionIdentities,
    quotas: QuotaView[],
    roots: readonly string[],
  ) {
    this.#writes = writes;
    this.#us = us;
    this.#quotas = new QuotaForecast(quotas);
    this.fits = async (bytes) => {
      if (bytes <= this.#smallBytes) return true;
      return job.withRetry(() => {
        if (isSurelySmall(client(), bytes)) this.#smallBytes = Math.max(this.#smallBytes, bytes);
        return fitsRequest(client(), bytes);
      });
    };
    this.#roots = roots;
    this.#schemes = new Set([...BUILT_IN, ...(us.identities ?? []).map(({ scheme }) => scheme)]);
  }

  /** @param roots the subtrees that the plan writes to */
  static async open(
    job: Retrier,
    context: JobCheckContext,
    ...roots: [string, ...string[]]
  ): Promise<StepChecks> {
    const [us, ...quotas] = await job.withRetry(() =>
      Promise.all([context.identity.identities(), ...roots.map((root) => context.quotas.around(root))]),
    );
    return new StepChecks(job, context, us, quotas.flat(), roots);
  }

  /** @throws TOO_LARGE unless these requests fit one transaction. It says whether saving fewer of them would help. */
  async requireTransaction(requests: readonly number[], chroot: string): Promise<void> {
    if (await this.fits(transactionBytes(requests, chroot))) return;
    const eachFits = await this.fits(transactionBytes([Math.max(...requests)], chroot));
    throw tooLarge(eachFits ? 'TRANSACTION' : 'DATA_BYTES');
  }

  /** Notes the ACL of an existing znode, which proves that the servers accept its schemes. */
  see(acl: readonly AclView[] | null): void {
    for (const { scheme } of acl ?? []) this.#schemes.add(scheme);
  }

  /** The identities of the session that will write. */
  get us(): SessionIdentities {
    return this.#us;
  }

  isSystem(path: string): boolean {
    return this.#writes.isKeeperSystem(path);
  }

  /** Whether an ACL is known to let the dashboard read. */
  isReadable(acl: readonly AclView[]): boolean {
    return aclMayGrant(acl, Perms.read, provenIdentities(this.#us));
  }

  /** Returns the ACL that a new znode gets from its parent; null if the user must choose one. */
  inheritable(parent: readonly AclView[] | null): readonly AclView[] | null {
    return inheritableAcl(parent, this.#us);
  }

  /** Whether an ACL is known to refuse the dashboard one of these permissions. */
  denies(perms: number, acl: readonly AclView[] | null): boolean {
    return acl !== null && !aclMayGrant(acl, perms, this.#us);
  }

  get hasQuotas(): boolean {
    return !this.#quotas.isEmpty;
  }

  /** Returns why an ACL cannot be set; null if it can. */
  refusalOf(acl: readonly AclView[]): 'INVALIDACL' | null {
    const knownEntries = acl.filter(({ scheme }) => KNOWN.has(scheme) && scheme !== 'auth');
    const isAnonymous = this.#us.identities?.every(({ scheme }) => scheme === 'ip') === true;
    // An ACL whose hashes are hidden would lock out the users that it names.
    const isInvalid =
      acl.length === 0 ||
      isMaskedAcl(acl) ||
      (isAnonymous && hasAuth(acl)) ||
      (knownEntries.length > 0 && fixAcl(knownEntries, [], KNOWN) === null);
    return isInvalid ? 'INVALIDACL' : null;
  }

  /** Whether ClickHouse Keeper would silently drop entries of an ACL. */
  dropsEntries(acl: readonly AclView[]): boolean {
    return storedAcl(acl, this.#writes.keeperRelease).dropped.length > 0;
  }

  /** Returns the warnings of a step. Call it once for each step, in order, because it adds up their growth. */
  async warningsOf(needs: Needs): Promise<PlanWarning[]> {
    const { path, perms, of, acl, nodes = 0, bytes = 0 } = needs;
    const warnings: PlanWarning[] = [];
    if (this.denies(perms, of)) warnings.push('denied');
    else if (perms & Perms.admin && (of === null || isMaskedAcl(of))) warnings.push('noUndo');
    const prefix = this.#writes.safeMode.protecting(path);
    // A request confirms only the protected path that contains its root.
    if (prefix !== null && !this.#roots.some((root) => isWithin(root, prefix)))
      warnings.push('belowProtected');
    if (acl?.some(({ scheme }) => !this.#schemes.has(scheme))) warnings.push('schemeUnverified');
    const isSkipped = warnings.includes('denied') || warnings.includes('belowProtected');
    const undoWarning = isSkipped ? null : await this.undoWarningOf(needs);
    // A write that is not made frees no space.
    const excess =
      isSkipped && nodes + bytes < 0 ? null : this.#quotas.add(path, { nodes, bytes }, needs.isAtomic);
    if (excess !== null) warnings.push(excess);
    if (undoWarning !== null) warnings.push(undoWarning);
    return warnings;
  }

  /** Returns why the servers would refuse the reverse of the next step; null if they would not. */
  async undoWarningOf({
    path,
    nodes = 0,
    bytes = 0,
    undo,
  }: Omit<Needs, 'perms' | 'of'>): Promise<UndoWarning | null> {
    if (undo === undefined) return null;
    const { grants, requestBytes, raisesCounter = false } = undo;
    if (grants.some(([perms, of]) => this.denies(perms, of))) return 'undoDenied';
    if (requestBytes !== undefined && !(await this.fits(requestBytes))) return 'undoOversized';
    return this.#quotas.refusesUndo(path, { nodes, bytes }, raisesCounter) ? 'undoOverQuota' : null;
  }
}

/** Returns the field `warnings` of a step, which is left out if there are none. */
export function warningsField(warnings: readonly PlanWarning[]): { warnings?: readonly PlanWarning[] } {
  return warnings.length === 0 ? {} : { warnings };
}
