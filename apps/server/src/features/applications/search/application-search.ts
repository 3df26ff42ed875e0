import { type ApplicationInstance, idOf, MANY_NAMES, type TreeSample } from '@vivarium/applications';
import { isWithin } from '@vivarium/jute';
import { type Age, ageOf, failureOf } from '../../../tree/index/index-result.ts';
import type { TreeIndex } from '../../../tree/index/tree-index.ts';
import type { Demand, IndexView } from '../../../tree/index/view.ts';
import type { TreeReader } from '../../../tree/tree-reader.ts';
import { LimitedSample } from '../../../tree/tree-sample.ts';
import { byRoot, type DetectedApplications, findApplications } from './find-applications.ts';

/** Reads of one search: from the members, each of which sends at most two requests, and from memory. */
export const SEARCH_READS = 600;
const SEARCH_READS_FROM_MEMORY = 5_000;
const EAGER = { pauseMs: 5_000, pollMs: 30_000 };
const AT_REST = { pauseMs: 30_000, pollMs: 600_000 };
/** New values rarely reveal an application, so a tree in which only values change is searched this seldom. */
const SETTLED = { pauseMs: 600_000, pollMs: 600_000 };
/** An application may fill its znodes after it has created them. A tree counts as settled after this long, ms. */
const SETTLED_AFTER_MS = 2 * AT_REST.pauseMs;

/** Knows which applications a tree has, and searches again when a znode that it has examined changes. */
export class ApplicationSearch {
  readonly #index: TreeIndex;
  readonly #view: IndexView<DetectedApplications>;
  #last: DetectedApplications | null = null;
  #age: Age | null = null;
  #didReadFromMemory = false;
  /** The time of the last change of the structure, once the tree has settled after it. */
  #settledChangeMs: number | null = null;

  constructor(index: TreeIndex) {
    this.#index = index;
    this.#view = index.view((tree) => this.#search(tree));
  }

  /** Null before the first search has ended. */
  get last(): DetectedApplications | null {
    return this.#last;
  }

  /** The age of `last` when it was returned; null if it was current. */
  get age(): Age | null {
    return this.#age;
  }

  /** Returns the found applications and the `declared` ones. @throws errors of the ZooKeeper reads */
  async find(
    priority: Demand['priority'],
    declared: readonly ApplicationInstance[],
    isForced = false,
  ): Promise<DetectedApplications> {
    // The replica allows a wider search.
    if (this.#index.readsFromMemory && !this.#didReadFromMemory) this.#view.invalidate();
    this.#didReadFromMemory = this.#index.readsFromMemory;
    const pace = priority === 'user' || this.#index.readsFromMemory ? EAGER : this.#paceAtRest();
    const result = await this.#view.read({ priority, ...(isForced ? { pollMs: 0 } : pace) });
    // After a failed search, the applications that were found before are still followed.
    if (!('value' in result)) throw failureOf(result);
    const detectedApplications = result.value;
    this.#last = detectedApplications;
    this.#age = ageOf(result);
    return withDeclared(detectedApplications, declared);
  }

  /** Like `find`, but reads nothing once a search has ended. */
  async known(declared: readonly ApplicationInstance[]): Promise<DetectedApplications> {
    return this.#last === null ? this.find('user', declared) : withDeclared(this.#last, declared);
  }

  #paceAtRest(): typeof AT_REST {
    const { changedAtMs, ageMs } = this.#index.structure;
    if (changedAtMs === this.#settledChangeMs) return SETTLED;
    // This call still has the short pause, so some search begins after the change, however seldom it is asked for.
    if (ageMs >= SETTLED_AFTER_MS) this.#settledChangeMs = changedAtMs;
    return AT_REST;
  }

  async #search(tree: TreeReader): Promise<DetectedApplications> {
    const readsMax = this.#index.readsFromMemory ? SEARCH_READS_FROM_MEMORY : SEARCH_READS;
    const detectedApplications = await findApplications(new LimitedSample(tree, readsMax));
    // A search that ran out of reads must not lose what an earlier one found.
    const ids = new Set(detectedApplications.applications.map(idOf));
    const sample = new LimitedSample(tree, readsMax);
    const applications = [...detectedApplications.applications];
    for (const instance of this.#last?.applications ?? [])
      if (!ids.has(idOf(instance)) && (await isStillThere(instance, sample))) applications.push(instance);
    return { ...detectedApplications, applications };
  }
}

function withDeclared(
  detectedApplications: DetectedApplications,
  declared: readonly ApplicationInstance[],
): DetectedApplications {
  // A declaration says more than a pattern that was guessed below its root.
  const isGuessed = ({ application, root }: ApplicationInstance): boolean =>
    application.isGeneral === true && declared.some((each) => isWithin(root, each.root));
  const applications = [...detectedApplications.applications.filter((each) => !isGuessed(each)), ...declared];
  return { ...detectedApplications, applications: applications.sort(byRoot) };
}

async function isStillThere({ application, root }: ApplicationInstance, tree: TreeSample): Promise<boolean> {
  const names = await tree.names(root, MANY_NAMES);
  if (typeof names === 'string') return names === 'unknown';
  if (application.remains !== undefined) return application.remains(root, names, tree);
  // A hidden znode does not prove that the application was removed.
  let isHidden = false;
  const certainty = await application.recognise(root, new Set(names), {
    async node(path) {
      const node = await tree.node(path);
      isHidden ||= typeof node === 'string' ? node === 'unknown' : node.data === null;
      return node;
    },
    async names(path, max) {
      const below = await tree.names(path, max);
      isHidden ||= below === 'unknown';
      return below;
    },
  });
  return certainty !== null || isHidden;
}
