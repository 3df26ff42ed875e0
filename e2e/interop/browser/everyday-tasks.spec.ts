import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { LAPTOP } from '../../browser/page-checks.ts';
import { type Ensemble, prepareEnsemble } from '../../harness/ensemble.ts';
import { NEWEST_KIND } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { fillTree, READING } from './everyday/reading.ts';
import { SLIPS } from './everyday/slips.ts';
import { User } from './everyday/user.ts';
import { WRITING } from './everyday/writing.ts';
import { expect, test } from './test.ts';

let ensemble: Ensemble;
let vivarium: Vivarium;
let other: ZooKeeper;

test.use({ viewport: LAPTOP, permissions: ['clipboard-read', 'clipboard-write'] });

test.beforeAll('connect with one address, and name it', async ({ reusedPage }) => {
  ensemble = await startMembers();
  vivarium = await Vivarium.start('--members', '1');
  other = new ZooKeeper(ensemble.address, { sessionTimeoutMs: 40_000 });
  await other.connect();
  const page = await reusedPage.get();
  const user = new User(page, other);
  await fillTree(user);
  await vivarium.open(page, '/add');
  await expect(page.getByLabel(/^Connection string/)).toBeFocused();
  await page.getByLabel(/^Connection string/).fill(ensemble.members[0]!.server.address);
  await page.getByLabel('Display name (optional)').fill('Mall');
  // An unrelated server may listen at the AdminServer's default port.
  await page.getByText('Tap, probe, logs, and AdminServer').click();
  await page.getByLabel('AdminServer port').fill('0');
  await page.getByLabel(/^Connection string/).press('Enter');
  await expect(page).toHaveURL(/\/c\/mall$/);
  await expect(page.locator('body')).toContainText('3 of 3');
});

test.afterAll(async () => {
  await other.close();
  await vivarium.discard();
  await ensemble.end();
});

for (const [name, task] of Object.entries({ ...READING, ...WRITING, ...SLIPS }))
  test(`${name} @release`, async ({ page }) => {
    await vivarium.open(page, '/c/mall/tree');
    await task(new User(page, other));
  });

/** The members share a host, so one address leads to the others only if the configuration names their client ports. */
async function startMembers(): Promise<Ensemble> {
  const config = { '4lw.commands.whitelist': 'srvr' };
  const ensemble = await prepareEnsemble({
    members: [NEWEST_KIND, NEWEST_KIND, NEWEST_KIND],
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
