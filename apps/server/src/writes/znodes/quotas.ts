import { type Visit, walk, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { QuotaBody, QuotaLimits, QuotaView, UndoOffer } from '@vivarium/contract';
import { joinPath, parentOrNull } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import type { Author } from '../../base/author.ts';
import { apiError, isTransient } from '../../base/faults.ts';
import { sha256 } from '../../storage/audit/audit-log.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { bulkReader, namesOf, type TreeReader, unlessMissing } from '../../tree/tree-reader.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import { afterLostReply } from '../guard/lost-reply.ts';
import type { UndoStep } from '../undo/undo-step.ts';
import type { UndoStore } from '../undo/undo-store.ts';
import { undoableWrite, undoId } from '../undo/undoable-write.ts';

const ROOT = '/zookeeper/quota';
const LIMITS = 'zookeeper_limits';
const STATS = 'zookeeper_stats';

type QuotaUndoStep = Extract<UndoStep, { op: 'setQuota' }>;

/**
 * Stores quotas like Apache's `setquota`: as two nodes below /zookeeper/quota. Source: SetQuotaCommand,
 * StatsTrack.
 */
export class Quotas {
  readonly #client: () => ZooKeeper;
  readonly #tree: TreeReader;
  readonly #writes: GuardedWrites;
  readonly #undo: UndoStore;
  readonly #hasChroot: boolean;

  constructor(client: () => ZooKeeper, writes: GuardedWrites, undo: UndoStore, hasChroot: boolean) {
    this.#client = client;
    this.#tree = clientTree(client);
    this.#writes = writes;
    this.#undo = undo;
    this.#hasChroot = hasChroot;
  }

  /**
   * Returns the quota that applies to a path: its own quota, or else that of its nearest ancestor that has one.
   * @throws KEEPER_NO_QUOTAS, BELOW_CHROOT
   */
  async read(path: string): Promise<QuotaView> {
    if (this.#writes.keeperRelease !== null) throw apiError('KEEPER_NO_QUOTAS');
    if (this.#hasChroot) throw apiError('BELOW_CHROOT');
    for (let at: string | null = path; at !== null && at !== '/'; at = parentOrNull(at)) {
      const limits = await textOf(this.#tree, `${ROOT}${at}/${LIMITS}`);
      if (limits === null) continue;
      const stats = parseQuota((await textOf(this.#tree, `${ROOT}${at}/${STATS}`)) ?? '');
      const usage = { nodes: stats.get('count') ?? 0, bytes: stats.get('bytes') ?? 0 };
      return { path, at, limits: limitsOf(limits), usage };
    }
    return { path, at: null, limits: null, usage: null };
  }

  /** Returns the quotas at, above or below a path; none if the servers have none or they cannot be read. */
  async around(path: string): Promise<QuotaView[]> {
    try {
      const own = await this.read(path);
      return own.at !== null
        ? [own]
        : await Promise.all((await quotasBelow(bulkReader(this.#tree), path)).map((at) => this.read(at)));
    } catch (error) {
      if (isTransient(error)) throw error;
      return [];
    }
  }

  /**
   * Sets or removes the quota of exactly this path.
   * @throws BAD_REQUEST, NONODE, QUOTA_NESTED
   */
  async write({ path, limits, guard }: QuotaBody, author: Author): Promise<QuotaView> {
    // ZooKeeper does not store a quota for the root. `/zookeeper` and the nodes below it have no quotas either.
    if (path === '/' || path === '/zookeeper' || path.startsWith('/zookeeper/'))
      throw apiError('BAD_REQUEST');
    const current = await this.read(path);
    if (limits !== null) {
      if ((await this.#client().exists(path)) === null) throw apiError('NONODE');
      await this.#checkNotNested(current);
    } else if (current.at !== path) throw apiError('NONODE');
    const undo = await this.store(path, limits && formatLimits(limits), { ...author, guard });
    return { ...(await this.read(path)), ...(undo === undefined ? {} : { undo }) };
  }

  /** Stores the content of a quota's limits znode as it is given; null removes the quota. */
  async store(path: string, text: string | null, author: Author): Promise<UndoOffer | undefined> {
    const client = this.#client();
    const before = await textOf(this.#tree, `${ROOT}${path}/${LIMITS}`);
    const planned = {
      right: 'maintain',
      intent: {
        op: 'setQuota',
        path,
        expectsVersion: null,
        oldSha256: before === null ? null : sha256(before),
        newSha256: text === null ? null : sha256(text),
      },
      write: () => (text === null ? remove(client, path) : put(client, path, text)),
    } as const;
    const undoStep: QuotaUndoStep = {
      op: 'setQuota',
      path,
      ...(before === null ? { limits: null } : { limits: limitsOf(before), text: before }),
      left: text === null ? null : limitsOf(text),
    };
    const { seq } = await undoableWrite(this.#writes, this.#undo, planned, undoStep, author);
    return this.#undo.has(undoId(seq)) ? this.#undo.offer(undoId(seq), 1) : undefined;
  }

  /** Undoes a quota change by restoring the previous limits. @throws NOT_UNDOABLE if the quota has changed since */
  async undo({ path, limits, text, left }: QuotaUndoStep, author: Author): Promise<UndoOffer | undefined> {
    // The step of a quota does not say whether its write was confirmed.
    const current = await afterLostReply(this.#client(), () => this.read(path));
    const own = current.at === path ? current.limits : null;
    const isThat = own === null || left === null ? own === left : formatLimits(own) === formatLimits(left);
    if (!isThat) throw apiError('NOT_UNDOABLE');
    if (limits !== null) await this.#checkNotNested(current);
    return this.store(path, text ?? (limits && formatLimits(limits)), author);
  }

  async #checkNotNested({ path, at }: QuotaView): Promise<void> {
    const isNested = at === null ? (await quotasBelow(this.#tree, path)).length > 0 : at !== path;
    if (isNested) throw apiError('QUOTA_NESTED', { about: at ?? path });
  }
}

async function put(client: ZooKeeper, path: string, text: string): Promise<void> {
  const places: string[] = [];
  for (let at: string | null = path; at !== null && at !== '/'; at = parentOrNull(at))
    places.unshift(`${ROOT}${at}`);
  for (const place of places) await unlessThere(client.create(place));
  const at = `${ROOT}${path}`;
  if ((await client.exists(`${at}/${LIMITS}`)) !== null) {
    await client.setData(`${at}/${LIMITS}`, text);
    return;
  }
  await unlessThere(client.create(`${at}/${LIMITS}`, text));
  // Zeros are enough: when the stats node is created, the servers count the subtree's actual usage.
  await unlessThere(client.create(`${at}/${STATS}`, 'count=0,bytes=0'));
}

async function remove(client: ZooKeeper, path: string): Promise<void> {
  const at = `${ROOT}${path}`;
  for (const name of [LIMITS, STATS]) await unlessGone(client.delete(`${at}/${name}`));
  // Also delete the parent nodes that are now empty, up to /zookeeper/quota.
  for (let place: string | null = at; place !== null && place !== ROOT; place = parentOrNull(place)) {
    // The quota is gone by now, and an empty parent that stays has no effect.
    const children = await client.getChildren(place).catch(nullIf(ZooKeeperError));
    if (children === null || children.children.length > 0) return;
    await unlessGone(client.delete(place));
  }
}

/** Returns the paths in a subtree that have a quota. */
export async function quotasBelow(tree: TreeReader, path: string): Promise<string[]> {
  const visit: Visit<string[]> = async (place) => {
    const names = unlessMissing(await namesOf(tree, place)) ?? [];
    if (names.includes(LIMITS)) return { found: [place.slice(ROOT.length)], next: [] };
    return { found: [], next: names.map((name) => joinPath(place, name)) };
  };
  const paths: string[] = [];
  for await (const { found } of walk([path === '/' ? ROOT : `${ROOT}${path}`], visit))
    paths.push(...found.flat());
  return paths;
}

async function textOf(tree: TreeReader, path: string): Promise<string | null> {
  const node = unlessMissing(await tree.data(path));
  return node === null ? null : Buffer.from(node.data ?? []).toString('utf8');
}

async function unlessThere(writing: Promise<unknown>): Promise<void> {
  await writing.catch((error: unknown) => {
    if (!(error instanceof ZooKeeperError) || error.codeName !== 'NODEEXISTS') throw error;
  });
}

async function unlessGone(writing: Promise<unknown>): Promise<void> {
  await writing.catch((error: unknown) => {
    if (!(error instanceof ZooKeeperError) || !['NONODE', 'NOTEMPTY'].includes(error.codeName)) throw error;
  });
}

/**
 * Formats limits as `count=N,bytes=N=;byteHardLimit=N;countHardLimit=N`, where -1 is no limit. The "=" before the first
 * semicolon makes parsers of ZooKeeper 3.4 ignore the rest.
 */
export function formatLimits({ nodesSoft, nodesHard, bytesSoft, bytesHard }: QuotaLimits): string {
  const hard = [
    ...(bytesHard === null ? [] : [`byteHardLimit=${bytesHard}`]),
    ...(nodesHard === null ? [] : [`countHardLimit=${nodesHard}`]),
  ];
  const soft = `count=${nodesSoft ?? -1},bytes=${bytesSoft ?? -1}`;
  return hard.length === 0 ? soft : `${soft}=;${hard.join(';')}`;
}

function limitsOf(text: string): QuotaLimits {
  const values = parseQuota(text);
  const limit = (name: string): number | null => {
    const value = values.get(name) ?? -1;
    return value < 0 ? null : value;
  };
  return {
    nodesSoft: limit('count'),
    nodesHard: limit('countHardLimit'),
    bytesSoft: limit('bytes'),
    bytesHard: limit('byteHardLimit'),
  };
}

function parseQuota(text: string): Map<string, number> {
  const values = new Map<string, number>();
  for (const pair of text.split(/[,;]/)) {
    const match = /^(\w+)=(-?\d{1,15})=?$/.exec(pair.trim());
    if (match !== null) values.set(match[1] as string, Number(match[2]));
  }
  return values;
}
