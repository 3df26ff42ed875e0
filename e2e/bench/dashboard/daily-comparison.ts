import { freshDirectory, installApacheVersion } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { dailyTree } from '../daily-tree.ts';
import { Site } from '../watching/site.ts';
import type { Comparison, Note } from './comparison.ts';

const APACHE = '3.9.6';

/** Runs `use` with one empty Apache server. */
export async function onApache(use: (site: Site) => Promise<void>): Promise<void> {
  await installApacheVersion(APACHE);
  await Site.during(APACHE, 1, use);
}

/** Fills Apache's server with the daily tree, and measures a new dashboard of each checkout on it, in turns. */
export async function compareOnDailyTree(
  comparison: Comparison,
  measure: (vivarium: Vivarium, note: Note) => Promise<void>,
): Promise<void> {
  await onApache(async ({ server, processes }) => {
    await processes.fill(dailyTree());
    // Background reads would fall into an arbitrary case.
    const flags = ['--connect', server.address, '--admin-port', '0', '--no-background-reads'];
    await comparison.inTurns(async (checkout, note) => {
      const vivarium = await Vivarium.ofCheckout(freshDirectory('daily'), checkout, ...flags);
      await measure(vivarium, note).finally(() => vivarium.discard());
    });
  });
}
