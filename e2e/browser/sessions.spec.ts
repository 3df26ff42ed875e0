import { actOnMember } from './member-actions.ts';
import { openPage } from './menu.ts';
import { accessibilityProblems, expectFitting, inBothStyles, PHONE, WIDE } from './page-checks.ts';
import { confirm, expect, keepMessages, test, treeUrl } from './vivarium.ts';

const SESSIONS = '/c/local/sessions';

test('a session is found from its znode, shows what will be deleted with it, and is closed @ci', async ({
  page,
  vivarium,
  other,
  strays,
}) => {
  const watcher = await vivarium.client();
  await other.create('/blast');
  await other.create('/blast/leaf', 'mine', { mode: 'ephemeral' });
  await watcher.exists('/blast/leaf', { watch: () => undefined });
  await keepMessages(page);

  await vivarium.open(page, treeUrl('/blast/leaf', '&tab=stat'));
  await page.getByRole('link', { name: 'ephemeral', exact: true }).click();
  const note = page.getByTestId('znode-note');
  await expect(note).toContainText('owned by');
  await expect(note).toContainText('watched by');
  const owner = note.getByRole('link', { name: /^0x/ }).first();
  const id = await owner.textContent();
  const alias = /s-[0-9a-f]{8}/.exec((await owner.getAttribute('href')) ?? '')?.[0];
  await owner.click();
  await expect(page).toHaveURL(new RegExp(`[?&]id=${alias}`));

  const radius = page.getByTestId('blast');
  await expect(radius.getByTestId('vanishing')).toContainText('1 ephemeral znode would be deleted');
  await expect(radius.getByTestId('vanishing')).toContainText('/blast/leaf');
  await expect(radius.getByTestId('told')).toContainText(/sessions? would get a watch notification/);
  await expect(page.getByTestId(`session-${alias}`)).toContainText(/\d+ s/);

  await radius.getByRole('button', { name: 'Close session' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText(`closeSession ${id} on member zk-`);
  await expect(dialog.getByTestId('close-follows')).toContainText('1 ephemeral znode will be deleted');
  await dialog.getByText('Add a reason or ticket').click();
  await dialog.getByLabel('Ticket').fill('OPS-12');
  await dialog.getByRole('button', { name: 'Close session' }).click();
  await expect(page.getByRole('status').filter({ hasText: `Closed ${id}` })).toBeVisible();
  await expect.poll(async () => (await watcher.exists('/blast/leaf')) === null).toBe(true);
  await expect(page.getByTestId(`session-${alias}`)).toHaveCount(0);

  await vivarium.open(page, `${SESSIONS}?id=${alias}`);
  await expect(page.getByText(`${id} no longer exists`)).toBeVisible();
  await vivarium.open(page, '/c/local/audit?op=closeSession');
  await page.getByRole('gridcell', { name: 'closeSession' }).first().click();
  await expect(page.getByText('OPS-12')).toBeVisible();
  await watcher.close();
  expect(strays).toEqual([]);
});

test('a session is named by its role in an application, and found by it @release', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/kafka-test', '/kafka-test/brokers', '/kafka-test/brokers/ids'])
    await other.create(path);
  await other.create('/kafka-test/brokers/ids/7', '{}', { mode: 'ephemeral' });
  await vivarium.open(page, SESSIONS);
  // Kafka's other znodes are missing, so the page can only guess that this session is a broker ("probably").
  const row = page.getByTestId('sessions').getByRole('row').filter({ hasText: 'probably broker 7' });
  await expect(row).toHaveCount(1);
  const group = page.getByTestId('group-/kafka-test');
  await expect(group.getByRole('rowheader').first()).toContainText('Kafka');
  await expect(group.getByRole('row')).toHaveCount(2);
  await page.getByLabel('Search sessions').fill('broker 7');
  await expect(page.getByTestId('sessions').getByRole('rowheader')).toHaveCount(1);
  await row.click();
  await expect(page.getByRole('region', { name: 'probably broker 7' })).toBeVisible();
  await expect(page.getByTestId('impact')).toHaveText(/^Probably: It will leave the cluster/);
  await page.getByLabel('Search sessions').fill('');
  await page.getByRole('group', { name: 'Group by' }).getByRole('button', { name: 'Host' }).click();
  await expect(page.getByTestId('group-127.0.0.1')).toContainText('broker 7');
  await page.reload();
  await expect(page.getByTestId('group-127.0.0.1')).toBeVisible();
});

test('sessions are chosen with the keyboard, and folded groups show as many as fit @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/many');
  const clients = await Promise.all(Array.from({ length: 8 }, () => vivarium.client()));
  await page.setViewportSize({ width: 1280, height: 520 });
  await vivarium.open(page, SESSIONS);
  const group = page.getByTestId('group-others');
  const more = group.getByText(/^\d+ more$/);
  await expect(more).toBeVisible();
  // Do not rely on row order: sessions with late heartbeats move to the top.
  const rows = group.locator('[data-testid^=session-]');
  const focused = page.locator('[role=grid]:focus [data-cursor=true][data-testid]');
  await page.keyboard.press('/');
  await expect(page.getByLabel('Search sessions')).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByTestId('sessions')).toBeFocused();
  // The cursor starts on the heading of the first group.
  await page.keyboard.press('ArrowDown');
  await expect(focused).toHaveCount(1);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('blast')).toBeVisible();
  await expect(page).toHaveURL(/[?&]id=s-[0-9a-f]{8}$/);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('blast')).toHaveCount(0);
  await expect(focused).toHaveCount(1);
  // Read the rows and click the button in a single `evaluate`, so that the list cannot refresh in between.
  const folded = await more.evaluate((button: HTMLElement) => {
    const shown = [...(button.closest('tbody')?.querySelectorAll<HTMLElement>('[data-testid]') ?? [])];
    button.click();
    return shown.map(({ dataset }) => dataset.testid);
  });
  await expect(more).toHaveCount(0);
  expect(await rows.count()).toBeGreaterThan(folded.length);
  // The focus is on a session that was not shown before.
  await expect(focused).toHaveCount(1);
  expect(folded).not.toContain(await focused.getAttribute('data-testid'));
  await Promise.all(clients.map((client) => client.close()));
});

