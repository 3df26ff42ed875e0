import { type FindNodesBody, FOUND_NODES_MAX, type FoundNodes } from '@vivarium/contract';
import {
  decodedName,
  isWithin,
  joinPath,
  nameMatcher,
  nameOf,
  pathMatcher,
  pathWordsOf,
} from '@vivarium/jute';
import { IndexFullError } from './index/entry-store.ts';
import { failureOf, isRead } from './index/index-result.ts';
import type { TreeIndex } from './index/tree-index.ts';
import type { IndexView } from './index/view.ts';
import type { Replica, ReplicaSource } from './replica.ts';
import { namesOf, orNull, type TreeReader } from './tree-reader.ts';
import { collectFromTree } from './walk.ts';

/** Maximum number of matches to collect from the replica. */
const HITS_MAX = 100_000;
/** Maximum number of child lists to read in the breadth-first search that is used without a replica. */
const READS_MAX = 50_000;
const READS_IN_FLIGHT = 256;
/** The index keeps the names for this long after the last search, ms. */
const RETENTION_MS = 120_000;
/** A search reads only the lists that have changed. Where changes are not reported, it accepts lists of this age. */
const DEMAND = { priority: 'user', pollMs: 30_000 } as const;

interface Listing {
  readonly paths: readonly string[];
  readonly isComplete: boolean;
}

/** Search-as-you-type for znode names. Results may be incomplete; the search job covers the whole tree. */
export class NameFinder {
  readonly #replica: ReplicaSource;
  /** Used while there is no replica. */
  readonly #listing: IndexView<Listing>;

  constructor(index: TreeIndex, replica: ReplicaSource) {
    this.#replica = replica;
    this.#listing = index.view(readNames, { idleTtlMs: RETENTION_MS });
  }

  /** Returns the best matches first; among equally good matches, shorter paths come first. Ignores letter case. */
  async find({ name: text, under = '/', limit }: FindNodesBody): Promise<FoundNodes> {
    const replica = this.#replica();
    // The replica searches each name alone.
    const isOfName = replica !== null && pathWordsOf(text).length === 0;
    const listing = isOfName ? await inReplica(replica, text, under) : await this.#inListing(text, under);
    const ranked = listing.paths
      .map((path) => ({ path, fit: fitOf(nameOf(path), text.trim().toLowerCase()) }))
      .sort((a, b) => a.fit - b.fit || a.path.length - b.path.length || (a.path < b.path ? -1 : 1));
    const paths = ranked.slice(0, limit ?? FOUND_NODES_MAX).map(({ path }) => path);
    return {
      paths,
      isComplete: listing.isComplete && paths.length === ranked.length,
      ...(limit !== undefined && { total: listing.isComplete ? ranked.length : null }),
    };
  }

  async #inListing(text: string, under: string): Promise<Listing> {
    const result = await this.#listing.read(DEMAND);
    if ('error' in result && result.error instanceof IndexFullError) return { paths: [], isComplete: false };
    if (!isRead(result)) throw failureOf(result);
    const { paths, isComplete } = result.value;
    return { paths: paths.filter((path) => isWithin(path, under)).filter(pathMatcher(text)), isComplete };
  }
}

async function inReplica(replica: Replica, text: string, under: string): Promise<Listing> {
  const paths: string[] = [];
  const names = nameMatcher(text);
  const wanted = {
    text,
    names,
    where: 'names',
    under,
    isCaseSensitive: false,
    limit: HITS_MAX,
  } as const;
  const { isCutShort } = await replica.search(wanted, ({ path }) => paths.push(path));
  return { paths, isComplete: !isCutShort };
}

async function readNames(tree: TreeReader): Promise<Listing> {
  const visit = async (path: string) => {
    const next = orNull(await namesOf(tree, path))?.map((name) => joinPath(path, name)) ?? [];
    return { found: next, next };
  };
  const { found, isPartial } = await collectFromTree(visit, READS_IN_FLIGHT, (level, { visits }) =>
    level.slice(0, READS_MAX - visits),
  );
  return { paths: found.flat(), isComplete: !isPartial };
}

/** Ranks a match: 0 if `text` is the whole name, 1 if it begins the name, 2 if it begins a word in it, else 3. */
function fitOf(stored: string, text: string): number {
  const name = (decodedName(stored) ?? stored).toLowerCase();
  if (name === text) return 0;
  const index = name.indexOf(text);
  if (index <= 0) return 1;
  return /[\p{L}\p{N}]/u.test(name.charAt(index - 1)) ? 3 : 2;
}
