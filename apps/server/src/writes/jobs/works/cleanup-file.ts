import { join } from 'node:path';
import type { Stat } from '@vivarium/jute';
import Type, { type Static } from 'typebox';
import { refuse } from '../../../base/faults.ts';
import { JsonLines } from '../../../storage/files/json-lines.ts';
import type { JobRunner } from '../job-runner.ts';

/** A znode that a clean-up will delete, as its preview saw it. Descendants come before their ancestors. */
const planned = Type.Object({
  path: Type.String(),
  czxid: Type.Number(),
  mzxid: Type.Number(),
  pzxid: Type.Number(),
  cversion: Type.Number(),
  aversion: Type.Number(),
  numChildren: Type.Number(),
  /** In the first line of a selected subtree: the number of its lines. */
  subtree: Type.Optional(Type.Integer()),
});
export type Planned = Static<typeof planned>;

export function plannedOf(path: string, stat: Stat): Planned {
  const { czxid, mzxid, pzxid, cversion, aversion, numChildren } = stat;
  return { path, czxid, mzxid, pzxid, cversion, aversion, numChildren };
}

/** Whether a znode is still the one that was planned, with the same data and ACL. */
export function hasSameContent(before: Planned, now: Stat): boolean {
  return now.czxid === before.czxid && now.mzxid === before.mzxid && now.aversion === before.aversion;
}

/** Whether a znode has the same content, and no child was created or deleted either. */
export function isSame(before: Planned, now: Stat): boolean {
  return (
    hasSameContent(before, now) &&
    now.pzxid === before.pzxid &&
    now.cversion === before.cversion &&
    now.numChildren === before.numChildren
  );
}

function fileOf(jobs: JobRunner, id: string): JsonLines<typeof planned> {
  const format = { header: 'vivarium-cleanup', version: 1, schema: planned, isCounted: true };
  return new JsonLines(join(jobs.folder(id), 'planned.jsonl'), format);
}

export async function writePlanned(jobs: JobRunner, id: string, all: readonly Planned[]): Promise<void> {
  await fileOf(jobs, id).replace(all);
}

/** Returns the znodes of a finished `cleanupPlan` job. @throws PLAN_NOT_READY, also if the file is incomplete */
export async function readPlanned(jobs: JobRunner, id: string): Promise<Planned[]> {
  const { kind, state, counts } = jobs.view(id);
  const all = kind === 'cleanupPlan' && state === 'done' ? await fileOf(jobs, id).read() : null;
  if (all === null || all.length !== new Map(counts).get('delete')) throw refuse('PLAN_NOT_READY');
  return all;
}
