import { startServer } from '../../harness/index.ts';
import { test } from '../reused-page.ts';
import { expect, Vivarium } from '../vivarium.ts';

test('a wrong chroot is explained on every page in both languages, and step by step on Settings @release', async ({
  page,
}) => {
  const server = await startServer({ kind: 'vivarium' });
  const vivarium = await Vivarium.connectedTo(`${server.address}/missing`);
  try {
    await vivarium.open(page, '/c/local/ensemble');
    const problem = page.getByTestId('connection-problem');
    await expect(problem).toContainText('The chroot /missing does not exist in this ensemble.');
    await expect(problem).toContainText('Correct the chroot or create the znode.');
    await problem.getByRole('link', { name: 'Test the connection' }).click();
    await page.getByRole('button', { name: 'Test', exact: true }).click();
    const reached = page.getByTestId('reach-host');
    await expect(reached.locator('li[data-step=login]')).toHaveAttribute('data-ok', 'true');
    await expect(reached.locator('li[data-step=permissions]')).toContainText(
      'The chroot /missing does not exist',
    );
    await page.evaluate(() => localStorage.setItem('vivarium.language', 'zh'));
    await page.reload();
    await expect(problem).toContainText('集群中不存在 chroot /missing。');
  } finally {
    await vivarium.discard();
    await server.kill();
  }
});
