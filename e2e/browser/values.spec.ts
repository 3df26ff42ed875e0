import { readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { editor, expect, keepMessages, row, test, treeUrl } from './vivarium.ts';

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });

async function stored(other: ZooKeeper, path: string): Promise<Buffer> {
  await other.sync(path);
  return Buffer.from((await other.getData(path)).data ?? []);
}

async function append(page: Page, text: string): Promise<void> {
  await editor(page).click();
  await page.keyboard.press('Control+End');
  await page.keyboard.insertText(text);
}

async function save(page: Page, version: number): Promise<void> {
  await button(page, 'Save').click();
  await expect(page.getByTestId('node-version')).toHaveText(`version ${version}`);
  await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');
}

async function load(scope: Page | Locator, name: string, buffer: Buffer): Promise<void> {
  // Playwright needs most of a minute to pass 32 MB as a buffer.
  const file = test.info().outputPath(name);
  writeFileSync(file, buffer);
  await scope.locator('input[type=file]').setInputFiles(file);
}

async function download(page: Page, role: 'button' | 'menuitem'): Promise<readonly [string, Buffer]> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole(role, { name: 'Download' }).click(),
  ]);
  return [file.suggestedFilename(), readFileSync(await file.path())];
}

test('Latin-1 is edited only after a question, and never gets a character that it lacks @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/latin1', Buffer.from('name=Müller\ncity=Köln\n', 'latin1'));
  await vivarium.open(page, treeUrl('/latin1'));
  await expect(page.getByTestId('plain')).toContainText('name=Müller');
  await expect(page.getByTestId('charset-question').getByRole('button')).toHaveText([
    'Latin-1: Müller',
    'GBK: M黮ler',
  ]);
  await expect(editor(page)).toHaveCount(0);
  await button(page, 'Latin-1: Müller').click();
  await expect(page.locator('#editor')).toBeFocused();
  await append(page, 'town=Zürich€');
  await expect(page.getByTestId('problem')).toContainText('Latin-1 cannot encode “€” (U+20AC, line 3)');
  await page.keyboard.press('Control+s');
  await expect(page.getByTestId('review').getByTestId('problem')).toBeVisible();
  await expect(button(page, 'Save')).toBeDisabled();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Control+s');
  await save(page, 1);
  expect((await stored(other, '/latin1')).toString('latin1')).toBe('name=Müller\ncity=Köln\ntown=Zürich');
});

test('a counter shows as a number, and its bytes are edited, reviewed and undone @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/counter', Buffer.from('000000000012d687', 'hex'));
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/counter'));
  await expect(page.getByTestId('integer')).toContainText('1234567 as a signed 64-bit integer, big-endian');
  await editor(page).fill('0x7FFF ffff\nff ff ff fg');
  await expect(page.getByTestId('problem')).toContainText('“g” at line 2, column 11 is not a hex digit.');
  await button(page, 'Go to error').click();
  await page.keyboard.press('Delete');
  await page.keyboard.type('f');
  await page.keyboard.press('Control+s');
  await expect(page.getByTestId('review')).toContainText('1234567 → 9223372036854775807');
  await save(page, 1);
  await expect(editor(page)).toHaveText('7f ff ff ff ff ff ff ff');
  expect((await stored(other, '/counter')).toString('hex')).toBe('7fffffffffffffff');
  await page.getByTestId('toast').getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByTestId('integer')).toContainText('1234567');
});

test('edits of 1 MB of bytes by two users are merged @ci', async ({ page, vivarium, other }) => {
  const bytes = Buffer.from(Uint8Array.from({ length: 1_000_000 }, (_, at) => (at * at) >> 3));
  await other.create('/bytes', bytes);
  await vivarium.open(page, treeUrl('/bytes'));
  await append(page, ' ab');
  await expect(editor(page).locator('.cm-line').last()).toHaveAttribute('data-offset', 'f4238');
  await other.setData('/bytes', bytes.fill(7, 0, 1));
  await button(page, 'Merge').click();
  await page.keyboard.press('Control+s');
  await save(page, 2);
  expect((await stored(other, '/bytes')).equals(Buffer.concat([bytes, Buffer.from([0xab])]))).toBe(true);
});

