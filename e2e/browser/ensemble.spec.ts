import type { Page } from '@playwright/test';
import type { FailoverView } from '@vivarium/contract';
import { actOnMember, modeWordOf } from './member-actions.ts';
import { openPage } from './menu.ts';
import { amber, confirm, expect, pressAtOnce, row, test, treeUrl, type Vivarium } from './vivarium.ts';

const ENSEMBLE = '/c/local/ensemble';

const card = (page: Page, name: string) => page.getByTestId(`member-card-${name}`);
const nameOf = (index: number) => `zk-${index + 1}`;

/** Asks a member for its mode with `srvr`, as `zkServer.sh status` does. Returns null if the member is not serving. */
async function modeOf(vivarium: Vivarium, index: number): Promise<string | null> {
  return /^Mode: .*$/m.exec(await vivarium.ask('srvr', vivarium.members[index]))?.[0] ?? null;
}

/** Expects the page to show the mode that each member itself reports. Returns the modes in the order of `running`. */
async function expectModes(page: Page, vivarium: Vivarium, running: readonly number[]): Promise<string[]> {
  let modes: string[] = [];
  await expect
    .poll(async () => {
      const told = await Promise.all(running.map((index) => modeOf(vivarium, index)));
      const shown = await Promise.all(
        running.map((index) => card(page, nameOf(index)).getByTestId('mode').textContent()),
      );
      modes = told.map((mode) => mode ?? '');
      return modes.every((mode, at) => mode !== '' && modeWordOf(mode) === shown[at]);
    })
    .toBe(true);
  return modes;
}

async function expectLed(page: Page): Promise<void> {
  await expect(page.getByTestId('verdict')).toHaveAttribute('data-kind', 'led');
}

test('killing the leader from the page shows the new modes, the failover times, and its return', async ({
  page,
  vivarium,
}) => {
  const all = vivarium.members.map((_, index) => index);
  await vivarium.open(page, ENSEMBLE);
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
  const before = await expectModes(page, vivarium, all);
  expect([...before].sort()).toEqual(['Mode: follower', 'Mode: follower', 'Mode: leader', 'Mode: observer']);
  const leader = before.indexOf('Mode: leader');
  await actOnMember(page, nameOf(leader), 'Kill');
  await expect(page.getByTestId('control-effect')).toContainText(
    `${nameOf(leader)} will be killed. 2 of 3 voters will remain and elect a new leader`,
  );
  await confirm(page);
  await expect(card(page, nameOf(leader)).getByTestId('mode')).toHaveText('Down');
  await expect(page.getByRole('button', { name: 'Actions', exact: true })).toBeFocused();
  const note = page.getByTestId('gap-note');
  await expect(note).toContainText('Writes resumed after');
  await openPage(page, 'Failover');
  await expect(page.getByTestId('failover-numbers')).toHaveAttribute('data-state', 'ended');
  await expectLed(page);
  // Check only that the page shows the recorded length of the write outage. A unit test compares that figure with what
  // clients measure.
  const recordedGap = async () => {
    const id = await page.getByTestId('failover-numbers').getAttribute('data-id');
    const record = await page.request.get(`${vivarium.origin}/api/ensemble/failover?id=${id}`);
    return String(((await record.json()) as FailoverView).summary.gapMs);
  };
  await expect(page.getByTestId('gap-ms')).toHaveAttribute('data-ms', /^\d/);
  const shownGap = () => page.getByTestId('gap-ms').getAttribute('data-ms');
  await expect.poll(async () => (await recordedGap()) === (await shownGap())).toBe(true);
  expect(Number(await shownGap())).toBeGreaterThan(0);
  expect(Number(await page.getByTestId('election-ms').getAttribute('data-ms'))).toBeGreaterThan(0);
  await expect(page.getByTestId('verdict')).toContainText('2 of 3 voters · leader');

  await openPage(page, 'Ensemble');
  const survivors = all.filter((index) => index !== leader);
  const after = await expectModes(page, vivarium, survivors);
  expect(after.filter((mode) => mode === 'Mode: leader').length).toBe(1);

  await actOnMember(page, nameOf(leader), 'Start');
  await expectModes(page, vivarium, all);
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
});