test('a client that went away is listed with what it had held @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/left');
  const leaving = await vivarium.client();
  await leaving.create('/left/node', null, { mode: 'ephemeral' });
  const id = 'sessionId' in leaving.state ? leaving.state.sessionId : '';
  await leaving.close();
  await vivarium.open(page, SESSIONS);
  const row = page
    .getByRole('region', { name: 'Sessions ended today' })
    .getByRole('row')
    .filter({ hasText: id });
  await expect(row).toContainText('/left/node');
  await expect(row).toContainText('closed · owned 1 ephemeral znode');
});

test('the session search is kept in the address and after a reload @release', async ({ page, vivarium }) => {
  await vivarium.open(page, SESSIONS);
  const table = page.getByTestId('sessions');
  await expect(table).toContainText('Vivarium’s own');
  await page.getByLabel('Search sessions').fill('no such session');
  await expect(page.getByText('No matching sessions.')).toBeVisible();
  await expect(page).toHaveURL(/q=no/);
  await page.reload();
  await expect(page.getByText('No matching sessions.')).toBeVisible();
  await page.getByLabel('Search sessions').fill('');
  await expect(table.getByRole('rowheader').first()).toBeVisible();
});

test('sessions are found by id, log line and znode, and the summary is shown until one is chosen @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/held');
  await other.create('/held/leaf', null, { mode: 'ephemeral' });
  const leaving = await vivarium.client();
  await leaving.create('/held/gone', null, { mode: 'ephemeral' });
  await leaving.close();
  const id = 'sessionId' in other.state ? String(other.state.sessionId) : '';
  expect(id).toMatch(/^0x[0-9a-f]{13,}$/);
  await page.setViewportSize({ width: 1440, height: 900 });
  await vivarium.open(page, SESSIONS);
  const answers = page.getByTestId('answers');
  await expect(answers.getByRole('heading')).toHaveText(['Sessions ended today']);
  const rows = page.getByTestId('sessions').locator('[data-testid^=session-]');
  const search = page.getByLabel('Search sessions');
  await search.fill('/held/leaf');
  await expect(rows).toHaveCount(1);
  await expect(rows).toContainText(id);
  const alias = (await rows.getAttribute('data-testid'))?.replace('session-', '') ?? '';
  for (const text of [id.slice(2).toUpperCase(), `Session 0x0 closed; session id = ${id}, timeout = 6000`]) {
    await search.fill('');
    await expect(rows).not.toHaveCount(1);
    await search.fill(text);
    await expect(rows).toHaveCount(1);
    await expect(page).toHaveURL(new RegExp(`[?&]q=${alias}$`));
    await expect(search).toHaveValue(text);
  }
  await search.press('Enter');
  await expect(page.getByTestId('vanishing')).toContainText('/held/leaf');
  await expect(answers).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(answers).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  const row = page.getByTestId(`session-${alias}`);
  const expiry = row.locator('[data-figure=expires]');
  await expect(expiry).toHaveText(/^\d+ s$/);
  await expect(expiry).toBeInViewport({ ratio: 1 });
  await row.getByText(id).click();
  const details = page.getByTestId('blast');
  for (const text of ['Address', 'Member', 'Timeout', '1 ephemeral znode would be deleted'])
    await expect(details.getByText(text, { exact: true })).toBeInViewport({ ratio: 1 });
  await expect(row).toBeHidden();
  await page.getByRole('button', { name: 'Close the details (Esc)' }).click();
  await expect(row).toBeVisible();
});

