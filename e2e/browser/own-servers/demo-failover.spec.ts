import { expectAllInView } from '../failover-page.ts';
import { LAPTOP } from '../page-checks.ts';
import { test } from '../reused-page.ts';
import { confirm, expect, found, Vivarium } from '../vivarium.ts';

test('the demo’s leader is killed, watched in a slow replay and started again, all in one window @ci', async ({
  page,
}) => {
  const demo = await Vivarium.up();
  try {
    await page.setViewportSize(LAPTOP);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await demo.open(page, '/c/local');
    const heading = page.getByRole('heading', { level: 1 });
    const killed = await found(heading, /(?<=^4 members serve, )zk-\d(?= leads)/);
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    const lane = page.getByTestId(`lane-${killed}`);
    await expect(lane).toHaveAttribute('data-state', 'leader');
    await confirm(page);
    await expect(page.getByTestId('shows')).toHaveText('Replay');
    await expectAllInView(page);

    await expect(page.getByTestId('shows')).toHaveText('Live');
    await expect(lane.getByRole('listitem')).toHaveText(['Leader', 'Stopped']);
    const winner = await found(heading, /zk-\d(?= became leader)/);
    expect(await demo.ask('srvr', demo.members[Number(winner.at(-1)) - 1])).toContain('Mode: leader');
    await expect(page.getByTestId('ring').locator('g[data-kind=leader]')).toContainText(winner);
    await expect(page.getByTestId('election-ms')).toContainText(new RegExp(`^${winner} won.* highest`));
    await expect(page.getByTestId('clients').filter({ hasText: /^Sessions [1-9]/ })).not.toHaveCount(0);
    await expectAllInView(page);

    await lane.getByRole('button', { name: 'Start' }).click();
    await expect(lane).toHaveAttribute('data-state', 'follower');
    await expect(page.getByTestId('writes')).toHaveAttribute('data-state', 'writable');
    await expectAllInView(page);
  } finally {
    await demo.discard();
  }
});
