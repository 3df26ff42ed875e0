import { strict as assert } from 'node:assert';
import { createHash } from 'node:crypto';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ZooKeeper } from '@vivarium/client';
import type {
  AclResult,
  BackupsView,
  ChildrenPage,
  Fault,
  HealthView,
  NodeView,
  SetResult,
  UndoOffer,
} from '@vivarium/contract';
import { AddWatchMode, OpCode } from '@vivarium/jute';
import { englishReason } from '@vivarium/timeline';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freshDirectory, Keeper, run, startServer, vivariumCommand } from '../../harness/index.ts';
import { int, RawSession, text } from '../../harness/raw-session.ts';
import { type RealKeeper, startRealKeeper } from '../../harness/real-keeper.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { requirePackages } from '../debian-packages.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { creation, undo } from './dashboard-edits.ts';

const READ_TREE = fileURLToPath(new URL('../kazoo/read_tree.py', import.meta.url));
const guard = { reviewed: true };
const LOGIN = 'ops:secret';
const OPEN = { scheme: 'world', id: 'anyone', perms: 31 };
const OPS = { scheme: 'digest', id: `ops:${createHash('sha1').update(LOGIN).digest('base64')}`, perms: 31 };
const TEXTS = { '/': 'top', '/tables': '', '/tables/events': 'one', '/tables/订单': '二' };

type Tree = Record<string, { readonly text: string; readonly acl: readonly string[] } | 'denied'>;

/** Keeper stores no entry for an open znode. */
const treeOf = (acl: readonly string[] = []): Tree =>
  Object.fromEntries(Object.entries(TEXTS).map(([path, text]) => [path, { text, acl }]));

/** Uses the dashboard on a real ClickHouse Keeper, and reads each result back with kazoo. */
export const keeperSuite: Suite = {
  name: 'ClickHouse Keeper',
  tag: 'ci',
  async run(report) {
    await requirePackages({ 'python3-pip': '/usr/bin/pip3' });
    const keeper = await startRealKeeper();
    report.note(`ClickHouse Keeper ${keeper.release}`);
    const backups = freshDirectory('backups');
    const vivarium = await Vivarium.connectedTo(keeper.address, '--backup-to', backups);
    try {
      const api = await DashboardClient.enter(vivarium);
      await until('the dashboard has a session', () => nodeAt(api, '/').then(Boolean, () => false));
      await checkRecognition(report, api, keeper.address);
      await checkEdits(report, api, keeper.address);
      await checkAcls(report, api, keeper.address);
      await checkBackup(report, api, backups);
      await report.check('the mock of this release has the same flags, ACLs and watch events', () =>
        compareWithMock(keeper),
      );
    } finally {
      await vivarium.discard();
      await keeper.stop();
    }
  },
};

async function readWithKazoo(address: string, top: string, ...logins: string[]): Promise<Tree> {
  const { code, stdout, stderr } = await run('/usr/bin/python3', [READ_TREE, address, top, ...logins]);
  assert.equal(code, 0, stderr);
  return JSON.parse(stdout);
}

function nodeAt(api: DashboardClient, path: string): Promise<NodeView> {
  return api.get('/api/tree/node', { path });
}

async function errorCodeOf(api: DashboardClient, route: string, body: object): Promise<string> {
  return ((await (await api.send(route, body)).json()) as Fault).code;
}

async function checkRecognition(report: SuiteReport, api: DashboardClient, address: string): Promise<void> {
  await report.check('it is recognized without srvr, and is not called unreachable', async () => {
    const view = await api.until('a poll', ({ members }) => members[0]?.reason != null);
    assert.equal(view.members[0]?.version, 'ClickHouse Keeper');
    assert.match(englishReason(view.members[0]!.reason!), /^srvr is not in four_letter_word_allow_list/);
    assert.deepEqual(view.standing.verdict, { kind: 'unknown', isBlocked: true });
    const flags = ['--connect', address, '--admin-port', '0', '--json'];
    const { stdout, stderr } = await run(vivariumCommand.file, [...vivariumCommand.args, 'doctor', ...flags]);
    assert.notEqual(stdout, '', stderr);
    const { findings } = JSON.parse(stdout) as Pick<HealthView, 'findings'>;
    assert.deepEqual(
      findings.filter(({ level }) => level === 'now'),
      [],
    );
  });
  await report.check(
    'a container and a write in /keeper are rejected, and the session survives',
    async () => {
      await api.post('/api/tree/create', { ...creation('/alive', 'x'), kind: 'ephemeral' });
      const container = { ...creation('/container', ''), kind: 'container' };
      assert.equal(await errorCodeOf(api, '/api/tree/create', container), 'UNIMPLEMENTED');
      assert.equal(
        await errorCodeOf(api, '/api/tree/create', creation('/keeper/a', '')),
        'KEEPER_SYSTEM_TREE',
      );
      assert.deepEqual(await readWithKazoo(address, '/alive'), { '/': { text: 'x', acl: [] } });
    },
  );
}

