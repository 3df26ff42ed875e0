import {
  type Application,
  type ApplicationFinding,
  backlogCheck,
  failedChecksOf,
  findingsOf,
  livesOf,
  type Model,
  reasonOf,
  statusOfUnit,
  type TreeSample,
} from '../src/index.ts';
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
  const model = await modelOf(application, withShortLists(tree), root);
  const subject = { application, root, model, lives: livesOf(model) };
  const statuses = (model.units ?? []).map((unit) => statusOfUnit(unit, subject.lives));
  const failed = failedChecksOf(subject, statuses, true, nowMs);
  const backlogs = (model.backlogs ?? []).flatMap((backlog) => {
    const reason = reasonOf(backlog, null, nowMs);
    return reason === null ? [] : [backlogCheck(backlog, reason, nowMs)];
  });
  return findingsOf(subject, failed[0]?.kind === 'gone' ? failed : [...failed, ...backlogs], nowMs);
}

/** Refuses the lists that are longer than the model asks for, as `TreeSample` allows. */
function withShortLists(tree: RecordedTree): TreeSample {
  return {
    node: (path) => tree.node(path),
    async names(path, max = 1_000) {
      const names = await tree.names(path);
      return typeof names !== 'string' && names.length > max ? 'unknown' : names;
    },
  };
}
