import { ok, deepStrictEqual as same } from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ZooKeeper } from '@vivarium/client';
import type { BackupsView, ConnectionView, UndoResult } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  Conversation,
  type Ensemble,
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  prepareEnsemble,
  prepareServer,
  type RunningServer,
  run,
  type ServerKind,
  startEnsemble,
  vivariumCommand,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';

const APACHE = NEWEST_KIND;
export const KAZOO = fileURLToPath(new URL('../kazoo/keeps_running.py', import.meta.url));
const SECRET = [
  { scheme: 'world', id: 'anyone', perms: 25 },
  { scheme: 'ip', id: '10.0.0.1', perms: 31 },
];
const PATIENCE_MS = 120_000;
const guard = { reviewed: true };

/** Data, ACL and stat of each znode that is no ephemeral. */
type Tree = Record<string, string>;

/** Three members of Apache lose a subtree and then all their disks, and are restored. */
export const restoreSuite: Suite = {
  name: 'restore',
  tag: 'ci',
  async run(report) {
    await Promise.all([NEWEST_APACHE, '3.4.14'].map(installApacheVersion));
    const ensemble = await startEnsemble({
      members: [APACHE, APACHE, APACHE],
      config: { '4lw.commands.whitelist': 'srvr' },
      label: 'restore',
    });
    const stops: (() => Promise<unknown>)[] = [() => ensemble.end()];
    try {
      await incident(report, ensemble, stops);
    } finally {
      for (const stop of stops.reverse()) await stop();
    }
  },
};

async function incident(report: SuiteReport, ensemble: Ensemble, stops: (() => Promise<unknown>)[]) {
  const client = await connect(ensemble.address);
  stops.push(() => client.close());
  await fill(client);
  const kazoo = new Conversation('/usr/bin/python3', ['-B', KAZOO, ensemble.address]);
  stops.push(() => kazoo.kill());
  const open = async (...flags: string[]) => {
    const vivarium = await Vivarium.connectedTo(ensemble.address, ...flags);
    stops.push(() => vivarium.discard());
    return { dataDir: vivarium.dataDir, api: await DashboardClient.enter(vivarium) };
  };
  const [tapped, plain] = await Promise.all([open('--tap'), open(), kazoo.heard(/connected/, PATIENCE_MS)]);
  const replica = async () => (await tapped.api.get<ConnectionView>('/api/connections')).replica;
  await until('the tap streams', async () => (await replica())?.streaming === true);

  const load = startLoad(client);
  await until('the load writes', async () => (await client.getData('/app/last')).stat.version > 0);
  const [, walked] = await Promise.all([backUp(tapped.api), backUp(plain.api)]).finally(load.stop);
  const queued = await load.stop();
  // The delete is the first write of its second, by the leader's clock, which is also ours.
  const before = await treeOf(client);
  await delay(1_001 - (Date.now() % 1_000));
  const second = new Date().toISOString().replace(/\.\d+/, '');
  for (const path of Object.keys(before).reverse())
    if (path.startsWith('/app/config')) await client.delete(path);
  await client.create('/app/queue/job-', 'late', { mode: 'persistentSequential' });

  await report.check('restores a subtree from a walked backup without a tap, and undoes that', async () => {
    const asked = { path: '/app/config', at: `backup:${walked}` };
    const { digest } = await plain.api.job('/api/past/restore-plan', { ...asked, below: true });
    const body = { ...asked, digest, below: true, typedName: 'config', guard };
    const { undo } = await plain.api.job('/api/past/restore', body);
    const configOf = (tree: Tree) =>
      Object.entries(tree).flatMap(([path, text]) =>
        path.startsWith(asked.path) ? path + text.split('|')[0] : [],
      );
    same(configOf(await treeOf(client)), configOf(before));
    await plain.api.untilDone((await plain.api.post<UndoResult>('/api/undo', { id: undo?.id, guard })).job!);
    same(configOf(await treeOf(client)), []);
  });

  const seen = Number(/\d+/.exec(await kazoo.say('go', /seen \d+/, PATIENCE_MS)));
  const moment = () =>
    tapped.api.get<{ txn: { zxid: string } | null }>('/api/past/moment', { at: String(Date.now()) });
  await until('the history has the write', async () => Number((await moment()).txn?.zxid) >= seen);
  await Promise.all(ensemble.members.map(({ server }) => server.kill()));
  const member = freshDirectory('saved-member');
  cpSync(ensemble.member(3).server.dataDir, member, { recursive: true });
  for (const each of ensemble.members) each.wipe();

  const next = `/app/queue/job-${String(queued).padStart(10, '0')}`;
  const fromTap = await restore(tapped.dataDir, '--at', second);
  await Promise.all([
    report.check(
      'three members serve the second before the delete, also to a client that kept running',
      async () => {
        await startOn(ensemble, fromTap);
        for (const { server } of ensemble.members) same(await withClient(server.address, treeOf), before);
        same(await withClient(ensemble.address, (each) => each.exists('/app/owner')), null);
        ok((await kazoo.say('go', /created \S+\n/, PATIENCE_MS)).includes(next));
      },
    ),
    report.check('members of ours and of 3.4.14 serve the same moment from a member’s folder', async () => {
      const mixed = await prepareEnsemble({
        members: ['vivarium', 'apache-3.4.14', 'vivarium'],
        label: 'restored',
      });
      stops.push(() => mixed.end());
      await startOn(mixed, await restore(member, '--at', second, '--persistent'));
      for (const { server } of mixed.members) same(await withClient(server.address, treeOf), before);
      same(await withClient(mixed.address, enqueue), next);
    }),
  ]);
  const fromBackup = await restore((await tapped.api.get<BackupsView>('/api/backups')).store, '--persistent');
  const kinds: ServerKind[] = ['apache-3.4.14', APACHE, 'vivarium'];
  await Promise.all(
    kinds.map((kind) =>
      report.check(`${kind} starts standalone from the backup that was made under load`, async () => {
        const server = await prepareServer({ kind });
        stops.push(() => server.kill());
        copyTo(server, fromBackup);
        await server.start();
        await withClient(server.address, expectOneMoment);
      }),
    ),
  );
}

