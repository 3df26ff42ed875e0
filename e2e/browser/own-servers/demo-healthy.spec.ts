import type { Page } from '@playwright/test';
import { spawnGroup } from '../../harness/children.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { currentProblems, watchDemo } from '../demo-watch.ts';
import { visit } from '../page-walk.ts';
import { test } from '../reused-page.ts';
import { confirm, expect, found, Vivarium } from '../vivarium.ts';

const MINUTE_MS = 60_000;
const SERVING = /^All 4 members are serving\.$/;
const HEALTHY = /^(Healthy|No problems found)/;
const ALARM = /Pending|Critical|Degraded|No known applications|No broker is live|available again/;

let demo: Vivarium;
test.afterEach(() => demo.discard());

/** Opens Overview as soon as `start` has printed its address, and expects no problem on any page for `forMs`. */
async function expectQuietStart(page: Page, start: () => Promise<Vivarium>, forMs: number): Promise<void> {
  const fromMs = Date.now();
  demo = await start();
  // Sign in without loading a page, so that the watch gets the first response.
  await demo.signIn();
  const watching = watchDemo(DashboardClient.beside(demo), fromMs, forMs);
  await demo.open(page, '/c/local');
  const alarms = new Set<string>();
  const endMs = performance.now() + forMs;
  while (performance.now() < endMs) {
    for (const text of ALARM.exec(await page.getByRole('main').innerText()) ?? [])
      alarms.add(`Overview: ${text}`);
    await page.waitForTimeout(500);
  }
  expect([...(await watching), ...alarms]).toEqual([]);
  await expectHealthyPages(page);
}

async function expectHealthyPages(page: Page): Promise<void> {
  await expect.poll(() => currentProblems(DashboardClient.beside(demo))).toEqual([]);
  const headings = {
    '/health': HEALTHY,
    '/applications': /^No problems found in 3 applications/,
    '/activity': /./,
    '': SERVING,
  };
  for (const [path, heading] of Object.entries(headings)) {
    await visit(page, `/c/local${path}`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(heading);
    await expect(page.getByRole('main')).not.toContainText(ALARM);
  }
}

async function expectRecovery(page: Page): Promise<void> {
  const heading = page.getByRole('heading', { level: 1 });
  const leader = await found(page.getByTestId('verdict'), /(?<=leader )zk-\d/);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await confirm(page);
  await expect(page.getByTestId(`lane-${leader}`)).toHaveAttribute('data-state', 'down');
  await visit(page, '/c/local');
  await page.getByRole('button', { name: `Start ${leader}` }).click();
  await expect(heading).toHaveText(SERVING);
  await expectHealthyPages(page);
}

async function besideBusyLoop(work: () => Promise<void>): Promise<void> {
  const loop = spawnGroup(process.execPath, ['-e', `while (performance.now() < ${15 * MINUTE_MS});`]);
  await work().finally(() => loop.kill());
}

test('the demo is healthy from its first response, after a failover, and on a reused data directory @ci', async ({
  page,
}) => {
  await besideBusyLoop(() => expectQuietStart(page, () => Vivarium.up(), 20_000));
  await expectRecovery(page);
  await demo.stop();
  await expectQuietStart(page, () => Vivarium.ofCheckout(demo.dataDir), 10_000);
});

test('the demo is complete when its page opens after Vivarium was killed @release', async ({ page }) => {
  demo = await Vivarium.up();
  await (await DashboardClient.enter(demo)).get('/api/demo');
  demo.process.kill('SIGKILL');
  await demo.stop();
  demo = await Vivarium.ofCheckout(demo.dataDir);
  await demo.signIn();
  await page.addInitScript(() => {
    const seen = new Set();
    Object.assign(window, { seen });
    setInterval(() => seen.add(document.querySelector('[role=alert]')?.textContent), 100);
  });
  await demo.open(page, '/c/local');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(SERVING);
  const banners = await page.evaluate('[...seen].join()');
  expect(banners).toContain('is starting');
  expect(banners).not.toMatch(/unreachable|proxy/);
  const api = DashboardClient.beside(demo);
  // The sessions of the first run have expired, which Activity rightly lists.
  const problems = await watchDemo(api, Date.now(), 30_000);
  expect(problems.filter((problem) => !problem.startsWith('session expired'))).toEqual([]);
});

for (const isBusy of [false, true])
  test(`the demo shows no problem for 10 minutes${isBusy ? ' beside a busy loop' : ''}, and recovers from a failover @soak`, async ({
    page,
  }) => {
    test.setTimeout(15 * MINUTE_MS);
    const run = async (): Promise<void> => {
      await expectQuietStart(page, () => Vivarium.up(), 10 * MINUTE_MS);
      await expectRecovery(page);
    };
    await (isBusy ? besideBusyLoop(run) : run());
  });