test('the last known sessions are shown with their age without a quorum, and cannot be closed @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/still-here', null, { mode: 'ephemeral' });
  await vivarium.open(page, SESSIONS);
  const rows = page.getByTestId('sessions').locator('[data-testid^=session-]');
  await expect(rows.nth(1)).toBeVisible();
  await openPage(page, 'Ensemble');
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
  const isolate = async (name: string, stopsWrites: boolean) => {
    await actOnMember(page, name, 'Isolate');
    await confirm(page, stopsWrites);
  };
  await isolate('zk-1', false);
  await isolate('zk-2', true);
  await expect(page.getByTestId('verdict')).toHaveAttribute('data-kind', 'noQuorum');
  await expect(page.getByTestId('reasons')).toContainText('zk-1 is isolated');
  await openPage(page, 'Sessions');
  await expect(page.getByTestId('no-timeouts')).toBeVisible();
  await expect(page.getByTestId('last-known')).toBeVisible();
  await rows.first().click();
  await expect(page.getByText('The list is incomplete, so the session may still exist.')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Close session' })).toHaveCount(0);
  await openPage(page, 'Ensemble');
  for (const name of ['zk-1', 'zk-2']) await actOnMember(page, name, 'Rejoin');
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
});

test('sessions, watches and four-letter commands of a member have no accessibility problems @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/busy');
  for (const path of [
    SESSIONS,
    '/c/local/watches?by=path',
    '/c/local/load',
    '/c/local/ensemble?member=1&panel=mntr',
  ]) {
    await vivarium.open(page, path);
    await expect(page.getByTestId('verdict')).toHaveAttribute('data-kind', 'led');
    await page.waitForLoadState('networkidle');
    if (path === SESSIONS) {
      const served = page.getByTestId('sessions').getByRole('row').filter({ hasText: 'zk-' });
      await served.first().click();
    }
    await inBothStyles(page, async () => {
      if (path === SESSIONS) await expect(page.getByTestId('vanishing')).toBeVisible();
      if (path.includes('mntr')) await expect(page.getByTestId('word-pairs')).toBeVisible();
      // Load lists a path only once a client has used it between two measurements.
      if (path.includes('load'))
        await expect
          .poll(async () => {
            await other.setData('/busy', 'x');
            return (await page.getByTestId('load-paths').allTextContents()).join();
          })
          .toContain('/busy');
      if (path.includes('watches')) await expect(page.getByTestId('watch-rows')).toBeVisible();
      expect(await accessibilityProblems(page), path).toEqual([]);
      await page.setViewportSize(PHONE);
      await expectFitting(page);
      await page.setViewportSize(WIDE);
    });
  }
});
