import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import { ErrorCode, Perms, type Stat } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import { sha256 } from '../../storage/audit/audit-log.ts';
import { clientTree } from '../../tree/client-tree.ts';
import type { Inverse } from '../guard/inverse.ts';
import type { UndoLedger } from '../guard/undo-ledger.ts';
import { isMasked } from '../znodes/znode-writer.ts';
import type { Job } from './job.ts';
import { type JobWrite, type JobWritten, WRITES_AT_ONCE, writeAll } from './job-writes.ts';
import { raiseCounters } from './raise-counters.ts';
import { SequenceCounters } from './sequence-counters.ts';
import { hasMark, withoutMark } from './unfinished-mark.ts';
import { createWrite, type NewNode } from './works/create-write.ts';
import type { Tools } from './works/tools.ts';

const IN_FLIGHT = 32;

/** A node that still has the temporary ACL entry that lets the job create its children; see `UnfinishedMark`. */
interface Unfinished {
  readonly path: string;
  /** The ACL that the node must have when the job is done. */
  readonly acl: readonly AclView[];
  /** The node's ACL version (`aversion`) before the job sets the final ACL. */
  readonly version: number;
  /**
   * Builds the undo step that restores the node's previous ACL. `version` is the node's `aversion` after the job has
   * set the final ACL. `back` is null if the job created the node, because undo then simply deletes the node.
   */
  readonly back: ((version: number) => Inverse | null) | null;
}

type Parenthood = Pick<NewNode, 'hasChildren' | 'counter'>;

/** Result of creating a node. The value is the node's czxid, or null if an identical node already existed. */
export type Made = JobWritten<string | null>;

/**
 * Creates subtrees for a job, parents first. If a node's ACL might forbid creating its children, the node gets a
 * temporary ACL entry that allows it (`UnfinishedMark`). `finish` removes that entry once the children exist, after it
 * has restored the sequence counters of the parents.
 */
export class TreeMaker {
  /** `make` adds its nodes. The job adds those of its source that it does not create, such as existing ones. */
  readonly counters = new SequenceCounters();
  readonly #job: Job;
  readonly #tools: Tools;
  readonly #ledger: UndoLedger;
  readonly #unfinished = new Map<string, Unfinished>();
  /**
   * Extra session that may access nodes with the temporary ACL entry (`UnfinishedMark`). It also has the dashboard's
   * usual credentials. Null until a node needs that entry.
   */
  #session: ZooKeeper | null = null;
  #identified: Promise<boolean> | null = null;

  constructor(job: Job, tools: Tools, ledger: UndoLedger) {
    this.#job = job;
    this.#tools = tools;
    this.#ledger = ledger;
  }

