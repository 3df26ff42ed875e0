import { ErrorCode, joinPath } from '@vivarium/jute';
import { type NodeData, toBytes } from '../multi.ts';
import { CALL } from '../option-names.ts';
import { readOptions } from '../read-options.ts';
import { oneShotWatch, type WatchCallback } from '../watch-event.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { ZooKeeperError } from '../zookeeper-error.ts';
import { ensurePath } from './ensure-path.ts';
import { type Hold, SessionHold } from './hold.ts';
import { inOrder } from './line.ts';
import { Lock } from './lock.ts';
import { deleteIf, isOwnedBy } from './own-node.ts';
import { unwrapItems, wrapItems } from './queue-envelope.ts';
import { PlaceLostError } from './recipe-error.ts';
import { absent, hasCode, type RecipeOptions, Term, within } from './term.ts';

/**
 * Znode layout of a queue.
 * - `simple`: `qn-…` nodes that hold the raw item, as in Curator's SimpleDistributedQueue.
 * - `distributed`: `queue-…` nodes in the serialization format of Curator's DistributedQueue.
 *
 * A node from Curator's `putMulti` holds several items, which are delivered one at a time under the node's name. To
 * remove one item, the consumer writes the remaining items back, so it needs write permission on the node.
 */
export type QueueLayout = 'simple' | 'distributed';

export interface QueueOptions {
  /** Default: `simple`. */
  readonly layout?: QueueLayout;
  /**
   * Path below which consumers claim items, like the `lockPath` of Curator's DistributedQueue. Must be the same for all
   * consumers of a queue. Default: `<path>-claims`.
   */
  readonly claimsPath?: string;
}

/**
 * An item that this client is working on. It stays in the queue until `finish`; if the session ends, another consumer
 * gets it.
 */
export interface ClaimedItem {
  readonly name: string;
  readonly path: string;
  readonly data: Uint8Array;
  /** Fencing token: a later claim has a greater one, so a former owner that finishes late can be recognised. */
  readonly token: number;
  /** Reports whether the session, and with it the claim, is safe. `claim` always sets it. */
  readonly hold?: Hold;
  /**
   * Removes the item from the queue. Rejects with ItemLostError if the claim was lost and another consumer has, or had,
   * the item. If the connection is lost during the call, checks afterwards whether the item was removed.
   */
  finish(options?: RecipeOptions): Promise<void>;
  /** Releases the item to other consumers; it keeps its place in the queue. */
  giveBack(options?: RecipeOptions): Promise<void>;
}

/** The claim on the item was lost: its session ended, or the item was deleted. */
export class ItemLostError extends Error {
  override readonly name = 'ItemLostError';
  readonly path: string;

  constructor(path: string) {
    super(`${path} is no longer claimed by this session. Another client may have claimed it.`);
    this.path = path;
  }
}

/**
 * `take` tried to remove an item, the reply was lost, and the item is gone. It is unknown whether this client or
 * another one removed it. `claim` never throws this error, because it can always find out who has the item.
 */
export class ItemInDoubtError extends Error {
  override readonly name = 'ItemInDoubtError';
  readonly path: string;
  readonly data: Uint8Array;

  constructor(path: string, data: Uint8Array) {
    super(`${path} is gone, but the reply was lost, so it is unknown whether this client took it.`);
    this.path = path;
    this.data = data;
  }
}

/** The first item stored in a queue's znode. One znode can hold several items. */
interface Head {
  readonly data: Uint8Array;
  /** The queue node's data after removing this item; null if the node holds no other items. */
  readonly rest: Uint8Array | null;
  /** Version of the node when it was read. */
  readonly version: number;
}

/** A persistent first-in, first-out queue. Items can leave it out of order if consumers finish out of order. */
export class WorkQueue {
  readonly path: string;
  readonly claimsPath: string;
  private readonly client: ZooKeeper;
  private readonly layout: QueueLayout;
  private readonly prefix: string;
  private readonly idle: Lock;

  constructor(client: ZooKeeper, path: string, given: QueueOptions = {}, ...stray: []) {
    const form = 'new WorkQueue(client, path, options)';
    const { layout = 'simple', claimsPath } = readOptions(form, ['layout', 'claimsPath'], given, stray);
    this.client = client;
    this.path = path;
    this.layout = layout;
    this.prefix = layout === 'simple' ? 'qn-' : 'queue-';
    this.claimsPath = claimsPath ?? `${path}-claims`;
    this.idle = new Lock(client, joinPath(this.claimsPath, 'idle'));
  }

  /**
   * Adds an item at the end and resolves to its path. If the reply was lost, it rejects with CONNECTIONLOSS: the item
   * may have been added, and the caller must decide whether to risk a duplicate.
   */
  put(item: NodeData, given: RecipeOptions = {}, ...stray: []): Promise<string> {
    const options = readOptions('put(item, options)', CALL, given, stray);
    const bytes = toBytes(item) ?? new Uint8Array();
    const data = this.layout === 'simple' ? bytes : wrapItems([bytes]);
    const path = joinPath(this.path, this.prefix);
    return within(this.client, options, async (term) => {
      for (;;) {
        try {
          return await term.once((call) =>
            this.client.createNode(path, data, { ...call, mode: 'persistentSequential' }),
          );
        } catch (error) {
          if (!hasCode(error, ErrorCode.noNode)) throw error;
          await ensurePath(term, this.path);
        }
      }
    });
  }

