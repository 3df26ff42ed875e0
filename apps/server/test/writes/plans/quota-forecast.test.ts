// @module-tag ci
import type { UndoResult } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import { countOf } from '../../asker.ts';
import { seeded } from '../../seeded.ts';
import { type StrictServer, startStrictServer } from '../faults/strict-server.ts';

const RUNS = Number(process.env.VIVARIUM_FAULT_RUNS ?? runs(24));
const LIMIT = 100;

let server: StrictServer;
let cases = 0;
beforeAll(async () => {
  server = await startStrictServer(1_048_575);
});
afterAll(() => server.close());

const generated = Array.from({ length: RUNS }, (_, seed) => {
  const draw = seeded(seed);
  const length = 1 + draw(4);
  const sizes = (): number[] => Array.from({ length }, () => draw(Math.ceil(160 / length)));
  return { before: sizes(), after: sizes() };
});

it.each([
  { before: [60, 10], after: [10, 80] },
  { before: [100, 100], after: [90, 90] },
  { before: [60, 10, 0], after: [10, 35, 25] },
  ...generated,
])('predicts whether a hard quota rejects changing sizes $before to $after', async ({ before, after }) => {
  const { zk, asker } = server;
  cases += 1;
  const { path: root } = await zk.create(`/case${cases}`, '');
  const edits = [];
  for (const [index, bytes] of before.entries()) {
    const { path, stat } = await zk.create(`${root}/${index}`, 'x'.repeat(bytes));
    edits.push({ path, czxid: hex64(stat.czxid), version: 0, data: btoa('y'.repeat(after[index] ?? 0)) });
  }
  const limits = `count=-1,bytes=-1=;byteHardLimit=${LIMIT}`;
  await zk.create(`/zookeeper/quota${root}/zookeeper_limits`, limits, { parents: true });
  await zk.create(`/zookeeper/quota${root}/zookeeper_stats`, 'count=0,bytes=0');

  const plan = await asker.run('/api/bulk/edit-plan', { edits });
  const job = await asker.run('/api/bulk/edit', { plan: plan.id });
  const isWarned = countOf(plan, 'overHardQuota') > 0;
  if (job.fault !== null) {
    expect([job.fault.code, isWarned]).toEqual(['QUOTAEXCEEDED', true]);
    return;
  }
  const largestUsage = before.reduce((sum, bytes, index) => sum + Math.max(bytes, after[index] ?? 0), 0);
  if (largestUsage <= LIMIT) expect([isWarned, countOf(plan, 'undoable')]).toEqual([false, 1]);
  if (countOf(plan, 'undoable') === 0 || job.undo === null) return;
  const undone = await asker.post('/api/undo', { id: job.id });
  expect(undone.status).toBe(200);
  const { job: undoId } = undone.json<UndoResult>();
  if (undoId !== null) expect((await asker.until(undoId)).fault).toBeNull();
});
