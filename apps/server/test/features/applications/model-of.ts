import {
  type Application,
  type ApplicationFinding,
  findingsOf,
  livesOf,
  type Model,
  statusOfUnit,
  type TreeSample,
} from '@vivarium/applications';
import { Retirement } from '../../../src/features/applications/tracker/retirement.ts';
import { TrackedApplication } from '../../../src/features/applications/tracker/tracked-application.ts';
import { TreeIndex } from '../../../src/tree/index/tree-index.ts';
import type { RecordedTree } from './recorded-tree.ts';

/** Computes the model of the application at `root`, without a budget. */
export function modelOf(application: Application, tree: TreeSample, root: string): Promise<Model> {
  return application.read(root, {
    node: (path) => tree.node(path),
    names: (path, max) => tree.names(path, max),
    parts: (reader, paths) => Promise.all(paths.map((path) => reader.read(path, tree))),
  });
}

/** Returns the status of each unit, by its name and part. */
export function statusesOf(model: Model): Record<string, string> {
  const lives = livesOf(model);
  const named = (model.units ?? []).map((unit) => [
    `${unit.name} ${unit.part ?? ''}`.trim(),
    statusOfUnit(unit, lives),
  ]);
  return Object.fromEntries(named);
}

/** Returns what the shared rules and the application's own ones find in a tree, without waiting for it to last. */
export async function problemsIn(
  application: Application,
  tree: RecordedTree,
  root: string,
  nowMs = 0,
): Promise<ApplicationFinding[]> {
  const index = new TreeIndex({ tree: tree.reader, wallMs: () => nowMs });
  const tracked = new TrackedApplication(
    { application, root, certainty: 'certain' },
    index,
    new Retirement(null),
  );
  await tracked.update({ priority: 'user' }, nowMs);
  const { state } = tracked;
  return state === null ? [] : findingsOf(state, state.failedChecks, nowMs);
}
