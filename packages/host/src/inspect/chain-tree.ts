import { randomInt } from 'node:crypto';
import {
  DataTree,
  LogError,
  NO_NODE,
  Replay,
  readEntry,
  SnapshotError,
  SnapshotReader,
  treeDigest,
} from '@vivarium/engine';
import {
  ByteReader,
  FILE_HEADER_BYTES,
  JuteError,
  OpCode,
  type SessionId,
  TXN_HEADER_BYTES,
  type Zxid,
} from '@vivarium/jute';
import { type Chain, exactFrom } from './chain.ts';
import { numberAt } from './file-window.ts';
import { readRun } from './scan-log.ts';
import type { ScanOptions, SnapshotScan } from './scan-types.ts';
import { unpackedChunks } from './snapshot-bytes.ts';
import { TYPE_OFFSET, ZXID_OFFSET } from './txn-shape.ts';

const DIGEST_VERSION = 2;
/** Size of a closeSession transaction without its paths: header, number of paths, digest. */
const CLOSE_SESSION_BYTES = TXN_HEADER_BYTES + 4 + 12;

/** A session whose end would be logged as one transaction above the limit. */
export interface HeavySession {
  readonly ephemerals: number;
  readonly bytes: number;
  /** One of its znodes. */
  readonly path: string;
}

export interface TreeFacts {
  /** Lower than the chain's last zxid if a transaction turned out to be unreadable. */
  readonly lastZxid: number;
  /** Digests of the tree at the zxids that were asked for. */
  readonly digests: ReadonlyMap<number, bigint>;
  /** Whether the tree has the digest that its last transaction states; null if that cannot be tested. */
  readonly fitsDigest: boolean | null;
  readonly heavy: ReadonlyMap<SessionId, HeavySession>;
  /** Number of voters in `/zookeeper/config`; null if it lists none, as before 3.5. */
  readonly voters: number | null;
}

export interface ChainTree extends TreeFacts {
  readonly tree: DataTree;
  readonly sessions: Map<SessionId, number>;
}

export interface TreeOptions extends ScanOptions {
  readonly digestsAt?: readonly number[];
  readonly until?: number;
  /** Transactions that get no effect. */
  readonly without?: readonly number[];
}

/** Builds the tree at the end of a chain. Returns null if the chain's files do not yield one. */
export async function treeOf(chain: Chain, options: TreeOptions): Promise<ChainTree | null> {
  const { digestsAt = [], without = [], until = chain.last, onRead } = options;
  const tree = new DataTree(randomInt(2 ** 31));
  const sessions = chain.snapshot === null ? new Map() : await load(tree, chain.snapshot, onRead);
  if (sessions === null) return null;
  const replay = new Replay(tree, sessions, (chain.snapshot?.zxid ?? null) as Zxid | null);
  const digests = new Map<number, bigint>();
  const noteDigest = (): unknown =>
    digestsAt.includes(replay.lastZxid) && digests.set(replay.lastZxid, treeDigest(tree));
  let stated: bigint | null = null;
  noteDigest();
  try {
    for (const { log, run } of chain.links.filter((link) => link.run.first.zxid <= until))
      await readRun(log.path, run, onRead, (entry, byte) => {
        const zxid = numberAt(entry, ZXID_OFFSET);
        if (zxid <= replay.lastZxid || zxid > until) return;
        replay.accept(without.includes(zxid) ? asFailed(entry) : entry, log.path, byte);
        noteDigest();
        if (zxid === chain.last && zxid >= exactFrom(chain) && without.length === 0) stated = digestIn(entry);
      });
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    if (error.code === 'noSnapshot') return null;
  }
  const { lastZxid } = replay;
  const fitsDigest = stated === null ? null : stated === (digests.get(lastZxid) ?? treeDigest(tree));
  if (chain.snapshot === null && fitsDigest === false) return null;
  const heavy = heavySessions(tree, options.limit);
  return { tree, sessions, lastZxid, digests, fitsDigest, heavy, voters: votersIn(tree) };
}

/** Loads sessions and tree, whose checksum the scan has tested, and ignores what follows them. */
async function load(
  tree: DataTree,
  snapshot: SnapshotScan,
  onRead: ScanOptions['onRead'],
): Promise<Map<SessionId, number> | null> {
  const reader = new SnapshotReader(tree, 'stream');
  let header = FILE_HEADER_BYTES;
  try {
    for await (const chunk of unpackedChunks(snapshot, onRead)) {
      reader.push(chunk.subarray(header));
      header = Math.max(0, header - chunk.length);
      if (reader.done) break;
    }
    return new Map(reader.finish().sessions.map(({ sessionId, timeoutMs }) => [sessionId, timeoutMs]));
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
}

/** Returns a failed write with the header of this entry. It uses up the zxid and changes nothing. */
function asFailed(entry: Uint8Array): Uint8Array {
  const failed = Buffer.alloc(TXN_HEADER_BYTES + 4, 0xff);
  failed.set(entry.subarray(0, TYPE_OFFSET));
  failed.writeInt32BE(OpCode.error, TYPE_OFFSET);
  return failed;
}

function digestIn(entry: Uint8Array): bigint | null {
  try {
    const { digest } = readEntry(new ByteReader(entry));
    return digest?.version === DIGEST_VERSION ? digest.treeDigest : null;
  } catch (error) {
    if (error instanceof JuteError) return null;
    throw error;
  }
}

function heavySessions(tree: DataTree, limit: number): Map<SessionId, HeavySession> {
  const heavy = new Map<SessionId, HeavySession>();
  for (const owner of tree.owners()) {
    const paths = tree.ephemeralsOf(owner);
    const bytes = paths.reduce((sum, path) => sum + 4 + Buffer.byteLength(path), CLOSE_SESSION_BYTES);
    if (bytes > limit)
      heavy.set(owner as SessionId, { ephemerals: paths.length, bytes, path: paths[0] ?? '' });
  }
  return heavy;
}

function votersIn(tree: DataTree): number | null {
  const node = tree.find('/zookeeper/config');
  const text = node === NO_NODE ? '' : Buffer.from(tree.data(node) ?? []).toString();
  return (
    text.split('\n').filter((line) => /^server\.\d+=/.test(line) && !/:observer/.test(line)).length || null
  );
}
