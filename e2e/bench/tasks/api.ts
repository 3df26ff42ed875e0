import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type BackupsView,
  type JobView,
  type NodeView,
  UPLOAD_TYPE,
  type UploadResult,
} from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { type Readings, timeOf } from '../bulk/other-client.ts';
import { MEMORY, TIME } from '../bulk/results.ts';
import { cpuSeconds } from '../dashboard/stage.ts';
import { residentKiB } from '../process-memory.ts';
import { COPY, NEEDLE, ROOT, SINGLE } from './shapes.ts';
import { CPU, type Scene, type Way } from './task.ts';

const guard = { reviewed: true };
const PATIENCE_MS = 600_000;

const fileOf = ({ dir }: Scene): string => join(dir, 'export.jsonl');
const countOf = ({ counts }: JobView, name: string): number | undefined => new Map(counts).get(name);

/** Runs a task in a new dashboard, so that the peak memory is its own. */
function inDashboard(task: (api: DashboardClient, scene: Scene) => Promise<unknown>) {
  return async (scene: Scene): Promise<Readings> => {
    const flags = ['--connect', scene.address, '--admin-port', '0', '--no-background-reads'];
    const vivarium = await Vivarium.ofCheckout(join(scene.dir, 'data'), scene.checkout, ...flags);
    try {
      const api = await DashboardClient.enter(vivarium);
      await api.until('the dashboard has a session', ({ client }) => client.state === 'connected');
      const { pid } = vivarium.process;
      // A child process reads an upload.
      const cpu = (): number => cpuSeconds(pid) + cpuSeconds(pid, 'children');
      const before = cpu();
      const tookMs = await timeOf(() => task(api, scene));
      return { [TIME]: tookMs / 1_000, [CPU]: cpu() - before, [MEMORY]: residentKiB(pid, 'VmHWM') / 1_024 };
    } finally {
      await vivarium.stop();
    }
  };
}

async function preview(api: DashboardClient, scene: Scene): Promise<string> {
  const file = new Uint8Array(await readFile(fileOf(scene))).buffer;
  const { upload } = await api.post<UploadResult>('/api/transfer/upload', file, UPLOAD_TYPE);
  const plan = await api.job('/api/transfer/import-plan', { upload, target: COPY });
  assert.equal(countOf(plan, 'create'), scene.tree.size);
  return plan.id;
}

const readSingle = (api: DashboardClient): Promise<NodeView> => api.get('/api/tree/node', { path: SINGLE });

/** Sends the requests of a script. `import` includes its preview. */
export const api: Way = {
  read: inDashboard(async (api) => assert.equal(atob((await readSingle(api)).data), NEEDLE)),
  write: inDashboard(async (api) => {
    const { data, stat } = await readSingle(api);
    await api.post('/api/tree/set', { path: SINGLE, data, version: stat.version, czxid: stat.czxid, guard });
  }),
  search: inDashboard(async (api) => {
    const body = { under: ROOT, query: NEEDLE, in: ['data'], as: 'text', matchCase: true };
    assert.equal((await api.job('/api/bulk/search', body)).items, 1);
  }),
  export: inDashboard(async (api, scene) => {
    const { id } = await api.job('/api/transfer/export', { path: ROOT });
    await writeFile(fileOf(scene), (await api.send(`/api/jobs/file?id=${id}`)).body ?? '');
  }),
  backup: inDashboard(async (api) => {
    let view = await api.post<BackupsView>('/api/backups/start', { source: 'walk' });
    const hasEnded = async (): Promise<boolean> => {
      view = await api.get('/api/backups');
      return view.running === null;
    };
    await until('the backup has ended', hasEnded, PATIENCE_MS);
    assert.equal(view.backups[0]?.state, 'verified');
  }),
  preview: inDashboard(preview),
  import: inDashboard(async (api, scene) =>
    api.job('/api/transfer/import', { plan: await preview(api, scene), overwrite: false, guard }),
  ),
  compare: inDashboard(async (api) =>
    assert.equal((await api.job('/api/transfer/compare', { path: ROOT, otherPath: COPY })).items, 0),
  ),
};
