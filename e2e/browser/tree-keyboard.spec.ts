import type { Locator, Page } from '@playwright/test';
import { editor, expect, keepMessages, row, test, treeUrl } from './vivarium.ts';

/** Presses `key` until `target` has the focus. */
async function reach(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  await expect(target).toBeEnabled();
  for (let n = 0; n < 40 && !(await target.evaluate((each) => each === document.activeElement)); n += 1)
    await page.keyboard.press(key);
  await expect(target).toBeFocused();
}

async function expectAtRow(page: Page, path: string): Promise<void> {
  await expect(row(page, path)).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('tree')).toBeFocused();
}

test('a znode is created, edited, merged, renamed, deleted and brought back by keyboard alone @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const { keyboard } = page;
  const dialog = page.getByRole('dialog');
  /** Expects the children of /keys on the server, with their data. */
  const expectStored = (wanted: Record<string, string>) =>
    expect
      .poll(async () => {
        await other.sync('/');
        const found: Record<string, string> = {};
        for (const name of (await other.getChildren('/keys')).children)
          found[name] = await other
            .getData(`/keys/${name}`)
            .then(({ data }) => Buffer.from(data ?? []).toString(), String);
        return found;
      })
      .toEqual(wanted);
  const save = async (version: number): Promise<void> => {
    await keyboard.press('Control+s');
    await expect(page.getByTestId('review')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeEnabled();
    await keyboard.press('Control+Enter');
    await expect(page.getByTestId('node-version')).toHaveText(`version ${version}`);
  };
  await other.create('/keys');
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/'));
  await expect(row(page, '/keys')).toBeVisible();
  await reach(page, page.getByRole('tree'), 'F6');
  await keyboard.press('k');
  await expectAtRow(page, '/keys');

  await keyboard.press('Insert');
  await expect(dialog.getByLabel('Name')).toBeFocused();
  await keyboard.type('a');
  await reach(page, dialog.getByLabel(/^Data/));
  await keyboard.type('one\n\nmid\n\ntwo');
  await keyboard.press('Tab');
  await expect(dialog.getByLabel(/^Data/)).toHaveValue(/two {2}$/);
  for (const key of ['Backspace', 'Backspace', 'Escape']) await keyboard.press(key);
  await reach(page, dialog.getByRole('button', { name: 'Create', exact: true }));
  await keyboard.press('Enter');
  await expectAtRow(page, '/keys/a');
  await expectStored({ a: 'one\n\nmid\n\ntwo' });

  await expect(editor(page)).toBeVisible();
  await keyboard.press('Enter');
  await expect(editor(page)).toBeFocused();
  await keyboard.press('Control+Home');
  await keyboard.type('1');
  await save(1);
  await expectStored({ a: '1one\n\nmid\n\ntwo' });

  await expect(editor(page)).toBeFocused();
  await keyboard.press('Control+Home');
  await keyboard.type('mine ');
  await expect(row(page, '/keys/a')).toContainText('unsaved changes');
  await other.setData('/keys/a', '1one\n\nmid\n\ntheirs');
  const merge = page.getByRole('button', { name: 'Merge', exact: true });
  await expect(merge).toBeVisible();
  await keyboard.press('Escape');
  await keyboard.press('Tab');
  await expect(merge).toBeFocused();
  await keyboard.press('Enter');
  await expect(editor(page)).toBeFocused();
  await save(3);
  const merged = 'mine 1one\n\nmid\n\ntheirs';
  await expectStored({ a: merged });
  await expect(row(page, '/keys/a')).not.toContainText('unsaved changes');

  await reach(page, page.getByRole('tree'), 'Shift+F6');
  await keyboard.press('F2');
  await expect(dialog.getByLabel('New name')).toBeFocused();
  await keyboard.press('Control+a');
  await keyboard.type('b\n');
  await expectAtRow(page, '/keys/b');
  await expectStored({ b: merged });

  await keyboard.press('Delete');
  await reach(page, dialog.getByRole('button', { name: 'Delete' }));
  await keyboard.press('Enter');
  await expectAtRow(page, '/keys');
  await expectStored({});

  await keyboard.press('Control+z');
  await reach(page, page.getByTestId('toast').getByRole('button', { name: 'Undo' }), 'F6');
  await expectStored({});
  await keyboard.press('Enter');
  await expect(page.getByTestId('toast')).toContainText('Undid the deletion of /keys/b');
  await expectStored({ b: merged });
});

test('Esc in a dialog or a menu returns the focus to the row @ci', async ({ page, vivarium, other }) => {
  for (const path of ['/stay', '/stay/child']) await other.create(path);
  await vivarium.open(page, treeUrl('/'));
  await row(page, '/stay').click();
  for (const key of ['Delete', 'F2', 'Insert', 'Shift+F10', 'ContextMenu']) {
    await expectAtRow(page, '/stay');
    await page.keyboard.press(key);
    const opened = page.getByRole('dialog').or(page.getByRole('menu'));
    await expect(opened).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(opened).toHaveCount(0);
  }
  await page.keyboard.press('ArrowLeft');
  await expectAtRow(page, '/');
});

test('F6 goes on from the pane of a znode that is still being read @ci', async ({ page, vivarium }) => {
  await page.route('**/tree/node?*', () => undefined);
  await vivarium.open(page, treeUrl('/zookeeper'));
  await page.getByRole('tree').press('F6');
  await page.keyboard.press('F6');
  await expect(page.getByRole('button', { name: 'Events' })).toBeFocused();
});
