import type { Application } from '../../src/index.ts';
import { problemsIn } from '../model-of.ts';
import type { RecordedTree } from '../recorded-tree.ts';

/** Returns the level, English text, fix and command of each problem as one line. */
export async function findingsOf(
  application: Application,
  tree: RecordedTree,
  root: string,
): Promise<string[]> {
  const reports = await problemsIn(application, tree, root);
  return reports.map(({ level, texts: { en }, copy }) => [level, en.text, en.fix, copy ?? ''].join(' | '));
}

export async function certaintyOf(application: Application, tree: RecordedTree, root: string) {
  const names = await tree.names(root);
  return application.recognise(root, new Set(typeof names === 'string' ? [] : names), tree);
}