test('a failover record is stepped through event by event @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, '/c/local/failover');
  await expect(
    page.getByRole('figure', { name: 'One lane per member, time from left to right' }),
  ).toBeVisible();
  await expect(page.getByTestId('election-ms')).toHaveAttribute('data-ms', /\d/);
  const current = page.getByRole('grid', { name: 'What happened' }).locator('[aria-current]');
  await page.keyboard.press('ArrowRight');
  const first = await current.textContent();
  await page.keyboard.press('ArrowRight');
  await expect(current).not.toHaveText(first ?? '');
  await page.keyboard.press('ArrowLeft');
  await expect(current).toHaveText(first ?? '');
  await expect(page).toHaveURL(/\/failover\/\d+\?.*mark=\d+/);
  await page.reload();
  await expect(current).toHaveText(first ?? '');
  await pressAtOnce(page, 'ge');
  await expect(page).toHaveURL(/\/c\/local\/ensemble$/);
});

test('isolating members loses the quorum, and reconnecting them restores it @ci', async ({
  page,
  vivarium,
  other,
  strays,
}) => {
  // A leader without followers, or a follower whose leader does not answer, waits for up to initLimit (20 s here)
  // before it starts the next election.
  const patience = { timeout: 90_000 };
  await other.create('/quorum');
  await vivarium.open(page, ENSEMBLE);
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
  await actOnMember(page, 'zk-1', 'Isolate');
  await confirm(page);
  await expect(card(page, 'zk-1')).toHaveAttribute('data-kind', 'isolated');
  await expectLed(page);
  await actOnMember(page, 'zk-2', 'Isolate');
  await expect(page.getByTestId('control-effect')).toContainText('all writes will stop');
  await confirm(page, true);
  await expect(page.getByTestId('verdict')).toHaveAttribute('data-kind', 'noQuorum');
  await expect(page).toHaveTitle(/^No quorum · /);
  await expect(page.locator('link[rel=icon]')).toHaveAttribute('href', /no-quorum/);
  await expect(page.getByTestId('verdict')).toContainText(/^No quorum for \d+ s: zk-1 and zk-2 are isolated/);
  // Only the record of past leaders may be amber.
  const history =
    '[data-testid=mode-strip] *, [data-chart] *, [aria-label="Marks in the charts"] *, [aria-label="Recent events"] *';
  await expect.poll(() => amber(page, `body *:not(${history})`)).toBe(0);
  await vivarium.open(page, treeUrl('/quorum'));
  await expect(page.getByTestId('verdict')).toContainText('No quorum');
  const create = page.getByRole('button', { name: 'Create child' });
  await expect(create).toBeDisabled();
  await expect(create).toHaveAttribute('title', /Writes are disabled/);

  await openPage(page, 'Ensemble');
  await actOnMember(page, 'zk-1', 'Rejoin');
  await expect(page.getByTestId('verdict')).toHaveAttribute('data-kind', 'led', patience);
  await expect(page.getByTestId('gap-note')).toBeVisible();
  await actOnMember(page, 'zk-2', 'Rejoin');
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader', patience);
  await vivarium.open(page, treeUrl('/quorum'));
  await expect(row(page, '/quorum')).toBeVisible();
  await expect(create).toBeEnabled();
  expect(strays).toEqual([]);
});

