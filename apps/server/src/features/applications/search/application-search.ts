import { idOf, type Located, MANY_NAMES, type TreeSample } from '@vivarium/applications';
import { lineName } from '@vivarium/base';
import { isWithin, nameOf, parentOf } from '@vivarium/jute';
import type { TreeReader } from '../../../tree/tree-reader.ts';
import { LimitedSample } from '../../../tree/tree-sample.ts';
import { byRoot, DEPTH_MAX, type Found, findApplications } from './find-applications.ts';

/** Reads of one search: from the members, each of which sends at most two requests, and from memory. */
export const SEARCH_READS = 600;
const FREE_SEARCH_READS = 5_000;
/** Time between two searches, ms: after a znode that could be a root was created or deleted, and otherwise. */
const PAUSES_MS = {
  eager: { changed: 5_000, unchanged: 30_000 },
  rest: { changed: 60_000, unchanged: 600_000 },
};

export interface SearchRound {
  readonly tree: TreeReader;
  readonly nowMs: number;
  readonly isFree: boolean;
  readonly isWatched: boolean;
  /** The applications that `vivarium.yaml` declares. */
  readonly declared: readonly Located[];
}

/** Knows which applications a tree has, and searches again when that may have changed. */
export class ApplicationSearch {
  #last: (Found & { readonly atMs: number }) | null = null;
  #isChanged = false;

  /** Null before the first search has ended. */
  get last(): Found | null {
    return this.#last;
  }

  /** Notes that a znode was created or deleted; null if it is unknown which. */
  changed(path: string | null): void {
    this.#isChanged ||= path === null || this.#mayMatter(path);
  }

  /** @throws errors of the ZooKeeper reads */
  async find({ tree, nowMs, isFree, isWatched, declared }: SearchRound): Promise<Found> {
    const last = this.#last;
    const pauses = PAUSES_MS[isWatched || (isFree && this.#isChanged) ? 'eager' : 'rest'];
    const isDue =
      last === null || Math.abs(nowMs - last.atMs) >= pauses[this.#isChanged ? 'changed' : 'unchanged'];
    const found = isDue ? await this.#search(tree, isFree ? FREE_SEARCH_READS : SEARCH_READS, nowMs) : last;
    // A declaration says more than a pattern that was guessed below its root.
    const isGuessed = ({ application, root }: Located): boolean =>
      application.isGeneral === true && declared.some((each) => isWithin(root, each.root));
    const applications = [...found.applications.filter((each) => !isGuessed(each)), ...declared];
    return { ...found, applications: applications.sort(byRoot) };
  }

  async #search(tree: TreeReader, readsMax: number, atMs: number): Promise<Found> {
    this.#isChanged = false;
    try {
      const found = await findApplications(new LimitedSample(tree, readsMax));
      // A search that ran out of reads must not lose what an earlier one found.
      const ids = new Set(found.applications.map(idOf));
      const sample = new LimitedSample(tree, readsMax);
      const applications = [...found.applications];
      for (const known of this.#last?.applications ?? [])
        if (!ids.has(idOf(known)) && (await isStillThere(known, sample))) applications.push(known);
      this.#last = { ...found, applications, atMs };
      return this.#last;
    } catch (error) {
      this.#isChanged = true;
      throw error;
    }
  }

  #mayMatter(path: string): boolean {
    // Ignore sequential nodes: locks, elections and queues create them all the time.
    if (path.split('/').length - 2 > DEPTH_MAX || lineName(nameOf(path)) !== null) return false;
    const parent = parentOf(path);
    const isInside = (root: string): boolean => root !== '/' && root !== parent && isWithin(parent, root);
    const { applications = [], owned = [] } = this.#last ?? {};
    return !applications.some(({ root }) => isInside(root)) && !owned.some(isInside);
  }
}

async function isStillThere({ application, root }: Located, tree: TreeSample): Promise<boolean> {
  const names = await tree.names(root, MANY_NAMES);
  if (typeof names === 'string') return names === 'unknown';
  return (await application.recognise(root, new Set(names), tree)) !== null;
}
