import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { startChromium } from '../../../harness/chromium.ts';
import { type Ensemble, prepareEnsemble } from '../../../harness/ensemble.ts';
import { installApacheVersion, NEWEST_APACHE } from '../../../harness/index.ts';
import { Vivarium } from '../../../harness/vivarium-up.ts';
import type { Suite } from '../../report.ts';
import { fillTree, READING } from './reading.ts';
import { SLIPS } from './slips.ts';
import { expect, PATIENCE_MS, User } from './user.ts';
import { WRITING } from './writing.ts';

const APACHE = NEWEST_APACHE;

/** Does everyday tasks in a laptop's window, on three of Apache's members with the default whitelist and without the tap. */
export const everydaySuite: Suite = {
  name: 'everyday tasks',
  timeoutMinutes: 20,
  async run(report) {
    const ensemble = await startMembers();
    const vivarium = await Vivarium.start('--members', '1');
    const browser = await startChromium();
    const other = new ZooKeeper(ensemble.address, { sessionTimeoutMs: 40_000 });
    try {
      await other.connect();
      const page = await browser.newPage({
        locale: 'en-US',
        reducedMotion: 'reduce',
        viewport: { width: 1366, height: 650 },
        permissions: ['clipboard-read', 'clipboard-write'],
      });
      page.setDefaultTimeout(PATIENCE_MS);
      const user = new User(page, other);
      await fillTree(user);
      await report.check('connect with one address, and name it', async () => {
        await vivarium.open(page, '/add');
        await page.getByLabel(/^Connection string/).fill(ensemble.members[0]!.server.address);
        await page.getByLabel('Display name (optional)').fill('Mall');
        // An unrelated server may listen at the AdminServer's default port.
        await page.getByText('Tap, probe, logs and AdminServer').click();
        await page.getByLabel('AdminServer port').fill('0');
        await user.press('Test and add');
        await expect(page).toHaveURL(/\/c\/mall$/);
        await expect(page.locator('body')).toContainText('3 of 3');
      });
      for (const [name, task] of Object.entries({ ...READING, ...WRITING, ...SLIPS }))
        await report.check(name, async () => {
          await vivarium.open(page, '/c/mall/tree');
          await task(user);
        });
    } finally {
      await other.close();
      await browser.close();
      await vivarium.discard();
      await ensemble.end();
    }
  },
};

/** The members share a host, so one address leads to the others only if the configuration names their client ports. */
async function startMembers(): Promise<Ensemble> {
  await installApacheVersion(APACHE);
  const kind = `apache-${APACHE}` as const;
  const config = { '4lw.commands.whitelist': 'srvr' };
  const ensemble = await prepareEnsemble({
    members: [kind, kind, kind],
    config,
    tickTimeMs: 2_000,
    label: 'everyday',
  });
  const withClient = (line: string, sid: string): string =>
    `${line};${ensemble.members[Number(sid) - 1]?.server.address}`;
  for (const { server } of ensemble.members) {
    const file = join(server.dir, 'zoo.cfg');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^server\.(\d)=.*/gm, withClient));
    server.launch();
  }
  await Promise.all(ensemble.members.map((member) => member.untilServing()));
  return ensemble;
}
