import { DAY_MS } from '@vivarium/timeline';
import { int, long, text } from '../harness/raw-session.ts';

export interface SeedNode {
  readonly data?: string;
  readonly version?: number;
  /** Number of children that were ever created; a snapshot stores this instead of a Stat's `cversion`. */
  readonly created?: number;
  /** Default: 1. */
  readonly ageDays?: number;
}

/** Znodes by path, parents first. */
export type SeedTree = Readonly<Record<string, SeedNode>>;

/** The same for all snapshots, so that members that are seeded one by one agree on the times of their znodes. */
const START_MS = Date.now();
const ADLER_MODULUS = 65_521;
const BUILT_IN: SeedTree = { '': {}, '/zookeeper': {}, '/zookeeper/quota': {} };

/** Encodes a snapshot file without sessions, in which all znodes have the same ACL. */
export function seedSnapshot(zxid: bigint, tree: SeedTree, acl: Buffer): Buffer {
  const header = [Buffer.from('ZKSN'), int(2), long(-1n), int(0), int(1), long(1n), acl];
  const nodes = Object.entries({ ...BUILT_IN, ...tree }).map(([path, node]) => {
    const { data = '', version = 0, created = 0, ageDays = 1 } = node;
    const time = long(BigInt(Math.round(START_MS - ageDays * DAY_MS)));
    const counters = [int(version), int(created), int(0)];
    const stat = [long(zxid), long(zxid), time, time, ...counters, long(0n), long(zxid)];
    return Buffer.concat([text(path), text(data), long(1n), ...stat]);
  });
  const body = Buffer.concat([...header, ...nodes, text('/')]);
  return Buffer.concat([body, long(adler32(body)), text('/')]);
}

function adler32(bytes: Buffer): bigint {
  let low = 1;
  let high = 0;
  for (const byte of bytes) {
    low = (low + byte) % ADLER_MODULUS;
    high = (high + low) % ADLER_MODULUS;
  }
  return BigInt(high * 0x10000 + low);
}
