import type { TreeSample } from '@vivarium/applications';
import { findApplications } from '../../../../src/features/applications/search/find-applications.ts';
import { modelOf } from '../model-of.ts';

/** Returns the applications in a tree, with a client for each session of each process. Aliases are `s-<id in hex>`. */
export async function applicationsIn(tree: TreeSample) {
  const { applications } = await findApplications(tree);
  return Promise.all(
    applications.map(async ({ application, root, certainty }) => {
      const { facts, processes } = await modelOf(application, tree, root);
      const clients = (processes ?? []).flatMap(({ sessions, role, name, path }) =>
        sessions.map((session) => ({ session: `s-${session.toString(16)}`, role, name, path })),
      );
      return { root, certainty, facts, clients };
    }),
  );
}
