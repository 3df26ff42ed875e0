import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect as impatient, type Page } from '@playwright/test';
import {
  freePort,
  prepareServer,
  type RunningServer,
  type ServerKind,
  startEnsemble,
} from '../harness/index.ts';
import { Vivarium } from '../harness/vivarium-up.ts';

const expect = impatient.configure({ timeout: 120_000 });
/** Server settings: `skipACL` lets any client run reconfig. Only `srvr` is allowed, as by default. */
const OPEN = { skipACL: 'yes', '4lw.commands.whitelist': 'srvr' };

/**
 * Replaces a member of an ensemble through the Ensemble page, and checks that the new one counts towards the quorum.
 * Calls `whenFilled` when the form is complete.
 */
export async function replaceMember(
  page: Page,
  kind: ServerKind,
  whenFilled = async (): Promise<void> => {},
): Promise<void> {
  const ensemble = await startEnsemble({
    members: [kind, kind, kind],
    config: { reconfigEnabled: 'true', ...OPEN },
    label: 'members',
  });
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  let joining: RunningServer | undefined;
  try {
    await vivarium.open(page, '/c/local/ensemble');
    const margin = page.getByTestId('margin');
    await expect(margin).toHaveText('The ensemble can lose 1 voter.');
    const stateOf = (sid: number) => page.locator(`tr[data-server="${sid}"]`);
    await expect(stateOf(3)).toHaveAttribute('data-kind', 'leader');

    const [quorum, election, port] = [await freePort(), await freePort(), await freePort()];
    await page.getByRole('button', { name: 'Change members' }).click();
    await page.getByRole('menuitem', { name: 'Replace' }).click();
    await page.getByLabel('Member to remove').selectOption('1');
    await page.getByLabel('New server ID').pressSequentially('4');
    await page
      .getByLabel('host:quorumPort:electionPort')
      .pressSequentially(`127.0.0.1:${quorum}:${election}`);
    await page.getByLabel('Client port').pressSequentially(`127.0.0.1:${port}`);

    await whenFilled();

    // Start the new server with the lines that the page shows.
    const lines = (await page.locator('code', { hasText: 'server.1=' }).innerText()).split('\n');
    const config = Object.fromEntries(lines.map((line) => line.split(/=(.*)/)));
    const limits = { initLimit: '20', syncLimit: '20', ...OPEN };
    joining = await prepareServer({
      kind,
      config: { ...limits, ...config, clientPort: `${port}` },
    });
    writeFileSync(join(joining.dataDir, 'myid'), '4\n');
    joining.launch();

    const next = async (step: string) => {
      const button = page.getByTestId(`step-${step}`).getByRole('button', { name: 'Continue…' });
      // The button is enabled when all members are in sync.
      await expect(button).toBeEnabled();
      await button.click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel('Type /zookeeper to confirm').fill('/zookeeper');
      await dialog.getByRole('button', { name: 'Change the members' }).click();
      await expect(page.getByTestId(`step-${step}`)).toHaveAttribute('data-done', 'true');
    };
    await next('join');
    await expect(stateOf(4)).toContainText('Observer');
    await next('vote');
    await expect(stateOf(1)).toHaveCount(0);
    // Only an observer has its role after its id.
    await stateOf(4).getByRole('rowheader').click();
    await expect(page.getByTestId('member-details')).toContainText(/Server ID4(?! · observer)/);
    await expect(stateOf(4)).toHaveAttribute('data-kind', 'follower');
    await ensemble.member(1).server.stop();

    // The new member counts towards the quorum: the ensemble survives another failure.
    await expect(margin).toHaveText('The ensemble can lose 1 voter.');
    await ensemble.member(2).server.kill();
    await expect(margin).toHaveText('Losing another voter will break the quorum.');
    const client = await vivarium.client();
    await client.create('/after-the-change');
    await client.close();
  } finally {
    await vivarium.discard();
    await ensemble.end();
    await joining?.kill();
  }
}
