import { editor, expect, row, searchField, test, treeUrl } from './vivarium.ts';

const NAMES = [
  'dubbo%3A%2F%2F10.0.0.1%3A20880%2Fcom.example.Orders%3Fversion%3D1.0',
  'a?b=c&d#e+f g',
  '100%',
  '中文 节点',
  '__proto__',
  '<script>alert(1)<',
  'quote\'"back\\slash',
];

test('nodes with unusual names survive the URL, a reload and an edit @ci', async ({
  page,
  vivarium,
  other,
  strays,
}) => {
  for (const name of NAMES) {
    await test.step(name, async () => {
      const path = `/${name}`;
      await other.create(path, 'before');
      await vivarium.open(page, treeUrl(path));
      await expect(row(page, path)).toHaveAttribute('aria-selected', 'true');
      await expect(editor(page)).toHaveText('before');
      await page.reload();
      await expect(row(page, path)).toHaveAttribute('aria-selected', 'true');
      await row(page, '/zookeeper').click();
      await expect(page.getByTestId('node-path')).toHaveText('/zookeeper');
      await row(page, path).click();
      await expect.poll(() => new URL(page.url()).searchParams.get('path')).toBe(path);
      await expect(editor(page)).toHaveText('before');
      await editor(page).fill('after');
      await page.getByRole('button', { name: 'Save all' }).click();
      await page.getByRole('button', { name: 'Save', exact: true }).click();
      await expect(page.getByTestId('node-version')).toHaveText('version 1');
      expect(Buffer.from((await other.getData(path)).data ?? []).toString()).toBe('after');
    });
  }
  expect(strays).toEqual([]);
});

test('a pasted path opens its node, also if the name ends with a blank @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/pasted', '/pasted/deep', '/pasted/deep ']) await other.create(path);
  await vivarium.open(page, treeUrl('/'));
  for (const [text, path] of [
    [' "pasted//deep/" ', '/pasted/deep'],
    ['/pasted/deep ', '/pasted/deep '],
    ['[zk: localhost:2181(CONNECTED) 0] ls /pasted ', '/pasted'],
  ] as const) {
    await searchField(page).fill(text);
    await page.keyboard.press('Enter');
    await expect(row(page, path)).toHaveAttribute('aria-selected', 'true');
    await expect(page.getByRole('tree')).toBeFocused();
  }
});

test('hidden characters and those that change the text direction are escaped @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/turn\u202egnp.exe', 'x');
  await vivarium.open(page, treeUrl('/turn\u202egnp.exe'));
  await expect(page.getByTestId('node-path')).toHaveText('/turn\\u{202e}gnp.exe');
});
