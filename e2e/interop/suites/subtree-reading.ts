import { strict as assert } from 'node:assert';
import { BulkReader, type Visit, walk, ZooKeeper } from '@vivarium/client';
import { joinPath, Perms } from '@vivarium/jute';
import {
  fourLetterWord,
  installApacheVersion,
  Keeper,
  NEWEST_KIND,
  type ServerKind,
  startServer,
} from '../../harness/index.ts';
import type { Suite } from '../report.ts';

const SMALL = 600;
/** More than the client accepts in one reply. */
const LARGE = 70;
const LARGE_BYTES = 1_000_000;
const PATIENT = { sessionTimeoutMs: 40_000, requestDeadlineMs: 300_000 };
/** Keeper keeps an entry of this scheme. */
const DENIED = [{ perms: Perms.all, scheme: 'digest', id: 'nobody:AAAAAAAAAAAAAAAAAAAAAAAAAAA=' }];

/** Reads one tree with the reader of subtrees from servers with and without `multiRead`. */
export const subtreeReadingSuite: Suite = {
  name: 'subtree reading',
  tag: 'release',
  async run(report) {
    for (const kind of ['apache-3.4.14', 'apache-3.6.4', NEWEST_KIND, 'vivarium'] as const)
      await report.check(`${kind}: small, large, denied and vanished znodes`, () => readFrom(kind, false));
    await report.check('the mock of Keeper: the same', () => readFrom('vivarium', true));
  },
};

async function readFrom(kind: ServerKind, isKeeper: boolean): Promise<void> {
  if (kind !== 'vivarium') await installApacheVersion(kind.slice('apache-'.length));
  const server = await startServer({ kind });
  const keeper = isKeeper ? await Keeper.start({ backend: server.port }) : null;
  const owner = new ZooKeeper(server.address, PATIENT);
  const client = new ZooKeeper(`127.0.0.1:${(keeper ?? server).port}/app`, PATIENT);
  const received = async () => Number(/Received: (\d+)/.exec(await fourLetterWord(server.port, 'srvr'))?.[1]);
  try {
    // The mock takes minutes for replies of many megabytes.
    const expected = await seed(owner, isKeeper ? 2 : LARGE);
    await client.connect();
    const { state } = client;
    const before = await received();
    assert.deepEqual(await sizesIn(client), expected);
    assert.equal(client.state, state, 'the connection was lost');
    const requests = (await received()) - before;
    assert.equal(requests < SMALL, kind !== 'apache-3.4.14', `${requests} requests`);
  } finally {
    await Promise.all([owner.close(), client.close()]);
    await keeper?.close();
    await server.stop();
  }
}

/** Creates the tree below /app, and returns what `sizesIn` must find. */
async function seed(owner: ZooKeeper, large: number): Promise<Map<string, number | string>> {
  const sizes = new Map<string, number>(['/', '/small', '/tall'].map((path) => [path, 0]));
  for (let at = 0; at < SMALL; at += 1) sizes.set(`/small/节点-${at}`, at);
  for (let at = 0; at < large; at += 1) sizes.set(`/tall/${at}`, LARGE_BYTES);
  await Promise.all(
    [...sizes].map(([path, bytes]) =>
      owner.create(path === '/' ? '/app' : `/app${path}`, new Uint8Array(bytes)),
    ),
  );
  await owner.create('/app/tall/denied', 'secret', { acl: DENIED });
  return new Map<string, number | string>([
    ...sizes,
    ['/tall/denied', 'NOAUTH'],
    ['/small/vanished', 'NONODE'],
  ]);
}

async function sizesIn(client: ZooKeeper): Promise<Map<string, number | string>> {
  const reader = new BulkReader(() => client);
  const visit: Visit<[string, number | string]> = async (path) => {
    const read = await reader.data(path);
    if (typeof read === 'string') return { found: [path, read], next: [] };
    const names = read.stat.numChildren === 0 ? [] : await reader.names(path);
    assert.ok(Array.isArray(names));
    if (path === '/small') names.unshift('vanished');
    return { found: [path, read.data?.length ?? 0], next: names.map((name) => joinPath(path, name)) };
  };
  const sizes = new Map<string, number | string>();
  for await (const { found } of walk(['/'], visit)) for (const [path, size] of found) sizes.set(path, size);
  return sizes;
}
