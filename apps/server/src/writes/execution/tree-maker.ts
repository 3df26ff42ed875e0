import { inParallel } from '@vivarium/base';
import { fitsRequest, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { AclView, WritingJob } from '@vivarium/contract';
import { ErrorCode, Perms, type Stat } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import { clientTree } from '../../tree/client-tree.ts';
import { bulkReader, namesOf, orNull, type Refusal, type TreeReader } from '../../tree/tree-reader.ts';
import { hasAuth } from '../acl/acl-rules.ts';
import type { SessionIdentities } from '../acl/lock-out.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { LookUp } from '../jobs/sequence-counters.ts';
import {
  type CurrentNode,
  type CurrentNodeResult,
  cheapStat,
  lookUpIn,
  readBeforeDelete,
  readCurrent,
} from '../plans/current-node.ts';
import type { ChangeStep, CounterStep, CreateStep, ParentFacts, WriteStep } from '../plans/step.ts';
import type { UndoLedger } from '../undo/undo-ledger.ts';
import { type JobWrite, WRITES_AT_ONCE, writeAll } from './job-writes.ts';
import { largestMulti } from './joined-writes.ts';
import { OtherWrites } from './other-writes.ts';
import { raiseCounters } from './raise-counters.ts';
import { STEPS_MAX } from './step-batch.ts';
import { type AclTarget, aclWrite, createWrite } from './step-writes.ts';
import type { JobWritten } from './write-tracker.ts';

const IN_FLIGHT = 32;

/** A node that still has the temporary ACL entry that lets the job create its children; see `UnfinishedMark`. */
interface UnfinishedNode extends AclTarget {
  /** The ACL that the node must have when the job is done. */
  readonly acl: readonly AclView[];
}

/**
 * Reads and writes znodes for a job. If a node's ACL might forbid creating its children, the node gets a temporary ACL
 * entry that allows it (`UnfinishedMark`). `finish` removes that entry once the children exist, after it has restored
 * the sequence counters of the parents.
 */
export class TreeMaker {
  /** Whether the connection's limit of reads has delayed one of this job's. */
  isRateLimited = false;
  /** Znodes whose sequence counter or final ACL the servers have refused. */
  readonly refused = new Set<string>();
  readonly #tree: TreeReader;
  readonly #job: Job<WritingJob>;
  readonly #context: JobContext;
  readonly #ledger: UndoLedger;
  readonly #others = new OtherWrites();
  readonly #unfinished = new Map<string, UnfinishedNode>();
  /**
   * Extra session that may access nodes with the temporary ACL entry (`UnfinishedMark`). It also has the dashboard's
   * usual credentials. Null until a node needs that entry.
   */
  #session: ZooKeeper | null = null;
  #identified: Promise<boolean> | null = null;
  #us: SessionIdentities | null = null;

  constructor(job: Job<WritingJob>, context: JobContext, ledger: UndoLedger) {
    this.#job = job;
    this.#context = context;
    this.#ledger = ledger;
    // A rest would separate the checks from their writes. Waiting for each batch already limits the load.
    this.#tree = bulkReader(clientTree(this.client), {
      signal: job.signal,
      isUrgent: true,
      onHoldBack: (reason) => {
        this.isRateLimited ||= reason === 'limit';
      },
    });
  }

  /** Returns the client for the job's reads and writes. @throws CONNECTIONLOSS if the client is not connected */
  readonly client = (): ZooKeeper => {
    if (this.#session === null) return this.#context.client();
    if (['expired', 'closed'].includes(this.#session.state.name)) {
      this.#session = this.#session.sibling();
      // The job waits and calls this again for as long as there is no connection.
      this.#session.connect().catch(nullIf(ZooKeeperError));
    }
    if (this.#session.state.name !== 'connected') throw new ZooKeeperError(ErrorCode.connectionLoss);
    return this.#session;
  };

  /**
   * Opens an extra session that may access nodes with the job's temporary ACL entry (`UnfinishedMark`), including nodes
   * from earlier runs of the job. From then on, `client` returns that session. Resolves to false if the servers do not
   * accept digest logins.
   */
  identify(): Promise<boolean> {
    this.#identified ??= this.#job
      .withRetry(() => this.#open())
      .then((session) => {
        this.#session = session;
        return session !== null;
      });
    return this.#identified;
  }

  /** The dashboard's identities; none until `learnIdentities` has needed them. */
  get us(): SessionIdentities {
    return this.#us ?? { identities: [], digestIds: [] };
  }

  /** Reads what the scheme `auth` stands for, if a step has it. */
  async learnIdentities(steps: readonly WriteStep[]): Promise<void> {
    if (steps.some((step) => hasAuth(comparedEntries(step))))
      this.#us ??= await this.#job.withRetry(() => this.#context.identity.identities());
  }

  /** Tests whether the server accepts multis. The test opens a session, which would later count as another write. */
  async testMultiSize(): Promise<void> {
    const bytes = largestMulti(STEPS_MAX, this.#context.chroot);
    await this.#job.withRetry(() => fitsRequest(this.client(), bytes));
  }

  /** Waits until reads see every acknowledged write, and returns the mark of `OtherWrites`. */
  sync(): Promise<number> {
    return this.#job.withRetry(async () => {
      const client = this.client();
      await client.sync('/');
      return this.#others.markOf(client);
    });
  }

  /** Reads as much of a step's znode as is needed to judge the step and to undo it. */
  read(step: WriteStep): Promise<CurrentNodeResult> {
    if (step.op === 'delete')
      return this.#job.withRetry(() =>
        readBeforeDelete({ tree: this.#tree, kindOf: this.#context.kindOf }, step),
      );
    return this.#readTarget(step);
  }

  async #readTarget(step: CreateStep | ChangeStep): Promise<CurrentNodeResult> {
    const { path, op } = step;
    if (op === 'create' && (await this.stat(path)) === 'NONODE') return null;
    const withData = op !== 'change' || step.data !== undefined;
    const wasIdentified = this.#session !== null;
    const current = await this.#read(path, withData);
    // An earlier run may have left the znode in a state in which only the temporary entry gives access.
    const mayBeOurs = current === 'NOAUTH' || current?.acl.is === 'denied' || current?.isUnfinished === true;
    return mayBeOurs && !wasIdentified && (await this.identify()) ? this.#read(path, withData) : current;
  }

  /** @param bytes the size that the znode's value is expected to have */
  stat(path: string, bytes?: number): Promise<Stat | Refusal> {
    return this.#job.withRetry(() => cheapStat(this.#tree, path, bytes));
  }

  /** Returns the names of a znode's children; none if it is missing or unreadable. */
  async children(path: string): Promise<readonly string[]> {
    return orNull(await this.#job.withRetry(() => namesOf(this.#tree, path))) ?? [];
  }

  readonly lookUp: LookUp = (path) =>
    lookUpIn(this.#job, { client: this.client, kindOf: this.#context.kindOf })(path);

  readAcl(path: string): Promise<CurrentNodeResult> {
    return this.#read(path, false);
  }

  send(writes: readonly JobWrite<Stat>[]): Promise<JobWritten<Stat>[]> {
    return writeAll(this.#job, { ...this.#context, client: this.client }, this.#ledger, writes);
  }

  sendDeletes(deletes: readonly JobWrite<Stat>[]): Promise<JobWritten<Stat>[]> {
    const context = { ...this.#context, client: this.client };
    return writeAll(this.#job, context, this.#ledger, deletes, this.#others);
  }

  /** Creates nodes in the given order. */
  async create(steps: readonly CreateStep[]): Promise<JobWritten<Stat>[]> {
    const acls = await this.#aclsForNow(steps.map((step) => [step.acl, step]));
    const results = await this.send(steps.map((step, index) => createWrite(step, acls[index] ?? step.acl)));
    for (const [index, step] of steps.entries()) {
      const result = results[index];
      if (result !== undefined && 'value' in result && acls[index] !== step.acl)
        this.finishLater(step, result.value);
    }
    return results;
  }

  /** Replaces the ACLs of existing nodes. */
  async setAcls(
    all: readonly { readonly step: ChangeStep; readonly now: CurrentNode }[],
  ): Promise<JobWritten<Stat>[]> {
    const acls = await this.#aclsForNow(all.map(({ step }) => [step.acl?.after ?? [], step]));
    const results = await this.send(
      all.map(({ step: { path }, now: { stat, acl } }, index) =>
        aclWrite(
          { path, czxid: stat.czxid, aversion: stat.aversion, before: acl.entries },
          acls[index] ?? [],
          this.us,
        ),
      ),
    );
    for (const [index, { step }] of all.entries()) {
      const result = results[index];
      if (result !== undefined && 'value' in result && acls[index] !== step.acl?.after)
        this.finishLater(step, result.value);
    }
    return results;
  }

  /** Records that a step's node has the temporary ACL entry, so that `finish` will set its final ACL. */
  finishLater(step: CreateStep | ChangeStep, { czxid, aversion }: Stat): void {
    const { path } = step;
    const { before = null, after } = step.op === 'create' ? { after: step.acl } : (step.acl ?? {});
    if (after !== undefined) this.#unfinished.set(path, { path, czxid, aversion, before, acl: after });
  }

  /**
   * Restores the sequence counters, then sets the final ACL of each node that still has the temporary ACL entry. A node
   * whose write is refused counts as failed. Do not call this if the job stopped early: after a resume, the final ACLs
   * could forbid creating the missing children.
   *
   * @param willRetry selects nodes that keep the temporary entry, because the job will retry some of their descendants
   */
  async finish(counters: readonly CounterStep[], willRetry: (path: string) => boolean): Promise<void> {
    const context = { ...this.#context, client: this.client };
    for (const path of await raiseCounters(this.#job, context, this.#ledger, counters))
      this.refused.add(path);
    const left = [...this.#unfinished.values()].filter(({ path }) => !willRetry(path));
    this.#unfinished.clear();
    while (left.length > 0) left.push(...(await this.#finishAll(left.splice(-WRITES_AT_ONCE))));
  }

  /** Closes the extra session, if `identify` opened one. */
  close(): void {
    void this.#session?.close();
  }

  async #open(): Promise<ZooKeeper | null> {
    const session = this.#context.client().sibling();
    try {
      await session.connect();
      await this.#context.unfinished.identify(session);
      // Some servers acknowledge the login and then close the session, which makes this `sync` fail. The `sync` also
      // updates the session's last seen zxid.
      await session.sync('/');
      return session;
    } catch (error) {
      void session.close();
      const code = error instanceof ZooKeeperError ? error.codeName : '';
      if (['AUTHFAILED', 'SESSIONEXPIRED'].includes(code)) return null;
      throw error;
    }
  }

  #read(path: string, withData: boolean): Promise<CurrentNodeResult> {
    return this.#job.withRetry(() =>
      readCurrent({ tree: this.#tree, kindOf: this.#context.kindOf }, path, withData),
    );
  }

  /** Returns each ACL as it is set at first: unchanged, or with the temporary entry. */
  async #aclsForNow(
    all: readonly (readonly [readonly AclView[], ParentFacts])[],
  ): Promise<(readonly AclView[])[]> {
    const canMark =
      this.#session !== null ||
      (all.some(([acl, node]) => mayForbidChildren(acl, node)) && (await this.identify()));
    // Servers expand the scheme `auth` to all identities of this session, so such an ACL gets the job's temporary
    // identity in any case, which `finish` must remove.
    return all.map(([acl, node]) =>
      canMark && (mayForbidChildren(acl, node) || hasAuth(acl))
        ? [...acl, this.#context.unfinished.entry]
        : acl,
    );
  }

  /**
   * Sets the final ACLs. Returns the nodes to retry, each with its current ACL. A node is retried if somebody else
   * changed its ACL meanwhile and left the temporary entry in place.
   */
  async #finishAll(batch: readonly UnfinishedNode[]): Promise<UnfinishedNode[]> {
    const writes = await inParallel(batch, IN_FLIGHT, async (node) => {
      // The server has expanded `auth` to concrete identities, so read such an ACL back.
      const current = hasAuth(node.acl) ? await this.readAcl(node.path) : null;
      return aclWrite(node, (current === 'NOAUTH' ? null : current?.acl.entries) ?? node.acl, this.us);
    });
    const results = await this.send(writes);
    const again: UnfinishedNode[] = [];
    for (const [index, node] of batch.entries()) {
      const result = results[index] ?? { code: 'INTERNAL' };
      if ('value' in result || result.code === 'NONODE' || result.code === 'RECREATED') continue;
      if (result.code !== 'BADVERSION') {
        this.refused.add(node.path);
        this.#job.add('failed');
        this.#job.item('failed', node.path, { detail: result.code });
        continue;
      }
      const current = await this.readAcl(node.path);
      // The ACL is now the other client's, so an undo must not replace it.
      if (current !== null && current !== 'NOAUTH' && current.isUnfinished && current.acl.entries !== null)
        again.push({ ...node, acl: current.acl.entries, aversion: current.stat.aversion, before: null });
    }
    return again;
  }
}

/** Returns the ACL entries with which a step's znode is compared. */
function comparedEntries(step: WriteStep): readonly AclView[] {
  if (step.op === 'delete') return [];
  return step.op === 'create' ? step.acl : [...(step.acl?.after ?? []), ...(step.sentAcl ?? [])];
}

/**
 * Whether an ACL might prevent the dashboard from creating children, or from deleting those that raise the sequence
 * counter. Only a `world:anyone` entry is certain to allow that. Other entries may not match: digest hashes are hidden,
 * and `ip` entries can be ranges.
 */
function mayForbidChildren(acl: readonly AclView[], { hasChildren, counter = 0 }: ParentFacts): boolean {
  const needed = Perms.create | Perms.delete;
  const isOpen = ({ scheme, id, perms }: AclView): boolean =>
    scheme === 'world' && id === 'anyone' && (perms & needed) === needed;
  return (hasChildren === true || counter > 0) && !acl.some(isOpen);
}
