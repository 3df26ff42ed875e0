import { test } from '../reused-page.ts';
import { expect, row, treeUrl, Vivarium } from '../vivarium.ts';

test('the page shows a server that stops answering as stale, and as live when it returns @ci', {
  tag: '@needs-posix',
}, async ({ page }) => {
  const vivarium = await Vivarium.start('--members', '1');
  try {
    await vivarium.open(page);
    await expect(page.getByText('Live', { exact: true })).toBeVisible();
    vivarium.process.kill('SIGSTOP');
    await expect(
      page.getByRole('alert').filter({ hasText: /Updates are delayed.* \d+ s ago/ }),
    ).toBeVisible();
    vivarium.process.kill('SIGCONT');
    await expect(page.getByText('Live', { exact: true })).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  } finally {
    vivarium.process.kill('SIGCONT');
    await vivarium.discard();
  }
});

test('the page distinguishes a stopped server from a member that is down @ci', async ({ page }) => {
  const vivarium = await Vivarium.start('--members', '1');
  await vivarium.open(page, treeUrl('/'));
  await expect(row(page, '/zookeeper')).toBeVisible();
  await vivarium.discard();
  const alert = page.getByRole('alert').filter({ hasText: 'Vivarium server unreachable' });
  await expect(alert).toContainText(/retrying (in \d+ s|now)/);
  await expect(row(page, '/zookeeper')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Create child' })).toBeDisabled();
});
