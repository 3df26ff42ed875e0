import { APPLICATIONS } from '../../src/index.ts';
import { modelOf } from '../model-of.ts';
import type { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf } from './findings-of.ts';

/** Returns the products that recognise `root`, with a client for each session of each process. Aliases are `s-<id in hex>`. */
export async function applicationsAt(tree: RecordedTree, root: string) {
  const found = [];
  for (const application of APPLICATIONS.filter(({ isGeneral }) => !isGeneral)) {
    const certainty = await certaintyOf(application, tree, root);
    if (certainty === null) continue;
    const { facts, processes } = await modelOf(application, tree, root);
    const clients = (processes ?? []).flatMap(({ sessions, role, name, path }) =>
      sessions.map((session) => ({ session: `s-${session.toString(16)}`, role, name, path })),
    );
    found.push({ certainty, facts, clients });
  }
  return found;
}
