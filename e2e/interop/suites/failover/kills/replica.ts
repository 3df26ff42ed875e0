import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import { treeDigest } from '@vivarium/engine';
import { type Ensemble, fourLetterWord } from '../../../../harness/index.ts';
import type { Onlooker } from './onlooker.ts';

/** Members record a tree digest at every zxid that is a multiple of this number. */
const DIGESTED_EVERY = 128;
const HASH_TRIES = 100;
const HASH_PAUSE_MS = 50;

/**
 * Creates `count` nodes below `top`, and exercises every kind of write on the tree: create, setData, delete, multi,
 * setACL and ephemeral nodes.
 */
export async function makeTree(address: string, top: string, count: number): Promise<void> {
  const client = new ZooKeeper(address, { sessionTimeoutMs: 10_000 });
  try {
    await client.connect();
    await client.create(top, 'top');
    for (let at = 0; at < count; at += 1) {
      const path = `${top}/n${at}`;
      await client.create(path, `value ${at}`);
      if (at % 2 === 0) await client.setData(path, `changed ${at}`);
      if (at % 3 === 0) await client.setACL(path, [{ perms: 31, scheme: 'ip', id: '127.0.0.1' }]);
      if (at % 5 === 0)
        await client.multi().create(`${path}/below`, null).setData(path, 'in a multi').commit();
      if (at % 7 === 0 && at % 5 !== 0) await client.delete(path);
      if (at % 11 === 0) await client.create(`${top}/e`, 'gone', { mode: 'ephemeralSequential' });
    }
  } finally {
    await client.close();
  }
}

/**
 * Compares the observer tap's copy of the tree with the tree that a client reads, node by node. Also compares the
 * copy's digest with the leader's digest for the same zxid.
 */
export async function compareReplica(ensemble: Ensemble, onlooker: Onlooker): Promise<void> {
  const client = new ZooKeeper(ensemble.address, { sessionTimeoutMs: 10_000 });
  try {
    await client.connect();
    const leader = await ensemble.untilLed();
    const digest = await fillUp(client, onlooker, leader.server.port, leader.kind === 'apache');
    const ours = treeDigest(onlooker.tree);
    if (digest !== undefined && BigInt.asUintN(64, BigInt(digest)) !== BigInt.asUintN(64, ours))
      throw new Error(`digest ${digest} of the leader, ${ours} of the replica`);
    if (digest === undefined && leader.kind === 'apache') throw new Error('the leader tells no digest');
    const wrong: string[] = [];
    await compareNode(client, onlooker, '/', wrong);
    if (wrong.length > 0) throw new Error(wrong.slice(0, 10).join('\n'));
  } finally {
    await client.close();
  }
}

/** Writes until the zxid is a multiple of `DIGESTED_EVERY`; resolves with the leader's tree digest for that zxid. */
async function fillUp(
  client: ZooKeeper,
  onlooker: Onlooker,
  port: number,
  isTold: boolean,
): Promise<string | undefined> {
  const scratch = '/digested';
  const found = await client.exists(scratch);
  let zxid =
    found === null
      ? (await client.create(scratch, '')).stat.czxid
      : (await client.setData(scratch, '')).mzxid;
  while (zxid % DIGESTED_EVERY !== 0) zxid = (await client.setData(scratch, String(zxid))).mzxid;
  await onlooker.until('the last write', () => onlooker.tree.lastProcessedZxid >= zxid);
  // Only Apache's server records digests, so send `hash` only to an Apache leader (`isTold`). The leader broadcasts a
  // transaction before applying it, so the digest may not exist yet. Retry until it does.
  for (let tries = 0; isTold && tries < HASH_TRIES; tries += 1) {
    const answer = await fourLetterWord(port, 'hash', 5_000);
    const digest = new RegExp(`^${zxid.toString(16)}: (-?\\d+)$`, 'm').exec(answer)?.[1];
    if (digest !== undefined) return digest;
    await delay(HASH_PAUSE_MS);
  }
  return undefined;
}

async function compareNode(
  client: ZooKeeper,
  onlooker: Onlooker,
  path: string,
  wrong: string[],
): Promise<void> {
  const { tree } = onlooker;
  const [read, { children }] = await Promise.all([client.getData(path), client.getChildren(path)]);
  const node = tree.find(path);
  const isOwnEach = path.startsWith('/zookeeper');
  const theirs = JSON.stringify([text(read.data), shown(read.stat), children.sort()]);
  const ours =
    node < 0
      ? 'nothing'
      : JSON.stringify([text(tree.data(node)), shown(tree.stat(node)), tree.children(node).sort()]);
  // Ignore differences in `/zookeeper` and below, because each member writes these nodes locally. For example, the
  // configuration node carries the member's start time.
  if (!isOwnEach && theirs !== ours) wrong.push(`${path}: ${theirs} of the ensemble, ${ours} of the replica`);
  for (const name of children)
    await compareNode(client, onlooker, path === '/' ? `/${name}` : `${path}/${name}`, wrong);
}

function text(data: Uint8Array | null): string | null {
  return data === null ? null : Buffer.from(data).toString('hex');
}

function shown(stat: object): string {
  return Object.entries(stat)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}
