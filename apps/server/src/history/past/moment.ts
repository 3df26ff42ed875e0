import type { ApplicationInstance } from '@vivarium/applications';
import type { OutlineView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { ApplicationRegistry } from '../../features/applications/application-registry.ts';
import { countedSource } from '../../features/outline/counted-source.ts';
import { NodeCache } from '../../features/outline/node-cache.ts';
import { readOutline } from '../../features/outline/read-outline.ts';
import { RecencyTracker } from '../../features/outline/recency.ts';
import { PastRecipes } from '../../features/recipes/past-recipes.ts';
import type { RecipeRegistry } from '../../features/recipes/recipe-registry.ts';
import { maskedSource } from '../../source/masked-source.ts';
import type { SnapshotSource } from '../../source/source.ts';
import { TreeIndex } from '../../tree/index/tree-index.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';

/** The summary of a past tree includes the state of its recipes only if the tree has at most this many znodes. */
const SEARCHED_MAX = 500;

/** Readers of znodes, recipes and applications, for either the live tree or a past one. */
export interface TreeReaders {
  readonly reader: Pick<ZnodeReader, 'node' | 'children' | 'access'>;
  /** Ignores the masks. Use it only after `Visibility.permitReveal`. */
  readonly unmasked: Pick<ZnodeReader, 'node' | 'matches'>;
  readonly recipes: Pick<RecipeRegistry, 'view' | 'found'>;
  readonly applications: Pick<
    ApplicationRegistry,
    'list' | 'state' | 'instances' | 'meanings' | 'forget' | 'unforget'
  >;
}

/** Readers for a past state of the znode tree. */
export interface PastReaders extends TreeReaders {
  outline(): Promise<OutlineView>;
}

/** Creates the same readers that serve the live tree, for a tree that never changes. */
export function readersOf(
  source: SnapshotSource,
  isMasked: MaskPredicate,
  aliasOf: (session: bigint) => string,
  declared: readonly ApplicationInstance[] = [],
): PastReaders {
  const { tree, znodes: reader, snapshot } = maskedSource(source, isMasked);
  const { reader: replica, counts, timeMs } = snapshot;
  const deps = { tree, replica: () => replica, wallMs: () => timeMs ?? 0 };
  const index = new TreeIndex(deps);
  const applications = new ApplicationRegistry({
    ...deps,
    index,
    declared,
    aliasOf,
    masks: { masksBelow: isMasked },
  });
  const recipes = new PastRecipes({ ...deps, aliasOf, endOf: () => null }, () => applications.owned());
  const outline = async (): Promise<OutlineView> => {
    const roots = new Set((await applications.instances()).map(({ root }) => root));
    const views = replica.nodeCount <= SEARCHED_MAX ? await recipes.all() : [];
    return readOutline({
      atMs: deps.wallMs(),
      known: new NodeCache(tree, reader.kindOf),
      recency: new RecencyTracker(),
      nodeCount: replica.nodeCount,
      async sizes() {
        await counts.ready();
        return countedSource(counts);
      },
      isApplication: (path) => roots.has(path),
      recipesBelow: (path) => views.filter((view) => isWithin(view.path, path)),
      writes: null,
    });
  };
  return {
    reader,
    unmasked: source.znodes,
    recipes,
    outline: once(outline),
    applications,
  };
}

/** Wraps `read` so that it runs only once. Later calls return the same promise. */
function once<T>(read: () => Promise<T>): () => Promise<T> {
  let answer: Promise<T> | undefined;
  return () => {
    answer ??= read();
    return answer;
  };
}
