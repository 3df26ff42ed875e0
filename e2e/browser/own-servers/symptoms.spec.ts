import { expectClean, PHONE } from '../page-checks.ts';
import { test } from '../reused-page.ts';
import { expect, Vivarium } from '../vivarium.ts';

test('Health compares the embedded members, and shows a lost quorum as one problem @release', async ({
  page,
}) => {
  const vivarium = await Vivarium.start('--members', '3');
  try {
    await vivarium.open(page, '/c/local/health?list=all');
    await expect(page.getByRole('region', { name: 'checks passed' })).toContainText(
      'Members have the same data',
    );
    const headers = { origin: vivarium.origin };
    for (const member of [1, 2])
      await page.request.post(`${vivarium.origin}/api/ensemble/control`, {
        data: { action: 'kill', member },
        headers,
      });
    const symptoms = page
      .getByRole('list', { name: 'Related findings' })
      .locator('[data-symptom="member-silent"]');
    await expect(symptoms).toContainText([/zk-1 is down/, /zk-2 is down/]);
    await expect(page.getByTestId('health-verdict')).toContainText('1 critical problem.');
    await expect(page.locator('[data-urgent="true"][data-rule]')).toHaveAttribute('data-rule', 'no-leader');
    await expectClean(page);
    await page.setViewportSize(PHONE);
    await expectClean(page);
  } finally {
    await vivarium.discard();
  }
});
