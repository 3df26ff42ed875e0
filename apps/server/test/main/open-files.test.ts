import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { historyOf, locateFiles } from '@vivarium/backups';
import { ZooKeeper } from '@vivarium/client';
import type {
  ActivityPage,
  ChildrenPage,
  ListingView,
  MomentView,
  NodeView,
  OpenedCopyView,
} from '@vivarium/contract';
import { SnapshotWriter } from '@vivarium/engine';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { hex64, type Zxid } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openFiles } from '../../src/main/open-files.ts';
import { Asker } from '../asker.ts';

const dir = mkdtempSync(join(tmpdir(), 'vivarium-open-'));
const SECRET_ACL = [{ perms: 31, scheme: 'digest', id: 'app:WU6ia2Ho1xWtyKQ0dJmGQzVzPCo=' }];
/** The zxid at which `/app/n` got each value from 0 to 9. */
const zxids: number[] = [];
let files: Awaited<ReturnType<typeof openFiles>>;
let asker: Asker;

/** Writes a folder with a real member, and damaged variants of it. */
async function writeFolders(): Promise<string[]> {
  const config = { dataDir: join(dir, 'whole'), clientPortAddress: '127.0.0.1', clientPort: '0' };
  const server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  const client = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  await client.connect();
  for (const path of ['/app', '/app/n', '/app/gone']) await client.create(path, 'first');
  await client.create('/app/secret', 'hidden', { acl: SECRET_ACL });
  for (let n = 0; n < 10; n++) zxids.push((await client.setData('/app/n', `value ${n}`)).mzxid);
  await client.delete('/app/gone');
  await client.close();
  await server.stop();

  const [whole] = (await locateFiles(config.dataDir)).members;
  const log = whole!.logs[0]!;
  const logBytes = readFileSync(log.path);
  const snapshotAt = async (n: number): Promise<Uint8Array> => {
    const state = await historyOf(whole!).stateAt(zxids[n] as Zxid);
    return new SnapshotWriter(state!.tree, [], state!.zxid).next(1_000_000).bytes;
  };
  const nameAt = (n: number): string => `snapshot.${zxids[n]!.toString(16)}`;
  const folder = (name: string, content: Record<string, Uint8Array | string>): void => {
    mkdirSync(join(dir, name, 'version-2'), { recursive: true });
    for (const [file, bytes] of Object.entries(content))
      writeFileSync(join(dir, name, 'version-2', file), bytes);
  };
  const cut = logBytes.subarray(0, logBytes.indexOf('value 5'));
  const flipped = Buffer.from(logBytes);
  flipped.write('V', flipped.indexOf('value 5'));
  const early = { [nameAt(0)]: await snapshotAt(0) };
  // A snapshot that began at value 2 and ended at value 7, as Apache writes them.
  const fuzzy = { [nameAt(2)]: await snapshotAt(7) };
  folder('torn', { ...early, [log.name]: cut });
  folder('flipped', { ...early, [log.name]: flipped, [nameAt(8)]: 'ZKSN' });
  folder('logs-alone', { [log.name]: logBytes, currentEpoch: '0' });
  const tail = logBytes.subarray(logBytes.indexOf('value 0') + 'value 0'.length + 5);
  const lateLog = { [`log.${zxids[1]!.toString(16)}`]: Buffer.concat([logBytes.subarray(0, 16), tail]) };
  folder('no-snapshot', { ...lateLog, currentEpoch: '0' });
  folder('fuzzy', { ...fuzzy, ...lateLog });
  folder('fuzzy-and-older', { ...early, ...fuzzy, ...lateLog });
  writeFileSync(join(dir, 'renamed'), gzipSync(await snapshotAt(3)));
  cpSync(join(dir, 'torn'), join(dir, '副本 1'), { recursive: true });
  return ['torn', ...readdirSync(dir)].map((name) => join(dir, name));
}

beforeAll(async () => {
  files = await openFiles({ paths: await writeFolders(), port: 0, print: () => undefined });
  const { origin } = new URL(files.url);
  const cookie = (await fetch(files.url)).headers.get('set-cookie')?.split(';', 1)[0] ?? '';
  asker = Asker.of(origin, { cookie, origin });
});

afterAll(async () => {
  await files.close();
  rmSync(dir, { recursive: true });
});

async function get<T>(copy: string, route: string): Promise<T> {
  const sent = await asker.get(`/api/c/${encodeURIComponent(copy)}/${route}`);
  expect(sent.status, sent.text).toBe(200);
  return sent.json<T>();
}

async function dataOf(copy: string, query = '', path = '/app/n'): Promise<string> {
  return atob((await get<NodeView>(copy, `tree/node?path=${path}${query}`)).data);
}

const treeOf = async (copy: string) => (await get<OpenedCopyView>(copy, 'files/copy')).tree;
const at = (n: number): string => hex64(zxids[n]!);

