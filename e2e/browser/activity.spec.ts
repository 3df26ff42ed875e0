import { mayRepeat } from './may-repeat.ts';
import { expectClean, inBothStyles, PHONE } from './page-checks.ts';
import { expect, test } from './vivarium.ts';

mayRepeat('waits for the list to follow the timeline');

test('opens a moment of the timeline, and lists only what matches a filter @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/kept', 'one');
  await other.setData('/kept', 'two');
  await other.create('/kept/below');
  await other.create('/elsewhere');
  await vivarium.open(page);
  await expect(page.getByTestId('timeline-zxid')).toContainText('0x');
  const slider = page.getByRole('slider', { name: /Transaction history/ });
  await slider.press('End');
  await page.getByRole('link', { name: 'Open in Activity' }).click();
  await expect(page).toHaveURL(/\/activity\?from=\d+&to=\d+/);
  await page.getByRole('searchbox').fill('/kept');
  await page.keyboard.press('Enter');
  const activity = page.getByTestId('activity-list');
  await expect(activity).toContainText('/kept/below created');
  await expect(activity).not.toContainText('/elsewhere');
  await activity.press('End');
  await page.keyboard.press('ArrowUp');
  await expect(activity.locator('[data-cursor=true]')).toContainText('/kept changed');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Details' }).first()).toContainText('two');
  await inBothStyles(page, () => expectClean(page));
  // On a phone, a tap on the timeline opens Activity at that time.
  await page.setViewportSize(PHONE);
  await vivarium.open(page);
  await expect(page.getByTestId('verdict')).toContainText(/leader/);
  await page.getByRole('slider').click();
  await expect(page).toHaveURL(/\/activity\?from=\d+&to=\d+/);
});
