import assert from 'node:assert/strict';
import type { JobView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { deleteTree, importFile } from '../bulk/jobs.ts';
import { DAILY_TREE, dailyTree } from '../daily-tree.ts';
import type { Comparison } from './comparison.ts';
import { compareOnDailyTree } from './daily-comparison.ts';

const { root: ROOT, folders, children } = DAILY_TREE.bulk;
const IMPORT = { name: `import ${folders * children} znodes, with plan and undo record`, ratioMax: 0.6 };
const DELETE = { name: `delete ${folders * children} znodes, with plan and undo record`, ratioMax: 0.6 };

/** Deletes a subtree of a large tree on Apache's server and imports it again, with the requests of the page. */
export async function measureSubtree(comparison: Comparison): Promise<void> {
  const file = JSON.stringify(
    Object.fromEntries(
      [...dailyTree()]
        .filter(([path]) => path.startsWith(`${ROOT}/`))
        .map(([path, data]) => [path.slice(ROOT.length + 1), data]),
    ),
  );
  await compareOnDailyTree(comparison, async (vivarium, note) => {
    const api = await DashboardClient.enter(vivarium);
    await api.until('the dashboard has a session', ({ client }) => client.state === 'connected');
    await api.withPage({ open: ['/'], focus: null, outline: false }, async () => {
      note(DELETE, await timeJob(() => deleteTree(api, ROOT)));
      note(IMPORT, await timeJob(() => importFile(api, file, ROOT)));
    });
  });
}

async function timeJob(run: () => Promise<JobView>): Promise<number> {
  const startedMs = performance.now();
  const { undo } = await run();
  assert.equal(undo?.writes, 1 + folders + folders * children);
  return performance.now() - startedMs;
}