describe('an intact folder', () => {
  it('loads no tree for the description and for Activity, which names sessions but no hosts', async () => {
    const { logs } = await get<OpenedCopyView>('whole', 'files/copy');
    const page = await get<ActivityPage>(
      'whole',
      `activity?from=${logs?.fromMs}&to=${logs?.toMs}&path=/app/gone`,
    );
    expect(page.entries).toMatchObject([
      { write: { op: 'create', client: { address: null, session: expect.stringMatching(/^0x/) } } },
      { write: { op: 'delete', zxid: hex64(zxids[9]! + 1) } },
    ]);
    expect((await treeOf('whole')).state).toBe('unread');
  });

  it('shows the last tree, whatever its ACLs say', async () => {
    expect(await dataOf('whole')).toBe('value 9');
    expect(await dataOf('whole', '', '/app/secret')).toBe('hidden');
    expect((await treeOf('whole')).last).toMatchObject({ isExact: true, damage: null, skipped: null });
    expect(await get<ListingView>('whole', 'children/listing?path=/app')).toMatchObject({
      state: 'ready',
      total: 2,
    });
    expect((await asker.post('/api/c/whole/tree/find', { name: 'secr' })).json()).toEqual({
      paths: ['/app/secret'],
      isComplete: true,
    });
    expect(await get('whole', 'tree/largest')).toMatchObject({
      subtrees: expect.arrayContaining([{ path: '/app', nodes: 3, bytes: 18 }]),
    });
    expect(await get('whole', 'history?path=/app/gone')).toMatchObject({
      versions: [{ change: 'created' }, { change: 'deleted' }],
    });
  });

  it('shows an earlier moment, and compares it with the last one', async () => {
    expect(await dataOf('whole', `&at=${at(4)}`)).toBe('value 4');
    const { rows } = await get<ChildrenPage>('whole', `past/children?path=/app&at=${at(4)}`);
    expect(rows.map(({ name, since }) => `${name} ${since?.what}`)).toEqual([
      'gone removed',
      'n changed',
      'secret same',
    ]);
  });

  it('searches and exports, with the hashes of digest ids', async () => {
    const run = async (route: string, body: object): Promise<string> => {
      const { id } = await asker.start(`/api/c/whole/${route}`, body);
      await expect.poll(() => get('whole', `jobs/one?id=${id}`)).toMatchObject({ job: { state: 'done' } });
      return id;
    };
    const search = { under: '/', query: 'value 9', in: ['data'], as: 'text', matchCase: true };
    expect(await get('whole', `jobs/items?id=${await run('bulk/search', search)}`)).toMatchObject({
      items: [{ path: '/app/n' }],
    });
    const { text } = await asker.get(
      `/api/c/whole/jobs/file?id=${await run('transfer/export', { path: '/' })}`,
    );
    expect(text).toContain('value 9');
    expect(text).toContain(SECRET_ACL[0]?.id);
  });

  it('has no route that writes, and none without a sign-in', async () => {
    for (const route of ['tree/create', 'tree/delete', 'bulk/delete-plan', 'past/restore', 'transfer/import'])
      expect((await asker.post(`/api/c/whole/${route}`, { path: '/app' })).status, route).toBe(404);
    expect((await fetch(`${asker.base}/api/c/whole/tree/node?path=/`)).status).toBe(401);
  });
});

describe('other copies', () => {
  it.each(['torn', 'flipped', '副本 1'])(
    'shows %s up to the last good transaction, and says so',
    async (copy) => {
      expect(await dataOf(copy)).toBe('value 4');
      expect((await treeOf(copy)).last).toMatchObject({
        zxid: at(4),
        damage: { file: join(dir, copy, 'version-2', 'log.1') },
        skipped: copy === 'flipped' ? expect.stringContaining('snapshot.') : null,
      });
    },
  );

  it('builds a tree from logs alone only if they begin with the first transaction', async () => {
    expect(await dataOf('logs-alone')).toBe('value 9');
    expect((await asker.get('/api/c/no-snapshot/tree/node?path=/')).status).toBe(404);
    expect(await treeOf('no-snapshot')).toMatchObject({ state: 'ready', last: null });
    const { counts } = await get<ActivityPage>('no-snapshot', `activity?from=0&to=${Date.now()}`);
    expect(counts.writes).toBe(10);
  });

  it("does not call a moment inside a snapshot's span exact, unless an older snapshot leads to it", async () => {
    const isFuzzy = async (copy: string, n: number) =>
      (await get<MomentView>(copy, `past/moment?at=${at(n)}`)).isFuzzy === true;
    expect([await isFuzzy('fuzzy', 2), await isFuzzy('fuzzy', 6), await isFuzzy('fuzzy', 7)]).toEqual([
      true,
      true,
      false,
    ]);
    expect(await isFuzzy('fuzzy-and-older', 2)).toBe(false);
    expect(await dataOf('fuzzy-and-older', `&at=${at(2)}`)).toBe('value 2');
    expect(await get('fuzzy', `past/moment?at=${at(0)}`)).toMatchObject({ state: 'tooEarly' });
  });

  it('finds the zxid of a renamed, compressed snapshot in its content', async () => {
    expect(await dataOf('renamed')).toBe('value 3');
    expect((await treeOf('renamed')).last).toMatchObject({ zxid: at(3), atMs: null });
  });

  it('opens the Files page of the newest intact copy first', async () => {
    await expect.poll(() => get('torn', 'files')).toMatchObject({ verdict: { newest: expect.any(String) } });
    const { headers } = await asker.get('/');
    expect(headers.location).toMatch(/^\/c\/(whole|fuzzy[\w-]*|logs-alone)\/files$/);
  });
});
