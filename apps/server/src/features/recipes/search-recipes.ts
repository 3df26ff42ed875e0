import { setImmediate as nextTurn } from 'node:timers/promises';
import type { RecipeMatch } from '@vivarium/applications';
import type { FoundRecipe, FoundRecipes } from '@vivarium/contract';
import { isWithin, joinPath, parentOf } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { isSession } from '../../tree/node-kind.ts';
import { namesOf, type TreeReader } from '../../tree/tree-reader.ts';
import { collectFromTree, type Visit } from '../../tree/walk.ts';
import { isIdleLine } from './claims-path.ts';
import { examineRecipe } from './recipe-reader.ts';

/** Maximum depth of a limited search. */
const DEPTH_MAX = 12;
const IN_FLIGHT = 128;
/** Maximum number of children examined per node in a limited search. */
const WIDTH_MAX = 200;
const LARGE_MAX = 10;
/** Size of the length prefix of each name in a serialized list of children, bytes. */
const LENGTH_BYTES = 4;

/** Internal znodes of ZooKeeper and of the dashboard, which the search skips. */
const NOT_SEARCHED = new Set(['/zookeeper', parentOf(CANARY_PATH)]);

interface SearchOptions {
  /** Default: `/`. Any other root is searched in its whole width. */
  readonly root?: string;
  /** Leaves out the znodes without children. Lists of names can share a request, so most of a tree then costs little. */
  readonly skipsLeaves?: boolean;
  /** Limits the search, also in depth and width. Default: the whole tree. */
  readonly nodesMax?: number;
  /** Returns the recipe found at `path` earlier. A lock, election or queue cannot be recognised while it is empty. */
  readonly recognisedAt?: (path: string) => RecipeMatch | null;
  /** Size from which data or a list of children is noted in `large`. */
  readonly largeBytes?: number;
}

export interface RecipeSearchResult {
  readonly found: Omit<FoundRecipes, 'atMs'>;
  /** The largest znodes on the way. `entryBytes` is the mean encoded size of a child's name. */
  readonly large: { readonly path: string; readonly bytes: number; readonly entryBytes: number }[];
}

/** Searches the tree for recipes, breadth-first. Those near the root are found even if the search stops early. */
export async function searchRecipes(
  tree: TreeReader,
  {
    root = '/',
    skipsLeaves,
    nodesMax,
    recognisedAt,
    largeBytes = Number.POSITIVE_INFINITY,
  }: SearchOptions = {},
): Promise<RecipeSearchResult> {
  const isAll = nodesMax === undefined;
  const large: RecipeSearchResult['large'] = [];
  let started = 0;
  let isCut = false;
  const visit: Visit<FoundRecipe | null> = async (path) => {
    // A tree in memory answers at once, and would block the event loop.
    if (++started % IN_FLIGHT === 0) await nextTurn();
    const listed = skipsLeaves ? await namesOf(tree, path) : null;
    if (Array.isArray(listed) && listed.length === 0) return null;
    const examined = await examineRecipe(tree, path);
    if (examined === null) return null;
    const { names, stat } = examined;
    const listBytes = names.reduce((sum, name) => sum + LENGTH_BYTES + Buffer.byteLength(name), 0);
    const entryBytes = listBytes / Math.max(1, names.length);
    const bytes = Math.max(stat.dataLength, entryBytes * stat.numChildren);
    if (bytes >= largeBytes) large.push({ path, bytes, entryBytes });
    const recognised = examined.recognised ?? recognisedAt?.(path) ?? null;
    // Do not list a configuration recipe whose confidence is only 'possible': any leaf whose data changed would match.
    const isListed =
      recognised !== null && !(recognised.kind === 'configuration' && recognised.confidence === 'possible');
    const size = recognised?.kind === 'configuration' ? 0 : names.length;
    const recipe = isListed ? { path, ...recognised, size } : null;
    // Do not descend into a recognised recipe such as a lock or a queue, which contains only its items.
    const isEnd = recognised !== null && recognised.confidence !== 'possible';
    if (isEnd || isSession(stat.ephemeralOwner)) return { found: recipe, next: [] };
    const widthMax = isAll || (path === root && root !== '/') ? Number.POSITIVE_INFINITY : WIDTH_MAX;
    isCut ||= names.length > widthMax;
    const children = names.slice(0, widthMax).map((name) => joinPath(path, name));
    return {
      found: recipe,
      next: children.filter((child) => !NOT_SEARCHED.has(child) && !isIdleLine(child)),
    };
  };
  const { found, visits, isPartial } = await collectFromTree(
    visit,
    IN_FLIGHT,
    (level, { depth, visits }) => {
      if (isAll) return level;
      return depth > DEPTH_MAX ? [] : level.slice(0, nodesMax - visits);
    },
    root,
  );
  return {
    found: { recipes: found.filter((each) => each !== null), looked: visits, isPartial: isPartial || isCut },
    large: large.sort((a, b) => b.bytes - a.bytes).slice(0, LARGE_MAX),
  };
}

/**
 * Whether a recipe is an internal detail of a product such as Kafka or Solr. `owned` lists the products' subtrees.
 * Inside them, configurations and groups with at most one member count as internal. Products have many of these, for
 * example the leader of each Solr shard.
 */
export function isInternal({ kind, size, path }: FoundRecipe, owned: readonly string[]): boolean {
  const isSmall = kind === 'configuration' || (kind === 'group' && size <= 1);
  return isSmall && owned.some((root) => isWithin(path, root));
}
