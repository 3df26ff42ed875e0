import { type FoundRecipe, type FoundRecipes, RECIPE_SEARCH_NODES_MAX } from '@vivarium/contract';
import { isWithin, joinPath, parentOf } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { inParallel } from '../../base/in-parallel.ts';
import { isSession } from '../../tree/node-kind.ts';
import { isIdleLine } from './claims-path.ts';
import type { RecipeReader } from './recipe-reader.ts';
import type { Recognised } from './shape.ts';

/** Maximum depth of a search, unless `isAll` is set. */
const DEPTH_MAX = 12;
const LOOKS_IN_FLIGHT = 16;
/** Maximum number of children examined per node, unless `isAll` is set. */
const WIDTH_MAX = 200;

/** Internal znodes of ZooKeeper and of the dashboard, which the search skips. */
const NOT_SEARCHED = new Set(['/zookeeper', parentOf(CANARY_PATH)]);

/** Remembers recognised recipes from one search to the next. */
export interface SearchMemory {
  /** Returns the recipe found at `path` earlier. A lock, election or queue cannot be recognised while it is empty. */
  recognisedAt(path: string): Recognised | null;
  onFound(path: string, recognised: Recognised): void;
}

/** Result of examining one znode during the search for recipes. */
interface Sight {
  readonly found: FoundRecipe | null;
  readonly below: readonly string[];
  /** Whether there are more children than the search examines. */
  readonly isCut: boolean;
}

/** Searches the tree for recipes, breadth-first. Those near the root are found even if the search stops early. */
export async function searchRecipes(
  reader: Pick<RecipeReader, 'look'>,
  isAll: boolean,
  memory: SearchMemory,
): Promise<Omit<FoundRecipes, 'atMs'>> {
  const recipes: FoundRecipe[] = [];
  let looked = 0;
  let isPartial = false;
  let level = ['/'];
  for (let depth = 0; level.length > 0 && (isAll || depth <= DEPTH_MAX); depth += 1) {
    const most = isAll ? level.length : RECIPE_SEARCH_NODES_MAX - looked;
    if (level.length > most) isPartial = true;
    const paths = level.slice(0, most);
    looked += paths.length;
    const widthMax = isAll ? Number.POSITIVE_INFINITY : WIDTH_MAX;
    const sights = await inParallel(paths, LOOKS_IN_FLIGHT, (path) => look(reader, path, widthMax, memory));
    level = [];
    for (const sight of sights) {
      if (sight === null) continue;
      if (sight.found !== null) recipes.push(sight.found);
      if (sight.isCut) isPartial = true;
      for (const path of sight.below) level.push(path);
    }
  }
  return { recipes, looked, isPartial: isPartial || level.length > 0 };
}

/** Examines one node. Returns the recipe found there, if any, and the children to examine next. */
async function look(
  reader: Pick<RecipeReader, 'look'>,
  path: string,
  widthMax: number,
  memory: SearchMemory,
): Promise<Sight | null> {
  const seen = await reader.look(path);
  if (seen === null) return null;
  const { names, stat } = seen;
  const recognised = seen.recognised ?? memory.recognisedAt(path);
  // Do not list a configuration recipe whose confidence is only 'possible': any leaf whose data changed would match.
  const isListed =
    recognised !== null && !(recognised.kind === 'configuration' && recognised.confidence === 'possible');
  if (isListed) memory.onFound(path, recognised);
  const size = recognised?.kind === 'configuration' ? 0 : names.length;
  const found = isListed ? { path, ...recognised, size } : null;
  // Do not descend into a recognised recipe such as a lock or a queue, which contains only its items.
  const isEnd = recognised !== null && recognised.confidence !== 'possible';
  if (isEnd || isSession(stat.ephemeralOwner)) return { found, below: [], isCut: false };
  const children = names.slice(0, widthMax).map((name) => joinPath(path, name));
  return {
    found,
    below: children.filter((child) => !NOT_SEARCHED.has(child) && !isIdleLine(child)),
    isCut: names.length > widthMax,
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