test('each member shows whether it may be stopped, and the address keeps its open details @ci', async ({
  page,
  vivarium,
  strays,
}) => {
  await vivarium.open(page, ENSEMBLE);
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
  await expect(page.getByTestId('margin')).toHaveAttribute('data-margin', '1');
  const stop = (kind: string) => page.locator(`tr[data-kind=${kind}]`).first().getByTestId('stop');
  await expect(stop('leader')).toHaveAttribute('data-outcome', 'newElection');
  await expect(stop('follower')).toHaveText('Yes');
  await expect(stop('observer')).toHaveText('Yes, it does not vote');

  const follower = page.locator('tr[data-kind=follower]').first();
  const name = (await follower.getAttribute('data-testid'))?.slice('member-card-'.length) as string;
  await actOnMember(page, name, 'Pause 60 s');
  await confirm(page);
  await expect(page.getByTestId(`member-card-${name}`)).toHaveAttribute('data-kind', 'paused');
  await expect(stop('follower')).toHaveText('Do not stop: 1 voter would be left in sync, 2 needed');
  await expect(page.getByTestId('margin')).toHaveAttribute('data-margin', '0');
  await actOnMember(page, name, 'Resume');
  await expect(page.getByTestId('margin')).toHaveAttribute('data-margin', '1');

  const panel = page.getByTestId('member-panel');
  await expect(panel.getByTestId('word-raw')).toContainText('Mode: follower');
  await panel.getByLabel('Command').selectOption('mntr');
  await expect(page).toHaveURL(/word=mntr/);
  await expect(panel.getByTestId('word-pairs')).toContainText('zk_server_state');
  await panel.getByLabel('Command').selectOption('isro');
  await expect(panel.getByTestId('word-raw')).toHaveText('rw');
  await panel.getByLabel('Command').selectOption('conf');
  await expect(panel.getByTestId('word-pairs')).toContainText('tickTime');
  await panel.getByRole('button', { name: 'Raw' }).click();
  await expect(page).toHaveURL(/word=conf.*as=raw/);
  await page.reload();
  await expect(panel.getByTestId('word-raw')).toContainText('tickTime=');
  await vivarium.open(page, `${ENSEMBLE}?member=1&panel=config`);
  await expect(panel.getByTestId('word-pairs')).toContainText('tickTime');
  expect(strays).toEqual([]);
});

test('a link is cut and restored with the keyboard @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, ENSEMBLE);
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
  const follower = page.locator('tr[data-kind=follower]').first();
  const [a, b] = [
    (await follower.getAttribute('data-testid'))?.slice('member-card-'.length) as string,
    (await page.locator('tr[data-kind=observer]').getAttribute('data-testid'))?.slice(
      'member-card-'.length,
    ) as string,
  ];
  const cut = page.getByRole('button', { name: `Cut link ${a} – ${b}` });
  await cut.press('Enter');
  await expect(page.getByTestId('control-effect')).toContainText(
    `These members will no longer be able to reach each other: ${a} – ${b}.`,
  );
  await confirm(page);
  const heal = page.getByRole('button', { name: `Heal link ${a} – ${b}` });
  await expect(heal).toBeVisible();
  await openPage(page, 'Failover');
  await expect(page.locator('line[data-look=cut]')).toHaveCount(1);
  await heal.press('Enter');
  await expect(page.locator('line[data-look=cut]')).toHaveCount(0);
});

test('messages are animated between members, and counted on the links while paused @ci', async ({
  page,
  vivarium,
  other,
  strays,
}) => {
  await other.create('/travel');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await vivarium.open(page, '/c/local/failover');
  await expectLed(page);
  const drawn = () =>
    page.locator('canvas').evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height) ?? {
        data: [],
      };
      return data.some((value) => value !== 0);
    });
  let writing = true;
  const load = (async () => {
    // Write concurrently, so that even a slow machine sends more messages than the page draws.
    while (writing) await Promise.all(Array.from({ length: 20 }, () => other.setData('/travel', 'x')));
  })();
  try {
    await expect.poll(drawn).toBe(true);
    await expect(page.getByTestId('thinned')).toContainText(/showing 1 in \d+ messages/);
    await page.getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name: 'Pause animation' }).click();
    await expect.poll(drawn).toBe(false);
    await expect(
      page
        .locator('text')
        .filter({ hasText: /^\d+\/s$/ })
        .first(),
    ).toBeVisible();
  } finally {
    writing = false;
    await load;
  }
  expect(strays).toEqual([]);
});

test('the leader hands over from its row, and another one leads @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, ENSEMBLE);
  const leader = page.locator('[data-testid^=member-card-][data-leads=true]');
  await expect(leader).toHaveCount(1);
  const before = (await leader.getAttribute('data-testid')) as string;
  await actOnMember(page, before.slice('member-card-'.length), 'Hand over leadership');
  await confirm(page);
  await expect(leader).toHaveAttribute('data-testid', new RegExp(`^(?!${before}$)`));
});