  /** Returns the client for the job's reads and writes. @throws CONNECTIONLOSS if the client is not connected */
  readonly client = (): ZooKeeper => {
    if (this.#session === null) return this.#tools.client();
    if (['expired', 'closed'].includes(this.#session.state.name)) {
      this.#session = this.#session.sibling();
      this.#session.connect().catch(() => undefined);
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
      .patiently(() => this.#open())
      .then((session) => {
        this.#session = session;
        return session !== null;
      });
    return this.#identified;
  }

  /** Creates nodes in the given order. */
  async make(nodes: readonly NewNode[]): Promise<Made[]> {
    for (const node of nodes) this.counters.see(node, true);
    const isMarked = this.#session !== null || (nodes.some(mayForbidChildren) && (await this.identify()));
    const marked = nodes.map(
      // Also set the final ACL later if it uses the scheme `auth`. Servers expand `auth` to all identities of this
      // session, so the ACL gets the job's temporary identity (`UnfinishedMark`), which `finish` must remove.
      (node) => isMarked && (mayForbidChildren(node) || node.acl.some(({ scheme }) => scheme === 'auth')),
    );
    const { entry } = this.#tools.unfinished;
    const planned = nodes.map((node, at) =>
      createWrite(marked[at] === true ? { ...node, acl: [...node.acl, entry] } : node),
    );
    const { writes } = this.#tools;
    const results = await writeAll(this.#job, { writes, client: this.client }, this.#ledger, planned);
    return inParallel([...nodes.entries()], IN_FLIGHT, async ([at, node]): Promise<Made> => {
      const result = results[at] ?? { code: 'INTERNAL' };
      const { path, acl } = node;
      if ('value' in result) {
        if (marked[at] === true) this.#unfinished.set(path, { path, acl, version: 0, back: null });
        return result;
      }
      // Servers check the parent's ACL first, so the answer for an existing node may also be NOAUTH.
      const mayBeThere = ['NODEEXISTS', 'NOAUTH'].includes(result.code);
      return mayBeThere && (await this.#isThere(node)) ? { value: null } : result;
    });
  }

  /**
   * Returns the ACL that an existing node should have while the job creates its children. If `acl` might forbid
   * creating them, this adds a temporary entry that allows it. The caller must then call `finishLater`, which arranges
   * for the entry to be removed.
   */
  async aclForNow(acl: readonly AclView[], node: Parenthood): Promise<readonly AclView[]> {
    if (!mayForbidChildren({ ...node, acl }) || !(await this.identify())) return acl;
    return [...acl, this.#tools.unfinished.entry];
  }

  /** Records that an existing node has a temporary ACL entry, so that `finish` will set the node's final ACL. */
  finishLater(node: Unfinished): void {
    this.#unfinished.set(node.path, node);
  }

  /**
   * Restores the sequence counters, then sets the final ACL of each node that still has the temporary ACL entry. A node
   * whose write is refused counts as failed. Do not call this if the job stopped early: after a resume, the final ACLs
   * could forbid creating the missing children.
   *
   * @param isKept selects nodes that keep the temporary entry, because the job will retry some of their descendants
   */
  async finish(isKept: (path: string) => boolean = () => false): Promise<void> {
    await raiseCounters(this.#job, { ...this.#tools, client: this.client }, this.#ledger, this.counters);
    const left = [...this.#unfinished.values()].filter(({ path }) => !isKept(path));
    for (let at = 0; at < left.length; at += WRITES_AT_ONCE)
      left.push(...(await this.#finishAll(left.slice(at, at + WRITES_AT_ONCE))));
  }

  /** Closes the extra session, if `identify` opened one. */
  close(): void {
    void this.#session?.close();
  }

  async #open(): Promise<ZooKeeper | null> {
    const session = this.#tools.client().sibling();
    try {
      await session.connect();
      await this.#tools.unfinished.identify(session);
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

  /**
   * Whether the node already exists with the planned data and ACL, for example from an earlier run of the job. If the
   * node still has the temporary ACL entry, this also queues it for `finish`.
   */
  async #isThere(node: NewNode): Promise<boolean> {
    const { path } = node;
    const read = () => this.#job.patiently(() => this.#read(path));
    let now = await read();
    if (this.#session === null && (now === null || hasMark(now.acl)) && (await this.identify()))
      now = await read();
    if (now === null || !Buffer.from(now.data ?? []).equals(Buffer.from(node.data ?? []))) return false;
    if (hasMark(now.acl)) {
      this.#unfinished.set(path, { path, acl: node.acl, version: now.aversion, back: null });
      return true;
    }
    const isComparable = !isMasked(now.acl) && !node.acl.some(({ scheme }) => scheme === 'auth');
    return !isComparable || aclKey(now.acl) === aclKey(node.acl);
  }

  /** Reads a node's data and ACL. Returns null if the node does not exist or may not be read. */
  async #read(path: string) {
    const tree = clientTree(this.client);
    const [read, list] = await Promise.all([tree.data(path), tree.acl(path)]);
    if (typeof read === 'string' || typeof list === 'string') return null;
    return { data: read.data, acl: list.acl, aversion: list.stat.aversion };
  }

  /**
   * Sets the final ACLs. Returns the nodes to retry, each with its current ACL. A node is retried if somebody else
   * changed its ACL meanwhile and left the temporary entry in place.
   */
  async #finishAll(batch: readonly Unfinished[]): Promise<Unfinished[]> {
    const finals = await inParallel(batch, IN_FLIGHT, (node) =>
      this.#job.patiently(() => this.#finalAcl(node)),
    );
    const planned = batch.map((node, at) => aclWrite(node, finals[at] ?? []));
    const { writes } = this.#tools;
    const results = await writeAll(this.#job, { writes, client: this.client }, this.#ledger, planned);
    const again: Unfinished[] = [];
    for (const [at, node] of batch.entries()) {
      const result = results[at] ?? { code: 'INTERNAL' };
      if ('value' in result) {
        const back = node.back?.(result.value.aversion) ?? null;
        if (back !== null) this.#ledger.did(back);
        continue;
      }
      if (result.code === 'NONODE') continue;
      const now =
        result.code === 'BADVERSION' ? await this.#job.patiently(() => this.#read(node.path)) : null;
      if (now !== null && hasMark(now.acl))
        again.push({ ...node, acl: withoutMark(now.acl), version: now.aversion });
      else if (result.code !== 'BADVERSION') {
        this.#job.add('failed');
        this.#job.item('failed', node.path, { detail: result.code });
      }
    }
    return again;
  }

  /**
   * Returns a node's final ACL. An ACL with the scheme `auth` is read back from the node, because the server has
   * expanded `auth` to concrete identities.
   */
  async #finalAcl({ path, acl }: Unfinished): Promise<readonly AclView[]> {
    if (!acl.some(({ scheme }) => scheme === 'auth')) return acl;
    return withoutMark((await this.client().getACL(path)).acl);
  }
}

function aclWrite({ path, version, back }: Unfinished, acl: readonly AclView[]): JobWrite<Stat> {
  const newSha256 = sha256(JSON.stringify(acl));
  return {
    intent: { op: 'setACL', path, expectsVersion: version, oldSha256: null, newSha256 },
    write: (client) => client.setACL(path, acl, { version }),
    back: () => back?.(version + 1) ?? null,
    checkOutcome: async (client) => {
      const now = await client.exists(path);
      return now !== null && now.aversion > version ? { value: now } : null;
    },
  };
}

/**
 * Whether an ACL might prevent the dashboard from creating children, or from deleting those that raise the sequence
 * counter. Only a `world:anyone` entry is certain to allow that. Other entries may not match: digest hashes are hidden,
 * and `ip` entries can be ranges.
 */
function mayForbidChildren({ acl, hasChildren, counter = 0 }: Parenthood & Pick<NewNode, 'acl'>): boolean {
  const needed = Perms.create | Perms.delete;
  const isOpen = ({ scheme, id, perms }: AclView): boolean =>
    scheme === 'world' && id === 'anyone' && (perms & needed) === needed;
  return (hasChildren || counter > 0) && !acl.some(isOpen);
}

function aclKey(acl: readonly AclView[]): string {
  return JSON.stringify(acl.map(({ scheme, id, perms }) => [scheme, id, perms]));
}
