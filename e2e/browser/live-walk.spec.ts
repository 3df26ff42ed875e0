import { runs } from '../harness/runs.ts';
import { CrowdedFolder } from './live-walk/crowded-folder.ts';
import { CrowdedWalk } from './live-walk/crowded-walk.ts';
import { createHastyTree, HastyWalk } from './live-walk/hasty-walk.ts';
import { SheetWalk } from './live-walk/sheet-walk.ts';
import { createWalkTree, exposeSocket, Walk, type WalkSite } from './live-walk/walk.ts';
import { LAPTOP } from './page-checks.ts';
import { visibleControls } from './real-input.ts';
import { expect, keepMessages, test, treeUrl } from './vivarium.ts';

/** The first expands more folders than a page can follow. The interop suite `live walk` also kills leaders. */
const SEEDS = [1, 4, 5];

test('after random walks beside another client, the page shows what is stored @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await createWalkTree(other, '/w');
  await exposeSocket(page);
  await vivarium.open(page, '/favicon.svg');
  const site: WalkSite = {
    ensembles: [{ url: `${vivarium.origin}/c/local`, client: other }],
    tally: new Map(),
  };
  for (const seed of SEEDS) await new Walk(page, site, '/w', seed).run();
  for (const view of ['tree', 'table']) expect(site.tally.get(`facts of ${view}`)).toBeGreaterThan(10);
});

test('beside another client, typing reaches the clicked control, and only listed changes are written @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await page.setViewportSize(LAPTOP);
  await keepMessages(page);
  await vivarium.open(page, '/favicon.svg');
  const site: WalkSite = {
    ensembles: [{ url: `${vivarium.origin}/c/local`, client: other }],
    tally: new Map(),
  };
  for (const seed of [3, 4]) await new SheetWalk(page, site, seed).run();
});

test('among 5,000 children, a table keeps its place while hundreds of earlier rows come and go @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const first = Number(process.env.VIVARIUM_WALK_SEED ?? 2);
  const count = runs(2);
  test.setTimeout(300_000 + count * 60_000);
  await page.setViewportSize(LAPTOP);
  await vivarium.open(page, '/favicon.svg');
  const folder = new CrowdedFolder(other);
  for (let seed = first; seed < first + count; seed += 1)
    await new CrowdedWalk(page, `${vivarium.origin}/c/local`, folder, seed).run();
});

test('a user who never waits loses neither typed text nor the place in a list @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const first = Number(process.env.VIVARIUM_WALK_SEED ?? 1);
  const count = runs(2);
  test.setTimeout(300_000 + count * 60_000);
  await page.setViewportSize(LAPTOP);
  await createHastyTree(other);
  await vivarium.open(page, '/favicon.svg');
  const folder = new CrowdedFolder(other);
  for (let seed = first; seed < first + count; seed += 1)
    await new HastyWalk(page, `${vivarium.origin}/c/local`, folder, seed).run();
});

test('sorted by the last change, a table stays with its rows when one of them changes @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const create = (prefix: string, length: number) =>
    Promise.all(Array.from({ length }, (_, nth) => other.create(`/recent/${prefix}${nth}`, 'old')));
  await other.create('/recent');
  await create('n', 600);
  await vivarium.open(page, treeUrl('/recent', '&tab=children&by=changed&desc=1'));
  const grid = page.getByRole('grid', { name: 'Child znodes' });
  await grid.getByRole('rowheader').first().hover();
  await page.mouse.wheel(0, 300 * 28);
  await page.mouse.move(0, 0);
  await expect(page.locator('[data-child=n299]')).toBeInViewport();
  const seen = async () => (await visibleControls(grid.locator('tbody input'))).map(({ row, y }) => [row, y]);
  const [first, ...others] = await seen();
  await Promise.all([other.setData(`/recent/${first?.[0]}`, 'new'), create('m', 250)]);
  await expect(grid).toHaveAttribute('aria-rowcount', '851');
  expect((await seen()).slice(1)).toEqual(others);
});

test('under the pointer, a table keeps its order but shows every change @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/held', '/held/b', '/held/c']) await other.create(path, 'INFO');
  await vivarium.open(page, treeUrl('/held', '&tab=children'));
  const names = page.getByRole('grid', { name: 'Child znodes' }).getByRole('rowheader');
  await names.last().hover();
  await Promise.all([other.create('/held/a'), other.delete('/held/b'), other.setData('/held/c', 'TRACE')]);
  await expect(page.locator('[data-child=c]')).toContainText('TRACE');
  await expect(page.locator('[data-child=b] th button')).toHaveCSS('text-decoration-line', 'line-through');
  await expect(page.getByRole('button', { name: 'Show 1 new row' })).toBeVisible();
  await expect(names).toHaveText(['b', 'c']);
  await other.create('/held/d');
  await expect(names).toHaveText(['b', 'c', 'd']);
  await expect(page.getByRole('button', { name: 'Refresh' })).toHaveCount(0);
  await page.mouse.move(0, 0);
  await expect(names).toHaveText(['a', 'c', 'd']);
});

test('a page whose messages arrive late says how old it is, and calls no member safe to stop @release', async ({
  page,
  vivarium,
}) => {
  let isSlow = false;
  await page.routeWebSocket(/stream/, (socket) => {
    const waiting: (string | Buffer)[] = [];
    let received = 0;
    socket.connectToServer().onMessage((message) => {
      waiting.push(message);
      // Messages keep arriving, so the socket is never silent.
      const passed = isSlow ? Number(received++ % 4 === 0) : waiting.length;
      for (const each of waiting.splice(0, passed)) socket.send(each);
    });
  });
  await vivarium.open(page, '/c/local/ensemble');
  const safe = page.locator('[data-outcome=safe]');
  await expect(safe).toHaveCount(3);
  isSlow = true;
  await expect(page.getByRole('alert')).toContainText(/Updates are delayed.* \d+ s ago/);
  await expect(safe).toHaveCount(0);
  await expect(page.locator('span[data-link=stale]')).toContainText('ago');
  isSlow = false;
  await expect(safe).toHaveCount(3);
});
