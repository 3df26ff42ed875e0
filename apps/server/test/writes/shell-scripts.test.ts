// The shell's writes have an undo, and must still give scripts the results of zkCli.sh.
import { ZooKeeper } from '@vivarium/client';
import type { AuditPage, ShellResult, UndoResult } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { seeds } from '../../../../e2e/harness/runs.ts';
import { Asker } from '../asker.ts';
import { startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { DashboardProcess } from '../dashboard-process.ts';
import { seeded } from '../seeded.ts';
import type { OnRequest } from '../slow-link.ts';
import { Rival } from './plans/rival.ts';
import { entriesOf, OPEN, plant, readTree, type Tree } from './plans/trees.ts';

const NAMES = ['', '/a', '/b', '/a/x', '/a/y', '/b/x'];

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;
let onRequest: OnRequest = async () => undefined;
let session: string | null = null;
let tests = 0;
let top: string;
let before: Tree;

beforeAll(async () => {
  dashboard = await startTestDashboard({ onRequest: (request) => onRequest(request) });
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
  await zk.connect();
});
beforeEach(async () => {
  tests += 1;
  top = `/top${tests}`;
  before = Object.fromEntries(NAMES.map((name) => [top + name, { data: 'old', acl: OPEN }]));
  await plant(zk, before);
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

async function run(line: string): Promise<ShellResult> {
  const result = (await asker.post('/api/shell', { session, line })).json<ShellResult>();
  session = result.session;
  onRequest = async () => undefined;
  return result;
}

const errorsOf = ({ lines }: ShellResult): unknown[] => lines.filter(({ stream }) => stream === 'err');

async function undo(result: ShellResult, by = asker): Promise<void> {
  const { job } = (await by.post('/api/undo', { id: result.undo?.id })).json<UndoResult>();
  expect(await by.until(job ?? '')).toMatchObject({ state: 'done', fault: null });
}

describe('a script’s deleteall', () => {
  it.each(seeds(6))(
    'deletes a subtree that others change, and its undo has their writes: seed %i',
    async (seed) => {
      const draw = seeded(seed);
      const rival = new Rival(zk);
      onRequest = async (request) => {
        const opCode = request.readInt32BE(4);
        if ((opCode !== OpCode.delete && opCode !== OpCode.sync) || rival.writes >= 8 || draw(3) === 0)
          return;
        const op = (['set', 'set', 'child', 'acl', 'replace'] as const)[draw(5)] ?? 'set';
        await rival.write(op, top + NAMES[draw(NAMES.length)], opCode === OpCode.delete);
      };
      const result = await run(`deleteall ${top}`);
      expect([errorsOf(result), await zk.exists(top)]).toEqual([[], null]);
      await undo(result);
      const end = await readTree(zk, top);
      expect(rival.writes).toBeGreaterThan(0);
      expect(rival.lostIn(end)).toEqual([]);
      expect(Object.keys(end)).toEqual(expect.arrayContaining(Object.keys(before)));
    },
  );

  it.each([
    ['', ['', '/a', '/a/x']],
    ['/a/x', NAMES],
  ])('of top%s keeps a znode that is written before each of its deletes, and fails', async (name, left) => {
    const rival = new Rival(zk);
    onRequest = async (request) => {
      if (request.readInt32BE(4) === OpCode.delete) await rival.write('set', `${top}/a/x`, true);
    };
    const result = await run(`deleteall ${top}${name}`);
    expect([errorsOf(result).length, result.exitCode]).toEqual([1, 1]);
    expect(Object.keys(await readTree(zk, top)).sort()).toEqual(left.map((each) => top + each).sort());
    if (left !== NAMES) await undo(result);
    const busy = `${top}/a/x`;
    expect(await readTree(zk, top)).toEqual({ ...before, [busy]: { acl: OPEN, ...rival.wrote.get(busy) } });
  });

  it('reports a failure if a child is created before each delete, and can be undone', async () => {
    const rival = new Rival(zk);
    onRequest = async (request) => {
      if (request.readInt32BE(4) === OpCode.delete && request.subarray(12, -4).toString() === `${top}/b`)
        await rival.write('child', `${top}/b`, true);
    };
    const result = await run(`deleteall ${top}`);
    expect([errorsOf(result).length, result.exitCode]).toEqual([1, 1]);
    await undo(result);
    expect(await readTree(zk, top)).toEqual({ ...before, ...Object.fromEntries(rival.wrote) });
  });

  it.each([
    [1, ['', '/b', '/b/x']],
    [2, ['', '/a', '/a/x', '/a/y', '/b', '/b/x']],
  ])(
    'with -b %i leaves the transactions that have a denied delete, or depend on one',
    async (batch, left) => {
      await zk.setACL(`${top}/b`, entriesOf('world:anyone:crwa'));
      const result = await run(`deleteall ${top} -b ${batch}`);
      expect([errorsOf(result).length, result.exitCode]).toEqual([1, 1]);
      expect(Object.keys(await readTree(zk, top))).toEqual(left.map((name) => top + name));
    },
  );

  it('of / deletes the znode of a chroot, and can be undone', async ({ onTestFinished }) => {
    const below = await DashboardProcess.begin(
      { member: dashboard.member + top },
      `${dashboard.dataDir}/below`,
    );
    onTestFinished(() => below.kill());
    const asked = { session: null, line: 'deleteall /', guard: { reviewed: true, confirm: '/zookeeper' } };
    const result = (await below.asker.post('/api/shell', asked)).json<ShellResult>();
    expect([errorsOf(result), await zk.exists(top)]).toEqual([[], null]);
    await undo(result, below.asker);
    expect(await readTree(zk, top)).toEqual(before);
  });
});

it('a script’s setAcl -R raises the version of an equal ACL', async () => {
  await run(`setAcl -R ${top} ${OPEN}`);
  for (const path of Object.keys(before)) expect((await zk.exists(path))?.aversion).toBe(1);
});

it.each([
  ['set PATH/missing new', 'NONODE'],
  ['delete PATH/missing', 'NONODE'],
  [`setAcl PATH/missing ${OPEN}`, 'NONODE'],
  ['set -v 9 PATH/a new', 'BADVERSION'],
  ['set -v 9 PATH/b new', 'NOAUTH'],
  ['delete -v 9 PATH/b/x', 'NOAUTH'],
  [`setAcl -v 9 PATH/b ${OPEN}`, 'NOAUTH'],
])('%s fails with %s, and has an audit record', async (line, code) => {
  await zk.setACL(`${top}/b`, entriesOf('world:anyone:r'));
  expect((await run(line.replace('PATH', top))).code).toBe(code);
  const [record] = (await asker.get('/api/audit')).json<AuditPage>().records;
  expect(record).toMatchObject({ path: expect.stringContaining(`${top}/`), outcome: code, undo: null });
});

it('/api/identity rejects unknown query parameters', async () => {
  expect((await asker.get('/api/identity?_=1')).status).toBe(400);
});