  /** Returns the names of the queue's nodes, oldest first. */
  items(given: RecipeOptions = {}, ...stray: []): Promise<string[]> {
    const options = readOptions('items(options)', CALL, given, stray);
    return within(this.client, options, (term) => this.list(term));
  }

  /**
   * Removes and returns the first item, waiting for one if necessary. Delivers at most once: if the consumer crashes,
   * the item is lost; use `claim` for work that must be done. Compatible with Curator's SimpleDistributedQueue.
   */
  take(given: RecipeOptions = {}, ...stray: []): Promise<Uint8Array> {
    const options = readOptions('take(options)', CALL, given, stray);
    return within(this.client, options, async (term) => {
      for (;;) {
        const { watch, fired } = oneShotWatch();
        for (const name of await this.list(term, watch)) {
          const data = await this.takeOne(term, joinPath(this.path, name));
          if (data !== null) return data;
        }
        await term.until(fired);
      }
    });
  }

  /**
   * Claims the first unclaimed item, waiting for one if necessary. Delivers at least once. Idle consumers form a line
   * and only the first one watches the queue, so that a new item wakes one consumer.
   */
  claim(given: RecipeOptions = {}, ...stray: []): Promise<Required<ClaimedItem>> {
    const options = readOptions('claim(options)', CALL, given, stray);
    return within(this.client, options, async (term) => {
      const taken = await this.claims(term);
      const free = (await this.list(term)).filter((name) => !taken.has(name));
      const found = await this.claimOne(term, free);
      if (found !== null) return found;
      const lease = await this.idle.acquire({ signal: term.signal });
      try {
        for (;;) {
          const item = oneShotWatch();
          const claim = oneShotWatch();
          const claims = await this.claims(term, claim.watch);
          const names = await this.list(term, item.watch);
          const mine = await this.claimOne(
            term,
            names.filter((name) => !claims.has(name)),
          );
          if (mine !== null) return mine;
          // Also wake up when the claims change: if a consumer's session ends, its item can be claimed again.
          await term.until(Promise.race([item.fired, claim.fired]));
        }
      } finally {
        void lease.release().catch(() => undefined);
      }
    });
  }

  private async list(term: Term, watch?: WatchCallback): Promise<string[]> {
    const { client, path, prefix } = this;
    const options = watch === undefined ? {} : { watch };
    for (;;) {
      try {
        const { children } = await term.repeat((call) => client.getChildren(path, { ...call, ...options }));
        return inOrder({ prefixes: [prefix] }, children).filter((name) => name.startsWith(prefix));
      } catch (error) {
        if (!hasCode(error, ErrorCode.noNode)) throw error;
        await ensurePath(term, path);
      }
    }
  }

  private async claims(term: Term, watch?: WatchCallback): Promise<ReadonlySet<string>> {
    const { client, claimsPath } = this;
    const options = watch === undefined ? {} : { watch };
    for (;;) {
      try {
        const read = await term.repeat((call) => client.getChildren(claimsPath, { ...call, ...options }));
        return new Set(read.children);
      } catch (error) {
        if (!hasCode(error, ErrorCode.noNode)) throw error;
        await ensurePath(term, claimsPath);
      }
    }
  }

  private async takeOne(term: Term, path: string): Promise<Uint8Array | null> {
    const { client } = this;
    const head = await this.readHead(term, path);
    if (head === null) return null;
    const { data, rest, version } = head;
    try {
      if (rest === null) await term.once((call) => client.delete(path, call));
      else await term.once((call) => client.setData(path, rest, { ...call, version }));
      return data;
    } catch (error) {
      if (hasCode(error, ErrorCode.badVersion)) return this.takeOne(term, path);
      if (hasCode(error, ErrorCode.noNode)) return null;
      if (!(error instanceof ZooKeeperError) || !error.outcomeUnknown) throw error;
      await term.repeat((call) => client.sync(path, call));
      const stat = await term.repeat((call) => client.exists(path, call));
      if (stat === null || (rest !== null && stat.version !== version))
        throw new ItemInDoubtError(path, data);
      return this.takeOne(term, path);
    }
  }

  private async claimOne(term: Term, names: readonly string[]): Promise<Required<ClaimedItem> | null> {
    for (const name of names) {
      const claimPath = joinPath(this.claimsPath, name);
      await term.until(this.client.confirmation.refresh());
      const token = await this.enterClaim(term, claimPath);
      if (token === null) continue;
      const path = joinPath(this.path, name);
      const head = await this.readHead(term, path).catch((error) => {
        this.dropClaim(claimPath);
        throw error;
      });
      // If the item is gone, another consumer finished it after we listed it: release our claim.
      if (head === null) this.dropClaim(claimPath);
      else return this.claimed(name, path, claimPath, head, token);
    }
    return null;
  }

