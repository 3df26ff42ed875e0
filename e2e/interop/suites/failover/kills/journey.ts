import type { Browser } from '@playwright/test';
import { expectAllInView } from '../../../../browser/failover-page.ts';
import { LAPTOP } from '../../../../browser/page-checks.ts';
import {
  type EnsembleMember,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  startEnsemble,
} from '../../../../harness/index.ts';
import { expect, newPage } from '../../../../harness/page.ts';
import { Vivarium } from '../../../../harness/vivarium-up.ts';

/** Kills the leader of stock Apache members and starts it again, under a page Failover that nobody touches. */
export async function watchJourney(browser: Browser): Promise<void> {
  await installApacheVersion(NEWEST_APACHE);
  const ensemble = await startEnsemble({
    members: [NEWEST_KIND, NEWEST_KIND, NEWEST_KIND],
    config: { '4lw.commands.whitelist': 'srvr' },
    label: 'journey',
  });
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  const page = await newPage(browser, { reducedMotion: 'no-preference', viewport: LAPTOP });
  const expectState = ({ server }: EnsembleMember, state: string): Promise<void> =>
    expect(page.getByTestId(`lane-${server.address}`)).toHaveAttribute('data-state', state);
  try {
    const first = await ensemble.untilLed();
    await vivarium.open(page, '/c/local/failover');
    const heading = page.getByRole('heading', { level: 1 });
    await expect(heading).toHaveText(`3 members are serving; ${first.server.address} is the leader.`);
    await expectState(first, 'leader');
    await expect(page.getByRole('region', { name: 'Failover', exact: true })).toBeInViewport({ ratio: 1 });

    await first.server.kill();
    await expectState(first, 'down');
    const second = await ensemble.untilLed();
    await expectState(second, 'leader');
    await expect(page.getByTestId('ring').locator('g[data-kind=leader]')).toContainText(
      `:${second.server.port}`,
    );
    await expect(heading).toHaveText(
      `${first.server.address} is down. 2 of 3 members are serving; ${second.server.address} is the leader.`,
    );
    await expect(page.getByTestId('writes').getByRole('listitem')).toHaveText([
      'Working',
      /^Stopped for .*\d/,
      'Working',
    ]);
    await expectAllInView(page);

    first.server.launch();
    await expectState(first, 'follower');
    await expect(heading).toContainText(
      `${first.server.address} went down; ${second.server.address} became leader.`,
    );
    await expectAllInView(page);
  } finally {
    await page.close();
    await vivarium.discard();
    await ensemble.end();
  }
}