test('a value is loaded from a file and saved as one, byte for byte @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const [first, text, packed] = [Buffer.from('<a/>'), Buffer.from('\ufeff<b>\r\n</b>\n'), gzipSync('<c/>')];
  await other.create('/config.xml', first);
  await vivarium.open(page, treeUrl('/config.xml'));
  await expect(editor(page)).toHaveText('<a/>');
  await load(page, 'large.xml', Buffer.alloc(33_554_432));
  await expect(page.getByRole('alert')).toHaveText(
    'Could not load large.xml: the file is 33,554,432 bytes, and Vivarium can write at most 33,554,401.',
  );
  await load(page, 'b.xml', text);
  await save(page, 1);
  await button(page, 'Value actions').click();
  expect(await download(page, 'menuitem')).toEqual(['config.xml', text]);
  await load(page, 'c.gz', packed);
  await expect(page.getByTestId('diff')).toContainText('+ <c/>');
  await save(page, 2);
  expect(await stored(other, '/config.xml')).toEqual(packed);
  await expect(editor(page)).toHaveText('<c/>');
  await page.getByRole('tab', { name: 'History' }).click();
  await page.locator('[data-change=created]').getByRole('button').click();
  expect(await download(page, 'button')).toEqual(['config.xml', first]);
  await button(page, 'Restore this version…').click();
  await save(page, 3);
  expect(await stored(other, '/config.xml')).toEqual(first);
  await button(page, 'Create child').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('packed');
  await load(dialog, 'c.gz', packed);
  await expect(dialog).toContainText(`from file c.gz (${packed.length} bytes)`);
  await button(dialog, 'Create').click();
  await expect(row(page, '/config.xml/packed')).toBeVisible();
  expect(await stored(other, '/config.xml/packed')).toEqual(packed);
});

test('a phone shows the warning about a broken text together with the operation and Save @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await page.setViewportSize({ width: 390, height: 780 });
  for (const [path, text, typed, warning] of [
    ['/app.yaml', 'server:\n  port: 8080\n', 'x: [1,', 'not valid YAML: line 3'],
    ['/app.xml', '<config><cache size="512"/></config>', '<oops', 'not valid XML: line 1'],
    ['/app.properties', 'a=1\n', 'dir=C:\\users', '“\\users” on line 2'],
    [
      '/app.json',
      '{"db":{"host":"db1","port":5432,"pool":[1,2,3]},"ratio":1.0}',
      ',,',
      'not valid JSON: line 12',
    ],
  ] as const) {
    await other.create(path, text);
    await vivarium.open(page, treeUrl(path, '&pane=node'));
    await expect(editor(page)).toBeVisible();
    await expect(page.getByText('Ctrl+S')).toBeHidden();
    await append(page, typed);
    await button(page, 'Save all').click();
    await expect(page.getByTestId('problem')).toContainText(warning);
    for (const part of [page.getByTestId('problem'), button(page, 'Save')]) {
      await expect(part).toBeInViewport({ ratio: 0.99 });
    }
    for (const name of ['Cancel', 'Discard all']) await button(page, name).click();
  }
});

test('the main button of a conflict merges, and returns the keys to the editor @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/both', 'a\nb\nc');
  await vivarium.open(page, treeUrl('/both'));
  await append(page, '!');
  await other.setData('/both', 'A\nb\nc');
  const main = page.getByTestId('conflict').locator('[data-main]');
  await expect(main).toHaveText('Merge');
  await main.click();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.press('Control+s');
  await save(page, 2);
  expect(String(await stored(other, '/both'))).toBe('A\nb\nc!');
});

test('the last keys in a large text survive a reload, another znode, a conflict and Ctrl S @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const text = 'a line of a large value\n'.repeat(4_000);
  const last = editor(page).locator('.cm-line').last();
  await other.create('/large', text);
  await vivarium.open(page, treeUrl('/large'));
  await append(page, '1');
  await page.reload();
  await append(page, '2');
  await row(page, '/zookeeper').click();
  await row(page, '/large').click();
  await append(page, '3');
  await expect(last).toHaveText('123');
  await other.setData('/large', `theirs\n${text}`);
  await button(page, 'Merge').click();
  await append(page, '4');
  await page.keyboard.press('Control+s');
  await save(page, 2);
  expect(String(await stored(other, '/large')) === `theirs\n${text}1234`).toBe(true);
});

test('a serialized Java object opens with its class and its strings @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create(
    '/java',
    Buffer.from('aced000573720003412e4200000000000000010200014c00016e7400014c7870740002686f', 'hex'),
  );
  await vivarium.open(page, treeUrl('/java'));
  await expect(page.getByTestId('plain')).toHaveText('A.B\n  n: "ho"');
});

test('Compare marks the changed word of JSON, and recognises equal packed content @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const [side, time] of [
    ['/left', 1],
    ['/right', 2],
  ] as const) {
    const shards = Array.from({ length: 100 }, (_, at) => [
      `shard${at}`,
      { state: at === 61 && time === 2 ? 'down' : 'active' },
    ]);
    await other.create(side);
    await other.create(`${side}/state`, JSON.stringify(Object.fromEntries(shards)));
    await other.create(`${side}/packed`, gzipSync('{"a":1}').fill(time, 4, 5));
  }
  await vivarium.open(page, '/c/local/compare?path=/left');
  await page.getByLabel('Path (there)').fill('/right');
  await page.keyboard.press('Enter');
  const detail = page.getByTestId('difference');
  await page.locator('[data-path="/left/state"]').click();
  await expect(detail.locator('mark')).toHaveText(['active', 'down']);
  await expect(detail).toContainText('"shard61"');
  await expect(detail).not.toContainText('"shard7"');
  await page.locator('[data-path="/left/packed"]').click();
  await expect(detail).toContainText('The decoded content is identical.');
});