  /**
   * Creates a claim node and returns its czxid, or null if the item is already claimed. If the reply is lost, checks
   * the node's owner to find out whether the claim is ours.
   */
  private async enterClaim(term: Term, claimPath: string): Promise<number | null> {
    const { client } = this;
    for (;;) {
      try {
        const made = await term.once((call) =>
          client.create(claimPath, null, { ...call, mode: 'ephemeral' }),
        );
        return made.stat.czxid;
      } catch (error) {
        if (hasCode(error, ErrorCode.nodeExists)) return null;
        if (hasCode(error, ErrorCode.noNode)) await ensurePath(term, this.claimsPath);
        else if (term.signal.aborted) {
          this.dropClaim(claimPath);
          throw error;
        } else if (error instanceof ZooKeeperError && error.outcomeUnknown) {
          await term.repeat((call) => client.sync(claimPath, call));
          const stat = await term.repeat((call) => client.exists(claimPath, call));
          if (stat !== null) return isOwnedBy(this.client, stat) ? stat.czxid : null;
        } else if (!hasCode(error, ErrorCode.connectionLoss)) throw error;
      }
    }
  }

  private claimed(
    name: string,
    path: string,
    claimPath: string,
    head: Head,
    token: number,
  ): Required<ClaimedItem> {
    const { client } = this;
    const hold = new SessionHold(client);
    const finish = async (term: Term): Promise<void> => {
      try {
        await this.finish(term, path, claimPath, head, token);
        hold.end();
      } catch (error) {
        if (error instanceof ItemLostError) hold.end(new PlaceLostError(claimPath));
        throw error;
      }
    };
    return {
      name,
      path,
      data: head.data,
      token,
      hold,
      finish: (given = {}, ...stray) =>
        within(client, readOptions('finish(options)', CALL, given, stray), finish),
      giveBack: (given = {}, ...stray) => {
        const options = readOptions('giveBack(options)', CALL, given, stray);
        hold.end();
        return within(client, options, (term) => this.release(term, claimPath, token));
      },
    };
  }

  /**
   * Deletes the claim node if its czxid is still `token`. A later claim may have reused the path, for example for the
   * next item of the same queue node.
   */
  private release(term: Term, claimPath: string, token: number): Promise<void> {
    return deleteIf(term, claimPath, (claim) => claim.czxid === token);
  }

  /** Removes the item and its claim in one transaction, so that a finished item never stays in the queue unclaimed. */
  private async finish(
    term: Term,
    path: string,
    claimPath: string,
    head: Head,
    token: number,
  ): Promise<void> {
    const { client } = this;
    const removal = client.multi().delete(claimPath);
    if (head.rest === null) removal.delete(path);
    else removal.setData(path, head.rest, { version: head.version });
    for (;;) {
      try {
        await term.once((call) => removal.commit(call));
        return;
      } catch (error) {
        if (hasCode(error, ErrorCode.noNode)) throw new ItemLostError(path);
        if (hasCode(error, ErrorCode.badVersion)) {
          // Release our claim; otherwise no other consumer could get the node's remaining items.
          await this.release(term, claimPath, token);
          throw new ItemLostError(path);
        }
        if (!(error instanceof ZooKeeperError) || !error.outcomeUnknown) throw error;
        await term.repeat((call) => client.sync(path, call));
        const claim = await term.repeat((call) => client.exists(claimPath, call));
        // While the session lives, only we delete our claim. So if the claim is gone, the transaction succeeded.
        if (claim === null) return;
        if (claim.czxid === token) continue;
        // Another consumer has created a new claim at this path. If the queue node held more items, our transaction
        // succeeded and the new claim is for the next item.
        if (head.rest !== null) return;
        throw new ItemLostError(path);
      }
    }
  }

  private dropClaim(claimPath: string): void {
    const { client } = this;
    const term = new Term(client);
    deleteIf(term, claimPath, (claim) => isOwnedBy(client, claim))
      .catch(() => undefined)
      .finally(() => term.end());
  }

  /**
   * Reads the first item stored in the znode at `path`. Returns null if the znode is gone. If the znode holds no items,
   * deletes it and returns null.
   */
  private async readHead(term: Term, path: string): Promise<Head | null> {
    const { client } = this;
    const read = await term.repeat((call) => client.getData(path, call)).catch(absent);
    if (read === null) return null;
    const bytes = read.data ?? new Uint8Array();
    const [data, ...others] = this.layout === 'simple' ? [bytes] : (unwrapItems(bytes) ?? [bytes]);
    if (data === undefined) {
      await term.repeat((call) => client.delete(path, call)).catch(absent);
      return null;
    }
    return { data, rest: others.length === 0 ? null : wrapItems(others), version: read.stat.version };
  }
}
