import { ZooKeeperError } from '@vivarium/client';
import type { LiveSource } from '../../source/source.ts';
import type { StreamHub } from '../../stream/hub.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { ApplicationRegistry } from '../applications/application-registry.ts';
import type { RecipeRegistry } from '../recipes/recipe-registry.ts';
import { SubtreeCounts } from './count-source.ts';
import { countedSource } from './counted-source.ts';
import { OutlinePublisher } from './outline.ts';

/**
 * Interval between searches of the tree for recipes and for applications such as Kafka, ms. The searches run only while
 * a page shows the tree summary (`OutlinePublisher`).
 */
const SEARCH_MS = 10_000;
/** Above this number of znodes, recipes are searched for only when a user opens a recipe page. */
const SEARCHED_MAX = 500;
/** Above this number of znodes, `getAllChildrenNumber` is not used, because each call scans all paths. */
const COUNTED_MAX = 200_000;

/**
 * Creates the `OutlinePublisher`, which sends pages a size-limited summary of the znode tree. The data comes from the local copy
 * of the tree if there is one, otherwise from the ensemble.
 */
export function openOutline(
  hub: StreamHub,
  { znodes, status: { viewModel }, transactions, writer: { client } }: LiveSource,
  index: TreeIndex,
  applications: ApplicationRegistry,
  recipes: RecipeRegistry,
  wallMs: () => number,
): OutlinePublisher {
  const nodeCount = (): number | null => {
    const counts = viewModel.current.members.flatMap(({ nodeCount: count }) => count ?? []);
    return counts.length === 0 ? null : Math.max(...counts);
  };
  const areWritesReported = (): boolean => viewModel.view().watchKind === 'recursive watch';
  const requested = new SubtreeCounts({
    areWritesReported,
    count: (path) => client().getAllChildrenNumber(path).catch(nullIfRefused),
    mayCount: () => (nodeCount() ?? Number.POSITIVE_INFINITY) <= COUNTED_MAX,
    wallMs,
  });
  let roots: ReadonlySet<string> = new Set();
  let searchedAtMs = Number.NEGATIVE_INFINITY;
  return new OutlinePublisher({
    hub,
    index,
    kindOf: znodes.kindOf,
    nodeCount,
    async sizes(nodeCache) {
      const counts = transactions.replica() === null ? null : transactions.counts;
      if (counts !== null) {
        await counts.ready();
        return countedSource(counts);
      }
      return requested.source(nodeCache);
    },
    onChange: (change) => requested.apply(change),
    areWritesReported,
    isApplication: (path) => roots.has(path),
    recipesBelow: (path) => recipes.latestBelow(path),
    onUpdate(znodes) {
      if (performance.now() - searchedAtMs < SEARCH_MS) return;
      searchedAtMs = performance.now();
      // Ignore errors such as a lost connection, because the next call searches again.
      if ((znodes ?? Number.POSITIVE_INFINITY) <= SEARCHED_MAX) recipes.found(null).catch(() => undefined);
      applications
        .list()
        .then((list) => {
          roots = new Set(list.applications.map(({ root }) => root));
        })
        .catch(() => undefined);
    },
  });
}

/**
 * Returns null if the server refused `getAllChildrenNumber`, for example because it is older than 3.6 or the ACL
 * forbids the call. Rethrows other errors, such as a lost connection.
 */
function nullIfRefused(error: unknown): null {
  if (error instanceof ZooKeeperError && error.codeName !== 'CONNECTIONLOSS') return null;
  throw error;
}
