import type { Page } from '@playwright/test';
import { openPage } from './menu.ts';
import { expectClean } from './page-checks.ts';
import { expect, row, test } from './vivarium.ts';

const SHELL = '/c/local/cli';

const field = (page: Page) => page.getByRole('textbox', { name: 'Command' });
const log = (page: Page) => page.getByRole('log');
const last = (page: Page) => log(page).locator('article').last();

async function type(page: Page, line: string): Promise<void> {
  await field(page).fill(line);
  await field(page).press('Enter');
}

test('the shell lists its commands, answers like zkCli.sh, and links paths to the tree @ci', async ({
  page,
  vivarium,
  other,
  strays,
}) => {
  await other.create('/shell', 'from outside');
  await other.create('/shell/below');
  await vivarium.open(page, SHELL);
  await log(page).getByRole('button', { name: 'help' }).click();
  await expect(log(page)).toContainText('getAllChildrenNumber');
  await type(page, 'get /shell');
  await expect(last(page)).toContainText('from outside');
  await type(page, 'ls /shell');
  await expect(last(page)).toContainText('[below]');
  await type(page, 'set /shell "from the page"');
  await expect(last(page)).toContainText('Done, no output.');
  expect(Buffer.from((await other.getData('/shell')).data ?? []).toString()).toBe('from the page');
  await other.create('/doomed');
  await other.create('/doomed/key', 'kept');
  await type(page, 'deleteall /doomed');
  await expect(last(page)).toContainText('2 znodes will be deleted.');
  await expect(last(page).getByRole('alert')).toHaveCount(0);
  await last(page).getByRole('button', { name: 'Delete 2 znodes' }).click();
  await expect(last(page).getByRole('button', { name: /^Undo/ })).toBeVisible();
  expect(await other.exists('/doomed')).toBeNull();
  await log(page).getByRole('link', { name: 'below' }).click();
  await expect(row(page, '/shell/below')).toHaveAttribute('aria-selected', 'true');
  await page.goBack();
  await expect(log(page)).toContainText('[below]');
  expect(strays).toEqual([]);
});

test('the shell completes commands and paths with Tab, and recalls lines after a reload @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/complete-one');
  await other.create('/complete-two', 'two');
  await vivarium.open(page, SHELL);
  await field(page).pressSequentially('whoa');
  await field(page).press('Tab');
  await expect(field(page)).toHaveValue('whoami ');
  await field(page).fill('get /compl');
  await field(page).press('Tab');
  await expect(field(page)).toHaveValue('get /complete-');
  await expect(page.getByRole('option')).toHaveText(['/complete-one', '/complete-two']);
  await field(page).press('Tab');
  await field(page).press('Tab');
  await expect(field(page)).toHaveValue('get /complete-two');
  await field(page).press('Enter');
  await expect(last(page)).toContainText('two');
  await type(page, 'ls /');
  await expect(last(page)).toContainText('zookeeper');
  await field(page).press('ArrowUp');
  await field(page).press('ArrowUp');
  await expect(field(page)).toHaveValue('get /complete-two');
  await field(page).press('ArrowDown');
  await field(page).press('ArrowDown');
  await expect(field(page)).toHaveValue('');
  await page.reload();
  await expect(log(page).getByRole('button', { name: 'help' })).toBeVisible();
  await field(page).press('ArrowUp');
  await expect(field(page)).toHaveValue('ls /');
  await field(page).press('End');
  await field(page).press('Shift+Enter');
  await expect(field(page)).toHaveValue('ls /\n');
  await field(page).press('Control+l');
  await expect(log(page).locator('article')).toHaveCount(0);
  await field(page).fill('ls /');
  // Escape leaves the field, so that Tab moves the focus again.
  await field(page).press('Escape');
  await field(page).press('Tab');
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeFocused();
});

