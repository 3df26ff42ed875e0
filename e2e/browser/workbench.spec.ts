import type { Locator } from '@playwright/test';
import { editor, expect, row, test, treeUrl } from './vivarium.ts';

const widthOf = async (element: Locator): Promise<number> =>
  Math.round((await element.boundingBox())?.width ?? 0);

test('the editor gets half of a laptop’s window; divider and Events remember a choice', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/wide', 'text');
  await page.setViewportSize({ width: 1280, height: 720 });
  await vivarium.open(page, treeUrl('/wide'));
  await expect.poll(() => widthOf(editor(page))).toBeGreaterThanOrEqual(640);
  const node = () => widthOf(page.getByRole('region', { name: 'Node', exact: true }));
  const events = page.getByRole('button', { name: 'Events', exact: true });
  await expect(events).toHaveAttribute('aria-expanded', 'false');
  await events.click();
  const divider = page.getByRole('separator');
  await divider.hover();
  const { x = 0, y = 0 } = (await divider.boundingBox()) ?? {};
  await page.mouse.down();
  await page.mouse.move(x + 6 + 77, y + 50);
  await page.mouse.up();
  await expect.poll(node).toBe(640);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(node).toBe(666);
  await page.reload();
  await expect.poll(node).toBe(666);
  await expect(events).toHaveAttribute('aria-expanded', 'true');
  await divider.dblclick();
  await expect.poll(node).toBe(717);
});

test('a name that does not fit is shown whole for the mouse and the keyboard', async ({
  page,
  vivarium,
  other,
}) => {
  const name = 'long-name-'.repeat(20);
  await other.create(`/${name}`);
  await vivarium.open(page, treeUrl('/'));
  const whole = page.getByTestId('whole-name');
  await row(page, `/${name}`).hover();
  await expect(whole).toHaveText(name);
  await expect(whole).toBeInViewport({ ratio: 1 });
  await row(page, '/zookeeper').hover();
  await expect(whole).toHaveCount(0);
  await page.getByRole('tree').focus();
  await page.keyboard.press('ArrowDown');
  await expect(whole).toHaveText(name);
  await expect(page.getByTestId('node-path')).toHaveText(`/${name}`);
});
