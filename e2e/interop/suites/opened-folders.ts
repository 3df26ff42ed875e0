import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { createReadStream, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { OpenedCopyView, TextExportedNode } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  run,
  startServer,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite } from '../report.ts';

const VERSIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '3.4.14': {},
  '3.6.4': { 'snapshot.compression.method': 'gz' },
  [NEWEST_APACHE]: { 'snapshot.compression.method': 'snappy' },
};
const PARENTS = 20;
const CHILDREN = 30;

/** Opens the files of Apache's servers, and compares them with what those servers showed. */
export const openedFoldersSuite: Suite = {
  name: 'opened folders',
  tag: 'release',
  async run(report) {
    await Promise.all(Object.keys(VERSIONS).map((version) => report.check(version, () => check(version))));
  },
};

async function check(version: string): Promise<void> {
  await installApacheVersion(version);
  const top = freshDirectory('opened');
  const member = join(top, 'zk');
  const temporary = freshDirectory('opened-temporary');
  mkdirSync(join(member, 'datalog'), { recursive: true });
  const folders = { dataDir: join(member, 'data'), dataLogDir: join(member, 'datalog') };
  const config = { ...folders, snapCount: '200', preAllocSize: '256', forceSync: 'no', ...VERSIONS[version] };
  const server = await startServer({ kind: `apache-${version}`, config });
  const client = new ZooKeeper(server.address);
  const shown: { zxid: string; tree: string[] }[] = [];
  try {
    await client.connect();
    for (const round of ['a', 'b']) {
      await write(client, round);
      const tree = await walk(client, '/app');
      shown.push({ zxid: hex64(client.lastZxid), tree: tree.sort() });
    }
  } finally {
    await server.kill();
    await client.close().catch(() => undefined);
  }
  assert.ok(
    readdirSync(join(folders.dataDir, 'version-2')).length > 3,
    'the server wrote snapshots under load',
  );
  await run('tar', ['-czf', join(top, 'packed.tgz'), '-C', member, '.']);
  await run('python3', ['-m', 'zipfile', '-c', join(top, 'zipped.zip'), folders.dataDir, folders.dataLogDir]);
  const before = await hashesOf(top);
  const paths = [member, join(top, 'packed.tgz'), join(top, 'zipped.zip')];
  const vivarium = await Vivarium.onFiles(top, paths, { TMPDIR: temporary });
  try {
    const entered = await DashboardClient.enter(vivarium);
    for (const name of ['zk', 'packed', 'zipped']) {
      const api = entered.at(name);
      assert.deepEqual(await exported(api, {}), shown[1]?.tree, `${name}: the last tree`);
      assert.deepEqual(
        await exported(api, { at: shown[0]?.zxid }),
        shown[0]?.tree,
        `${name}: an earlier tree`,
      );
      const { last } = (await api.get<OpenedCopyView>('/api/files/copy')).tree;
      assert.deepEqual([last?.zxid, last?.isExact, last?.damage], [shown[1]?.zxid, true, null]);
    }
  } finally {
    await vivarium.stop();
  }
  assert.deepEqual(await hashesOf(top), before);
  assert.deepEqual(readdirSync(temporary), []);
}

/** Writes from many requests at once, so that the tree changes while the server writes its snapshots. */
async function write(client: ZooKeeper, round: string): Promise<void> {
  if (round === 'a') await client.create('/app', '');
  const parents = Array.from({ length: PARENTS }, (_, at) => `/app/${round}${at}`);
  await Promise.all(
    parents.map(async (parent) => {
      await client.create(parent, 'parent');
      await client.create(`${parent}/owner`, 'here', { mode: 'ephemeral' });
      for (let n = 0; n < CHILDREN; n++) {
        await client.create(`${parent}/${n}`, `value ${n}`);
        if (n % 3 === 0) await client.setData('/app', `${parent} ${n}`);
        if (n % 5 === 4) await client.delete(`${parent}/${n - 2}`);
      }
    }),
  );
}

const lineOf = (path: string, data: string, stat: readonly (string | number)[]): string =>
  `${path} ${data} ${stat.join(' ')}`;

async function walk(client: ZooKeeper, path: string): Promise<string[]> {
  const [{ data, stat }, { children }] = await Promise.all([client.getData(path), client.getChildren(path)]);
  const below = await Promise.all(children.map((name) => walk(client, `${path}/${name}`)));
  const zxids = [stat.czxid, stat.mzxid, stat.pzxid].map(hex64);
  const line = lineOf(path, Buffer.from(data ?? []).toString(), [
    ...zxids,
    stat.version,
    stat.cversion,
    stat.mtime,
  ]);
  return [line, ...below.flat()];
}

async function exported(api: DashboardClient, moment: object): Promise<string[]> {
  const { id } = await api.job('/api/transfer/export', { path: '/app', ...moment });
  const lines = (await api.text(`/api/jobs/file?id=${id}`)).trim().split('\n').slice(1, -1);
  return lines
    .map((line) => {
      const { path, text, base64, stat } = JSON.parse(line) as TextExportedNode;
      const { czxid, mzxid, pzxid, version, cversion, mtimeMs } = stat!;
      return lineOf(path, text ?? atob(base64 ?? ''), [czxid, mzxid, pzxid, version, cversion, mtimeMs]);
    })
    .sort();
}

async function hashesOf(folder: string): Promise<string[]> {
  const hashes: string[] = [];
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const found = statSync(join(folder, name));
    const hash = createHash('sha256');
    if (found.isFile()) for await (const chunk of createReadStream(join(folder, name))) hash.update(chunk);
    hashes.push(`${name} ${found.mtimeMs} ${hash.digest('hex')}`);
  }
  return hashes;
}
