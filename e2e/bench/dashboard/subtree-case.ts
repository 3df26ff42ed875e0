import assert from 'node:assert/strict';
import type { JobView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freshDirectory, installApacheVersion } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { deleteTree, importFile } from '../bulk/jobs.ts';
import { DAILY_TREE, dailyTree } from '../daily-tree.ts';
import { Site } from '../watching/site.ts';
import type { Comparison } from './comparison.ts';

const APACHE = '3.9.6';
const { root: ROOT, folders, children } = DAILY_TREE.bulk;
const IMPORT = { name: `import ${folders * children} znodes, with plan and undo record`, ratioMax: 0.6 };
const DELETE = { name: `delete ${folders * children} znodes, with plan and undo record`, ratioMax: 0.6 };

/** Deletes a subtree of a large tree on Apache's server and imports it again, with the requests of the page. */
export async function measureSubtree(comparison: Comparison): Promise<void> {
  await installApacheVersion(APACHE);
  const znodes = [...dailyTree()];
  const file = JSON.stringify(
    Object.fromEntries(
      znodes
        .filter(([path]) => path.startsWith(`${ROOT}/`))
        .map(([path, data]) => [path.slice(ROOT.length + 1), data]),
    ),
  );
  await Site.during(APACHE, 1, async ({ server, processes }) => {
    await processes.fill(znodes);
    // Background reads would fall into an arbitrary case.
    const flags = ['--connect', server.address, '--admin-port', '0', '--no-background-reads'];
    await comparison.inTurns(async (checkout, note) => {
      const vivarium = await Vivarium.ofCheckout(freshDirectory('subtree'), checkout, ...flags);
      try {
        const api = await DashboardClient.enter(vivarium);
        await api.until('the dashboard has a session', ({ client }) => client.state === 'connected');
        await api.withPage({ open: ['/'], focus: null }, async () => {
          note(DELETE, await timeJob(() => deleteTree(api, ROOT)));
          note(IMPORT, await timeJob(() => importFile(api, file, ROOT)));
        });
      } finally {
        await vivarium.discard();
      }
    });
  });
}

async function timeJob(run: () => Promise<JobView>): Promise<number> {
  const startedMs = performance.now();
  const { undo } = await run();
  assert.equal(undo?.writes, 1 + folders + folders * children);
  return performance.now() - startedMs;
}
