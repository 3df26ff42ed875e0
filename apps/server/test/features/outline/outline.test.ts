// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type { Change, OutlineView } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { PageClient } from '../../page-client.ts';

let dashboard: TestDashboard;
let page: PageClient;
let other: ZooKeeper;

beforeAll(async () => {
  dashboard = await startTestDashboard();
  page = await PageClient.enter(dashboard.serving);
  other = new ZooKeeper(dashboard.member);
  await other.connect();
  page.socket.send(JSON.stringify({ type: 'look', open: [], focus: null, outline: true }));
});

afterAll(async () => {
  page.socket.close();
  await other.close();
  await dashboard.close();
});

/** Waits until the stream sends an outline of the tree for which `isWanted` returns true. */
async function outline(isWanted: (outline: OutlineView) => boolean): Promise<OutlineView> {
  const fits = (change: Change) => change.kind === 'outline' && isWanted(change.outline);
  const change = await page.change(fits);
  if (change.kind !== 'outline') throw new Error('not an outline');
  return change.outline;
}

it('does not tell a page that returns that a tree is empty which has been filled meanwhile', async () => {
  const own = await startTestDashboard();
  const [visitor, writer] = [await PageClient.enter(own.serving), new ZooKeeper(own.member)];
  onTestFinished(async () => {
    visitor.socket.close();
    await writer.close();
    await own.close();
  });
  const look = (of: PageClient, outline: boolean): void =>
    of.socket.send(JSON.stringify({ type: 'look', open: ['/'], focus: null, outline }));
  look(visitor, true);
  await visitor.change(({ kind }) => kind === 'outline');
  look(visitor, false);
  await writer.create('/first');
  await visitor.change((change) => change.kind === 'znode' && change.path === '/first');
  const next = await PageClient.enter(own.serving);
  onTestFinished(() => next.socket.close());
  look(next, true);
  expect(await next.change(({ kind }) => kind === 'outline')).toMatchObject({
    outline: { applications: [{ path: '/first' }] },
  });
});

describe('the outline of a real tree without a replica', () => {
  it('is empty while only ZooKeeper’s own znodes exist', async () => {
    expect(await outline(() => true)).toMatchObject({ root: '/', znodes: 0, applications: [], nodes: [] });
  });

  it('has every znode of a small tree, with sizes and writes', async () => {
    await other.create('/app', 'abc');
    await other.create('/app/queue');
    await other.create('/app/queue/item', '12345');
    await other.create('/garden');
    const { applications, nodes, znodes } = await outline((each) => each.znodes === 4);
    expect(znodes).toBe(4);
    expect(applications).toMatchObject([
      { path: '/app', znodes: 3, bytes: 8, ephemerals: 0, writes: 3 },
      { path: '/garden', znodes: 1, writes: 1 },
    ]);
    expect(nodes?.map(({ path }) => path)).toEqual(['/app', '/garden', '/app/queue', '/app/queue/item']);
  });

  it('has only the parts of a larger tree, whose znodes the server counts', async () => {
    const paths = Array.from({ length: 400 }, (_, index) => `/app/queue/n${index}`);
    await Promise.all(paths.map((path) => other.create(path)));
    const { applications, nodes } = await outline(
      (each) => each.nodes === null && (each.applications[0]?.znodes ?? 0) > 400,
    );
    expect(nodes).toBeNull();
    expect(applications).toMatchObject([
      { path: '/app', znodes: 403, bytes: null, parts: [{ path: '/app/queue', children: 401 }] },
      { path: '/garden', znodes: 1, parts: [] },
    ]);
  });

  it('counts a multi once in the rate, and each of its changes in the sum', async () => {
    const multi = other.multi();
    for (let index = 0; index < 500; index += 1) multi.setData('/garden', String(index));
    await multi.commit();
    const garden = ({ applications }: OutlineView) => applications.find(({ path }) => path === '/garden');
    const found = garden(await outline((each) => (garden(each)?.writes ?? 0) >= 500));
    // Two transactions have written here, and a rate is measured over at least 3 s.
    expect(found?.writesPerMinute).toBeLessThanOrEqual(40);
  });

  it('counts each write of a burst, also to a path that is too small to be listed', async () => {
    await Promise.all(Array.from({ length: 45 }, (_, index) => other.create(`/top-${index}`)));
    await other.create('/zz');
    await Promise.all(Array.from({ length: 200 }, () => other.setData('/zz', 'x')));
    const { applications, writes } = await outline(({ busiest }) =>
      (busiest ?? []).some(({ path, changed }) => path === '/zz' && changed === 200),
    );
    expect(applications.map(({ path }) => path)).not.toContain('/zz');
    expect(writes?.total).toBeGreaterThanOrEqual(200);
  });
});