export async function fill(client: ZooKeeper): Promise<void> {
  for (const path of ['/app', '/app/config', '/app/queue', '/app/last']) await client.create(path, '0');
  await client.create('/app/box', '', { mode: 'container' });
  await client.create('/app/box/inside', 'kept');
  for (let n = 0; n < 30; n += 1)
    await client.create(`/app/config/key-${n}`, `值 ${n}`, n % 2 ? { acl: SECRET } : {});
}

/** Creates sequential znodes, deletes all but the newest, and counts them in /app/last, each step as one transaction. */
export function startLoad(client: ZooKeeper): { stop: () => Promise<number> } {
  let isStopped = false;
  const done = (async () => {
    let count = 0;
    for (; !isStopped; count += 1) {
      const older = `/app/queue/job-${String(count - 1).padStart(10, '0')}`;
      const step = client
        .multi()
        .create('/app/queue/job-', '', { mode: 'persistentSequential' })
        .setData('/app/last', String(count + 1));
      await (count === 0 ? step : step.delete(older)).commit();
      await delay(5);
    }
    return count;
  })();
  return {
    stop() {
      isStopped = true;
      return done;
    },
  };
}

/** Checks that the counter of the load, its znodes and the parent's sequence agree. */
async function expectOneMoment(client: ZooKeeper): Promise<void> {
  const count = Number(Buffer.from((await client.getData('/app/last')).data ?? []).toString());
  ok(count > 0);
  same((await client.getChildren('/app')).children.sort(), ['box', 'config', 'last', 'queue']);
  same((await client.getChildren('/app/queue')).children, [`job-${String(count - 1).padStart(10, '0')}`]);
  same(await enqueue(client), `/app/queue/job-${String(count).padStart(10, '0')}`);
  same((await client.getData('/zookeeper/config')).stat.dataLength, 0);
}

async function enqueue(client: ZooKeeper): Promise<string> {
  return (await client.create('/app/queue/job-', '', { mode: 'persistentSequential' })).path;
}

export async function treeOf(client: ZooKeeper): Promise<Tree> {
  await client.sync('/');
  const tree: Tree = {};
  const paths = ['/app'];
  for (const path of paths) {
    const [{ data, stat }, { acl }, { children }] = await Promise.all([
      client.getData(path),
      client.getACL(path),
      client.getChildren(path),
    ]);
    if (stat.ephemeralOwner !== 0n) continue;
    // Removing an ephemeral leaves the number of children ever created as it is.
    const stats = [
      stat.czxid,
      stat.mzxid,
      stat.ctime,
      stat.mtime,
      stat.version,
      stat.cversion + stat.numChildren,
    ];
    tree[path] = `${Buffer.from(data ?? [])} ${JSON.stringify(acl)}|${stats}`;
    paths.push(...children.sort().map((name) => `${path}/${name}`));
  }
  return tree;
}

/** Makes a backup on a dashboard, and returns its id once it is verified. */
export async function backUp(api: DashboardClient): Promise<string> {
  await until('the dashboard has a session', () =>
    api.get('/api/tree/node', { path: '/app/last' }).then(Boolean, () => false),
  );
  let view = await api.post<BackupsView>('/api/backups/start', {});
  await until('the backup ends', async () => {
    view = await api.get<BackupsView>('/api/backups');
    return view.running === null;
  });
  same([view.lastFailure, view.backups[0]?.state], [null, 'verified']);
  return view.backups[0]!.id;
}

export async function restore(...args: string[]): Promise<string> {
  const to = join(freshDirectory('restored'), 'data');
  const { code, stderr } = await run(vivariumCommand.file, [
    ...vivariumCommand.args,
    'restore',
    ...args,
    '--to',
    to,
  ]);
  same([code, stderr], [0, '']);
  return to;
}

function copyTo({ dataDir }: RunningServer, restored: string): void {
  cpSync(join(restored, 'version-2'), join(dataDir, 'version-2'), { recursive: true });
}

export async function startOn(ensemble: Ensemble, restored: string): Promise<void> {
  for (const { server } of ensemble.members) {
    copyTo(server, restored);
    server.launch();
  }
  await ensemble.untilServing(PATIENCE_MS);
}

export async function connect(address: string): Promise<ZooKeeper> {
  const client = new ZooKeeper(address, { requestDeadlineMs: PATIENCE_MS });
  await client.connect();
  return client;
}

export async function withClient<T>(address: string, use: (client: ZooKeeper) => Promise<T>): Promise<T> {
  const client = await connect(address);
  return use(client).finally(() => client.close());
}