test('the shell explains errors and commands that need a terminal, and shows watch events @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/told', 'x');
  await vivarium.open(page, SHELL);
  await type(page, 'get /not-there');
  await expect(last(page)).toContainText('Node does not exist: /not-there');
  await expect(last(page)).not.toContainText(/exit code|NONODE/);
  await type(page, 'quit');
  await expect(last(page)).toContainText('quit only works in a terminal');
  await type(page, 'get -w /told');
  await expect(last(page)).toContainText('x');
  await other.setData('/told', 'y');
  await expect(log(page)).toContainText('WatchedEvent state:SyncConnected type:NodeDataChanged path:/told');
});

test('pasted shell lines run one by one, confirm writes, and stop at the first error @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/pa', 'old');
  await vivarium.open(page, SHELL);
  await expect(log(page).getByRole('button', { name: 'help' })).toBeVisible();
  const entries = log(page).locator('article');
  const paste = (text: string) =>
    page.evaluate((pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      const event = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true });
      document.body.dispatchEvent(event);
    }, text);
  // Pasted text must reach the field even after a click on the output.
  await log(page).click();
  await page.evaluate(() => (document.activeElement as HTMLElement).blur());
  await paste('set /pa 1\nset /pb 2\nset /pa 3\n');
  await expect(page.getByTestId('block')).toContainText('3 commands');
  const before = await entries.count();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('block')).toContainText('All 3 commands can change data.');
  await expect(entries).toHaveCount(before);
  await page.getByRole('button', { name: 'Run 3 commands' }).click();
  await expect(entries).toHaveCount(before + 2);
  await expect(last(page)).toContainText('Node does not exist: /pb');
  await expect(last(page).getByTestId('not-run')).toContainText('set /pa 3');
  expect(Buffer.from((await other.getData('/pa')).data ?? []).toString()).toBe('1');

  await field(page).fill('get /pa\nls /pa');
  await field(page).press('Enter');
  await expect(entries).toHaveCount(before + 4);
  await expect(entries.nth(before + 2)).toContainText('get /pa');
  await expect(last(page)).toContainText('[]');
});

test('text typed after a click into the shell output goes to the input @release', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, SHELL);
  await expect(log(page).getByRole('button', { name: 'help' })).toBeVisible();
  await log(page).click();
  await page.keyboard.type('get /');
  await expect(field(page)).toHaveValue('get /');
  await expect(page).toHaveURL(/\/c\/local\/cli$/);
  // Unsent input is kept while another page is open.
  await openPage(page, 'Ensemble');
  await openPage(page, 'Shell');
  await expect(field(page)).toHaveValue('get /');
});

test('a shell command for a protected path requires typing the prefix @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/zookeeper/quota/mine');
  await vivarium.open(page, SHELL);
  await type(page, 'delete /zookeeper/quota/mine');
  await expect(last(page).getByTestId('confirmation')).toContainText('below /zookeeper is protected');
  expect(await other.exists('/zookeeper/quota/mine')).not.toBeNull();
  await last(page).getByLabel('Type /zookeeper to confirm').fill('/zookeeper');
  await last(page).getByRole('button', { name: 'Run' }).click();
  await expect(last(page)).toContainText('Done, no output.');
  expect(await other.exists('/zookeeper/quota/mine')).toBeNull();
});

for (const [colorScheme, locale, width] of [
  ['dark', 'en-US', 1440],
  ['light', 'zh-CN', 390],
] as const) {
  test(`the shell has no accessibility problems and fits: ${colorScheme}, ${locale}, ${width} @release`, async ({
    browser,
    vivarium,
  }) => {
    const context = await browser.newContext({
      colorScheme,
      locale,
      viewport: { width, height: 844 },
    });
    const page = await context.newPage();
    await vivarium.open(page, SHELL);
    await expect(log(page).getByRole('button', { name: 'help' })).toBeVisible();
    const input = page.locator('form textarea');
    for (const line of ['get /not-there', 'ls -s /', 'nonsense']) {
      await input.fill(line);
      await input.press('Enter');
    }
    await expect(last(page)).toContainText(/(Unknown command: |未知命令：)nonsense/);
    await input.fill('get');
    await input.press('Tab');
    await expect(page.getByRole('option').first()).toBeVisible();
    await expectClean(page);
    await context.close();
  });
}
