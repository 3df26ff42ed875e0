import type { ZooKeeper } from '@vivarium/client';
import { modeWordOf } from '../../browser/member-actions.ts';
import { replaceMember } from '../../browser/replace-member.ts';
import { editor, row, treeUrl } from '../../browser/vivarium.ts';
import { type Ensemble, NEWEST_KIND, startEnsemble } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { statusModes } from '../suites/status-modes.ts';
import { editPackedState } from './packed-state.ts';
import { expect, test } from './test.ts';

let ensemble: Ensemble;
let vivarium: Vivarium;
let other: ZooKeeper;

test.beforeAll(async () => {
  ensemble = await startEnsemble({
    members: ['apache', 'apache', 'apache'],
    tickTimeMs: 500,
    label: 'dashboard-apache',
    // This is Apache's default.
    config: { '4lw.commands.whitelist': 'srvr' },
  });
  vivarium = await Vivarium.connectedTo(ensemble.address);
  other = await vivarium.client();
  await other.create('/seen', 'by Apache');
});

test.afterAll(async () => {
  await other.close();
  await vivarium.discard();
  await ensemble.end();
});

test('the tree shows another client’s changes by itself @release', async ({ page }) => {
  await vivarium.open(page, treeUrl('/seen'));
  await row(page, '/seen').dblclick();
  await other.create('/seen/child', 'new');
  await expect(row(page, '/seen/child')).toBeVisible();
  await other.delete('/seen/child');
  await expect(row(page, '/seen/child')).toHaveCount(0);
});

test('a znode is edited against its version @release', async ({ page }) => {
  await vivarium.open(page, treeUrl('/seen'));
  const { version } = (await other.getData('/seen')).stat;
  const text = `written over version ${version}`;
  await expect(page.getByTestId('node-version')).toHaveText(`version ${version}`);
  await editor(page).fill(text);
  await page.getByRole('button', { name: 'Save all', exact: true }).click();
  await expect(page.getByTestId('review')).toContainText(`− version ${version}`);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText(`version ${version + 1}`);
  // Leaving before the answer would keep the draft, which the next visit would show as a conflict.
  const state = page.getByTestId('editor-state');
  await expect(state).toHaveAttribute('data-state', 'clean');
  const { data } = await other.getData('/seen');
  expect(Buffer.from(data ?? []).toString()).toBe(text);
});

test('modes are those of zkServer.sh status @release', async ({ page }) => {
  await vivarium.open(page, '/c/local/ensemble');
  const theirs = await statusModes(ensemble);
  for (const { sid, server } of ensemble.members) {
    const mode = theirs.get(sid);
    const shown = page.getByTestId(`member-card-${server.address}`).getByTestId('mode');
    await expect(shown).toHaveText(modeWordOf(`Mode: ${mode}`));
  }
});

test('the page says what it cannot see @release', async ({ page }) => {
  await vivarium.open(page, '/c/local/connections');
  await page.getByRole('tab', { name: 'Visibility' }).click();
  const main = page.getByRole('main');
  await expect(page.getByTestId('unseen-election-probe')).toContainText('--probe');
  await expect(page.getByTestId('unseen-observer-tap')).toContainText('--tap');
  await expect(main).toContainText('4lw.commands.whitelist=srvr, mntr');
});

test('one field of a zlib-packed state.json is changed, and all other bytes stay @release', ({ page }) =>
  editPackedState(page, vivarium, other));

test('a member of Apache’s newest release is replaced through the page @release', ({ page }) =>
  replaceMember(page, NEWEST_KIND));
