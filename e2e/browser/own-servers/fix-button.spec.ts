import { BUTTON_DRILLS } from '../../drills/fixes/buttons.ts';
import { test } from '../reused-page.ts';
import { expect, found, Vivarium } from '../vivarium.ts';

test('the buttons on Health end a kill, a pause and cut links, and no write is lost', async ({ page }) => {
  const vivarium = await Vivarium.start();
  try {
    for (const { rule, faults, buttons } of BUTTON_DRILLS) {
      await vivarium.open(page, '/c/local');
      const verdict = page.getByTestId('verdict');
      await expect(verdict).toContainText('Quorum held by 3 of 3 voters.');
      const writer = await vivarium.client();
      await writer.create(`/before-${rule}`);
      await writer.close();
      const leader = Number(await found(verdict, /(?<=zk-)\d(?= leads)/));
      const followers = [1, 2, 3].filter((id) => id !== leader);
      for (const data of faults(leader, followers)) {
        const headers = { origin: vivarium.origin };
        await expect(
          await page.request.post(`${vivarium.origin}/api/ensemble/control`, { data, headers }),
        ).toBeOK();
      }
      await vivarium.open(page, '/c/local/health');
      const rows = page.locator('[data-rule]');
      await expect(page.locator(`[data-rule="${rule}"]`)).toBeVisible();
      // After the first button, another rule may report what is left.
      for (const name of buttons) {
        await rows.getByRole('button', { name }).first().click();
        await expect(page.locator(`[data-rule="${rule}"]`)).toHaveCount(0);
      }
      await expect(page.locator('[data-urgent="true"]:not([data-rule="leader-changes"])')).toHaveCount(0);
    }
    const reader = await vivarium.client();
    const { children } = await reader.getChildren('/');
    await reader.close();
    expect(children).toEqual(expect.arrayContaining(BUTTON_DRILLS.map(({ rule }) => `before-${rule}`)));
  } finally {
    await vivarium.discard();
  }
});
