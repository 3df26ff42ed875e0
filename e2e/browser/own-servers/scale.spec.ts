import { test } from '../reused-page.ts';
import { expect, row, treeUrl, Vivarium } from '../vivarium.ts';

const CHILDREN = 100_000;
const AT_ONCE = 1_000;

test('a node with 100,000 children opens immediately and renders only visible ones @release', async ({
  page,
}) => {
  // Start a separate Vivarium, so that no other test has to wait until 100,000 znodes are deleted.
  const vivarium = await Vivarium.start('--members', '1');
  try {
    const other = await vivarium.client();
    await other.create('/scale');
    const path = (at: number): string => `/scale/n${String(at).padStart(6, '0')}`;
    for (let from = 0; from < CHILDREN; from += AT_ONCE) {
      const some = other.multi();
      for (let at = from; at < from + AT_ONCE; at += 1) some.create(path(at));
      await some.commit();
    }
    await vivarium.open(page, treeUrl('/scale'));
    await expect(row(page, '/scale')).toContainText('100,000');
    await row(page, '/scale').dblclick();
    await expect(row(page, path(0))).toBeVisible();
    const elements = () => page.evaluate(() => document.querySelectorAll('*').length);
    expect(await elements()).toBeLessThanOrEqual(3_000);

    const tree = page.getByRole('tree');
    await tree.evaluate((list) => list.scrollTo({ top: list.scrollHeight }));
    await expect(row(page, path(0))).toHaveCount(0);
    expect(await elements()).toBeLessThanOrEqual(3_000);

    // A child created while its parent is expanded appears at its sorted position. The page does not fetch the list of
    // children again.
    await tree.evaluate((list) => list.scrollTo({ top: 0 }));
    await other.create('/scale/a-first');
    await expect(row(page, '/scale/a-first')).toBeVisible();
    await expect(row(page, '/scale')).toContainText('100,001');
    await other.close();
  } finally {
    await vivarium.discard();
  }
});
