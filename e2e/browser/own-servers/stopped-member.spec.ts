import { mayRepeat } from '../may-repeat.ts';
import { accessibilityProblems } from '../page-checks.ts';
import { test } from '../reused-page.ts';
import { confirm, expect, Vivarium } from '../vivarium.ts';

mayRepeat('waits for timeouts of members');

test('the overview names a stopped member, and what to do without a quorum', async ({ page }) => {
  const vivarium = await Vivarium.start();
  const other = await vivarium.client();
  await other.create('/orchard');
  await vivarium.open(page, '/c/local');
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toContainText('Healthy. Quorum held by 3 of 3 voters.');
  await expect(page.getByRole('region', { name: 'Needs attention' })).toHaveCount(0);
  const kill = page.getByRole('button', { name: 'Kill the leader' });
  await kill.click();
  await confirm(page);
  await expect(verdict).toContainText('1 thing needs attention. Quorum held by 2 of 3 voters.');
  const attention = page.getByRole('region', { name: 'Needs attention' });
  await expect(attention).toContainText(/zk-\d does not answer/);
  await expect(attention).toContainText('If one more voter fails, nothing can be written.');
  const events = page.getByRole('list', { name: 'Important events' });
  await expect(events).toContainText(/zk-\d stopped via Vivarium/);
  await expect(events).toContainText(/zk-\d became leader/);

  await kill.click();
  await confirm(page, true);
  const todo = page.getByRole('region', { name: 'What to do' });
  await expect(todo).toContainText(/Start zk-\d or zk-\d/);
  await expect(todo).toContainText('Starting one member is enough: electing a leader needs 2 of 3 voters.');
  // Without a quorum, the page still shows the last known tree and its timestamp.
  await expect(
    page.getByText(/^The tree as it was at .* Nothing can change until a leader is elected\.$/),
  ).toBeVisible();
  await expect(page.getByRole('button', { name: '/orchard, persistent' })).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);

  await todo.getByRole('link', { name: 'Open Ensemble' }).click();
  await expect(page).toHaveURL(/\/c\/local\/ensemble/);
  await other.close();
  await vivarium.discard();
});