async function checkEdits(report: SuiteReport, api: DashboardClient, address: string): Promise<void> {
  await report.check('create and browse', async () => {
    for (const [path, text] of Object.entries(TEXTS))
      await api.post('/api/tree/create', creation(path === '/' ? '/app' : `/app${path}`, text));
    assert.deepEqual(await readWithKazoo(address, '/app'), treeOf());
    const { rows } = await api.get<ChildrenPage>('/api/tree/children', { path: '/app/tables' });
    assert.deepEqual(rows.map(({ name }) => name).sort(), ['events', '订单']);
    const { data, acl } = await nodeAt(api, '/app/tables/订单');
    assert.deepEqual([data, acl], [Buffer.from('二').toString('base64'), [OPEN]]);
  });
  await report.check('edit and undo', async () => {
    const path = '/app/tables/events';
    const { version, czxid } = (await nodeAt(api, path)).stat;
    const set = await api.post<SetResult>('/api/tree/set', {
      path,
      version,
      czxid,
      data: btoa('two'),
      guard,
    });
    assert.deepEqual(await readWithKazoo(address, path), { '/': { text: 'two', acl: [] } });
    await undo(api, set.undo);
    assert.deepEqual(await readWithKazoo(address, '/app'), treeOf());
  });
  await report.check('copy, delete and undo', async () => {
    await api.job('/api/bulk/copy', { kind: 'copy', path: '/app', target: '/copy', guard });
    assert.deepEqual(await readWithKazoo(address, '/copy'), treeOf());
    const { id, digest } = await api.job('/api/bulk/delete-plan', { path: '/copy' });
    const deleted = await api.job('/api/bulk/delete', { plan: id, digest, typedName: 'copy', guard });
    assert.deepEqual(await readWithKazoo(address, '/copy'), {});
    await undo(api, deleted.undo);
    assert.deepEqual(await readWithKazoo(address, '/copy'), treeOf());
  });
}

async function checkAcls(report: SuiteReport, api: DashboardClient, address: string): Promise<void> {
  const path = '/copy/tables/events';
  const setAcl = async (acl: readonly object[]): Promise<UndoOffer | null | undefined> => {
    const { aversion, czxid } = (await nodeAt(api, path)).stat;
    const body = { path, acl, aversion, czxid, guard: { ...guard, lockOut: true } };
    return (await api.post<AclResult>('/api/tree/acl', body)).undo;
  };
  const stored = `digest:${OPS.id}:31`;
  await report.check('an ACL that keeps the open entry is shown as stored, and undone', async () => {
    const offer = await setAcl([OPEN, OPS]);
    assert.deepEqual((await nodeAt(api, path)).acl, [OPEN, OPS]);
    const acl = ['world:anyone:31', stored];
    assert.deepEqual(await readWithKazoo(address, path), { '/': { text: 'one', acl } });
    await undo(api, offer);
    assert.deepEqual(await readWithKazoo(address, '/copy'), treeOf());
  });
  await report.check('a digest ACL admits only its user', async () => {
    await setAcl([OPS]);
    assert.deepEqual(await readWithKazoo(address, path), { '/': 'denied' });
    assert.deepEqual(await readWithKazoo(address, path, LOGIN), { '/': { text: 'one', acl: [stored] } });
    await api.post('/api/identity', { scheme: 'digest', auth: LOGIN });
    await setAcl([OPEN]);
    assert.deepEqual(await readWithKazoo(address, '/copy'), treeOf());
  });
}

function checkBackup(report: SuiteReport, api: DashboardClient, backups: string): Promise<void> {
  return report.check('Apache’s server starts from a backup with the same tree', async () => {
    await api.post('/api/backups/start', {});
    const view = await until('the backup ends', async () => {
      const current = await api.get<BackupsView>('/api/backups');
      return current.running === null && current;
    });
    const [backup] = view.backups;
    assert.deepEqual(
      [view.lastFailure, backup?.state, backup?.server],
      [null, 'verified', 'ClickHouse Keeper'],
    );
    const dir = freshDirectory('from-backup');
    cpSync(join(backups, backup!.id), join(dir, 'data'), { recursive: true });
    const apache = await startServer({ kind: 'apache', dir });
    try {
      for (const top of ['/app', '/copy'])
        assert.deepEqual(await readWithKazoo(`127.0.0.1:${apache.port}`, top), treeOf(['world:anyone:31']));
    } finally {
      await apache.stop();
    }
  });
}

async function compareWithMock({ address, release }: RealKeeper): Promise<void> {
  const backend = await startServer({ kind: 'vivarium' });
  const mock = await Keeper.start({ backend: backend.port, release, allowed: [] });
  try {
    assert.deepEqual(await behaviorOf(`127.0.0.1:${mock.port}`), await behaviorOf(address));
  } finally {
    await mock.close();
    await backend.stop();
  }
}

/** Collects the replies in which Keeper's releases differ. */
async function behaviorOf(address: string): Promise<object> {
  const client = new ZooKeeper(address);
  // Without `ftfl`, our client does not send a recursive watch.
  const watcher = await RawSession.open(Number(address.split(':')[1]));
  try {
    const { data: flags } = await client.getData('/keeper/feature_flags');
    const ip = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
    await client.create('/acls');
    const acls = [];
    for (const acl of [
      [OPEN],
      [OPEN, OPS],
      [OPEN, ip],
      [{ ...OPEN, perms: 17 }, OPS],
      [{ ...OPEN, perms: 17 }, ip],
    ]) {
      const { path } = await client.create('/acls/n-', '', { acl, mode: 'persistentSequential' });
      acls.push((await client.getACL(path)).acl);
    }
    await watcher.request(
      OpCode.addWatch,
      Buffer.concat([text('/acls'), int(AddWatchMode.persistentRecursive)]),
    );
    await client.setData('/acls/n-0000000000', 'changed');
    const event = await until('a watch event', () => watcher.events[0]);
    return { flags: [...(flags ?? [])], acls, event };
  } finally {
    watcher.abandon();
    await client.close();
  }
}
