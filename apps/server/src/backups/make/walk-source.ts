import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { SourceError } from '@vivarium/backups';
import { storedCounterOf } from '@vivarium/base';
import { type Visit, type WalkOptions, walk, type ZooKeeperError } from '@vivarium/client';
import { SpooledTree, snapshotChunks, TreeBuilder } from '@vivarium/host';
import { type Acl, joinPath, type StatPersisted, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { isTransient } from '../../base/faults.ts';
import { clientTree, isKeeperTop } from '../../tree/client-tree.ts';
import { bulkReader, orNull, type TreeReader, valueBytes } from '../../tree/tree-reader.ts';
import type { Capture, CaptureRun, CaptureSource } from './capture.ts';

const TRIES = 5;
const RETRY_MS = 1_000;
const UNREAD_LISTED = 100;
const OPEN: readonly Acl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];
/** Stands in for an ACL that could not be read, so that the znode is never more open than it was. */
const CLOSED: readonly Acl[] = [{ perms: 0, scheme: 'world', id: 'anyone' }];
const NO_STAT: StatPersisted = {
  ...{ czxid: ZERO_ZXID, mzxid: ZERO_ZXID, pzxid: ZERO_ZXID },
  ...{ ctime: 0, mtime: 0, version: 0, cversion: 0, aversion: 0, ephemeralOwner: 0n },
};

interface Read {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  readonly stat: StatPersisted;
  readonly isWhole: boolean;
}

/** Reads the znodes as a client. Containers and TTL nodes look persistent to a client, and stay so. */
export function walkSource(chroot: string): CaptureSource {
  return {
    name: 'walk',
    availability: () => ({ isUsable: true, note: null }),
    async read(run, write) {
      const spooled = new SpooledTree(join(run.dir, 'values.tmp'));
      try {
        return await write(await capture(run, chroot, spooled));
      } finally {
        spooled.close();
      }
    },
  };
}

async function capture(
  { client, signal, wallMs, onBytes }: CaptureRun,
  chroot: string,
  spooled: SpooledTree,
): Promise<Capture> {
  const [zxid, atMs] = [client.lastZxid as Zxid, wallMs()];
  const tree = bulkReader(
    clientTree(() => client),
    { signal, prefersFollower: true },
  );
  const built = new TreeBuilder(spooled);
  const addEmpty = (path: string) => built.has(path) || built.add(path, new Uint8Array(), OPEN, NO_STAT);
  const names = chroot.split('/');
  for (let depth = 1; depth < names.length; depth += 1) addEmpty(names.slice(0, depth).join('/') || '/');
  const unread = { count: 0, paths: [] as string[] };
  let bytes = 0;
  const options: WalkOptions = {
    attempt: (round, path) => withRetry(path, signal, round),
    sizeOf: (path) => valueBytes(tree, path),
  };
  for await (const { found } of walk(['/'], (path) => readNode(tree, path), options)) {
    signal.throwIfAborted();
    for (const { path, data, acl, stat, isWhole } of found) {
      built.add(path === '/' ? chroot || '/' : chroot + path, data, acl, stat);
      bytes += path.length + (data?.length ?? 0);
      if (!isWhole && unread.count++ < UNREAD_LISTED) unread.paths.push(path);
    }
    onBytes(bytes);
  }
  if (!built.has(chroot || '/')) throw new SourceError((t) => t.walkBroke(chroot, 'NONODE'));
  // ZooKeeper needs these, and Keeper or a chroot has none.
  for (const path of ['/zookeeper', '/zookeeper/quota']) addEmpty(path);
  return { zxid, atMs, unread, chunks: snapshotChunks(built.finish(zxid)), isExact: () => false };
}

/** Returns null for a znode that was deleted meanwhile, and for Keeper's own. */
async function readNode(tree: TreeReader, path: string): ReturnType<Visit<Read>> {
  const [read, guarded] = await Promise.all([tree.data(path), tree.acl(path)]);
  if (read === 'NONODE' || guarded === 'NONODE') return null;
  const stat = orNull(read)?.stat ?? orNull(guarded)?.stat;
  if (stat !== undefined && isKeeperTop(path, stat)) return null;
  const listed = path === '/' || stat?.numChildren !== 0 ? await tree.children(path) : { children: [], stat };
  if (listed === 'NONODE') return null;
  // Take the counter from the same moment as the names, so that it is above each of them.
  const parent = orNull(listed)?.stat ?? stat;
  const acl = orNull(guarded)?.acl ?? CLOSED;
  // Without the admin permission, a server shows `x` for the hash of a digest.
  const isMasked = acl.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x'));
  const nodeRead: Read = {
    path,
    data: orNull(read)?.data ?? null,
    // Keeper returns an empty list for an open znode.
    acl: acl.length === 0 ? OPEN : acl,
    stat:
      stat === undefined || parent === undefined
        ? NO_STAT
        : { ...stat, pzxid: parent.pzxid, cversion: storedCounterOf(parent) },
    isWhole: !isMasked && ![read, guarded, listed].includes('NOAUTH'),
  };
  const next = orNull(listed)?.children.map((name) => joinPath(path, name)) ?? [];
  return { found: nodeRead, next, bytes: nodeRead.data?.length };
}

/** Repeats a read over an election. @throws SourceError */
async function withRetry<T>(path: string, signal: AbortSignal, read: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await read();
    } catch (error) {
      signal.throwIfAborted();
      if (!isTransient(error) || tries === TRIES)
        throw new SourceError((t) =>
          t.walkBroke((error as ZooKeeperError).path ?? path, (error as Error).message.replace(/\.$/, '')),
        );
      await delay(RETRY_MS, undefined, { signal });
    }
  }
}
