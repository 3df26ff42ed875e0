import { startChromium } from '../../harness/chromium.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { NEWEST_APACHE, NEWEST_KIND } from '../../harness/index.ts';
import { expect, newPage } from '../../harness/page.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Exercise } from './exercise.ts';

const OLD = '3.9.7';

/** Upgrades stock members one by one beside a writer, the leader last, under the pages Failover and Health. */
export const UPGRADE: Exercise = {
  name: 'upgrade',
  members: 3,
  async follow(scene, writer) {
    scene.configure({ '4lw.commands.whitelist': 'srvr' });
    for (const member of scene.members) member.kind = `apache-${OLD}`;
    await scene.start();
    writer.start();
    const vivarium = await Vivarium.connectedTo(scene.addresses.join());
    scene.atEnd(() => vivarium.discard());
    const dashboard = () => DashboardClient.beside(vivarium).view();
    const stateOf = async (address: string) =>
      (await dashboard()).members.find((each) => each.address === address)?.condition.state;
    const browser = await startChromium();
    scene.atEnd(() => browser.close());
    const failover = await newPage(browser, { reducedMotion: 'reduce' });
    await vivarium.open(failover, '/c/local/failover');
    const health = await newPage(browser, { reducedMotion: 'reduce' });
    await vivarium.open(health, '/c/local/health');
    const heading = failover.getByRole('heading', { level: 1 });
    const mixed = health.locator('main [data-rule="bad-version"]');
    const first = await scene.leader();
    await expect(heading).toHaveText(`3 members are serving; ${first.address} is the leader.`);

    for (const member of [...scene.members.filter((each) => each !== first), first]) {
      const lane = failover.getByTestId(`lane-${member.address}`);
      await member.server.stop();
      await expect.poll(() => stateOf(member.address), 'the server notices the stop').toBe('down');
      await expect(lane).toHaveAttribute('data-state', 'down');
      const written = writer.tree.size;
      await scene.until('the writer goes on', () => writer.tree.size > written + 5);
      const { address } = await scene.leader();
      await expect(heading).toContainText(new RegExp(`${member.address} (is|went) down`));
      await expect(heading).toContainText(new RegExp(`${address} (is the leader|became leader)`));
      member.kind = NEWEST_KIND;
      await scene.start([member]);
      await expect(lane).toHaveAttribute('data-state', 'follower');
      if (member === first) await expect(mixed).toHaveCount(0);
      else await expect(mixed).toContainText([new RegExp(`${OLD}.*${NEWEST_APACHE}`)]);
    }
    const { failovers, members } = await dashboard();
    const addressOf = (id: number | null) => members.find((each) => each.id === id)?.address;
    expect(failovers.map(({ fromLeader, toLeader }) => [fromLeader, toLeader].map(addressOf))).toEqual([
      [first.address, (await scene.leader()).address],
    ]);
    await expect(health.getByTestId('health-verdict')).toContainText('No problems found.');
    return writer.expectServed();
  },
};
