import { inParallel } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import {
  type Change,
  type FollowedRecipe,
  type FoundLocks,
  type FoundRecipes,
  LARGE_ZNODE_SHARE,
  RECIPE_ROWS_MAX,
  RECIPE_SEARCH_NODES_MAX,
  type RecipeKind,
  type RecipeView,
  withSummary,
} from '@vivarium/contract';
import { isWithin, parentOrNull } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { nullIf } from '@vivarium/platform';
import { runDetached } from '../../base/detach.ts';
import { apiError, FaultError } from '../../base/faults.ts';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../source/ensemble/quorum/quorum-observer.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { type Age, ageOf, failureOf, type IndexResult, isRead } from '../../tree/index/index-result.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { Demand, IndexView } from '../../tree/index/view.ts';
import type { ReplicaSource } from '../../tree/replica.ts';
import { bulkReader, orNull, orThrow, type TreeReader } from '../../tree/tree-reader.ts';
import { CLAIM_SUFFIXES, isIdleLine } from './claims-path.ts';
import { RecipeMemory } from './recipe-memory.ts';
import type { RecipeReader } from './recipe-reader.ts';
import { RecipeSurvey, type SurveyResult } from './recipe-survey.ts';
import { isInternal, type RecipeSearchResult, searchRecipes } from './search-recipes.ts';

/** Shortest time between two reads of a recipe, ms. */
const READ_MS = 250;
/**
 * Refresh interval for the recipes that a page shows, ms. The refresh is needed because rates, such as a queue's items
 * per second, decay even while no znode changes.
 */
const REFRESH_MS = 2_000;
/** Nothing is searched in the background this soon after the start or a failed search, ms. */
const QUIET_MS = 30_000;
/** While changes are not reported, a recipe that no page shows is checked at this age, ms. */
const UNSEEN_POLL_MS = 120_000;
/** On pages, the last state of a recipe outlasts a lost connection by this long, so that an election does not erase it, ms. */
const BRIDGED_MS = 30_000;
/** A request waits this long for a replica that is behind, ms. */
const CATCH_UP_MS = 5_000;
/** Maximum number of recipes whose history is kept in memory. */
const REMEMBERED_MAX = 500;

const LOCKS_IN_FLIGHT = 16;

/** A tracked recipe, which is reread whenever its znodes change. */
interface RegistryEntry {
  readonly recipe: FollowedRecipe;
  readonly memory: RecipeMemory;
  /** Its value is null if the znode does not exist. */
  readonly state: IndexView<RecipeView | null>;
  /** If false, it is read only while that costs the ensemble nothing. */
  isRequested: boolean;
  /** The state that pages have last received; undefined if one of them waits for it. */
  sent?: RecipeView | null | undefined;
}

export interface TrackedRecipe {
  readonly recipe: RecipeView;
  /** Null if it is current. */
  readonly age: Age | null;
}

export interface RecipeRegistryDeps {
  readonly hub: StreamHub;
  readonly index: TreeIndex;
  readonly reader: RecipeReader;
  readonly tree: TreeReader;
  readonly replica: ReplicaSource;
  readonly isCheapToQuery: boolean;
  /** Returns the root paths of the subtrees that belong to recognised applications, such as Kafka. */
  readonly owned: () => Promise<readonly string[]>;
}

const keyOf = ({ path, as }: FollowedRecipe): string => `${as ?? ''} ${path}`;

/**
 * Finds recipes by the layout of their znodes, reads them on request, and sends changes to the pages that show them.
 * Once a recipe was found or requested, it is reread after each change, so that its history has no gaps.
 *
 * On an embedded ensemble, the search for recipes begins at startup. On an external ensemble, only the local replica is
 * read until a user opens a recipe page.
 */
export class RecipeRegistry {
  readonly reader: RecipeReader;
  readonly #deps: RecipeRegistryDeps;
  readonly #remembered = new Map<string, RegistryEntry>();
  readonly #survey: RecipeSurvey;
  readonly #unfollow: () => void;
  readonly #refreshing = setInterval(() => this.refresh(), REFRESH_MS);
  #quietSinceMs: number;
  #reading: ReturnType<typeof setTimeout> | undefined;

  constructor(deps: RecipeRegistryDeps) {
    const { hub, index, reader, tree, replica } = deps;
    this.reader = reader;
    this.#deps = deps;
    this.#quietSinceMs = hub.nowMs;
    const recognisedAt = (path: string) =>
      this.#remembered.get(keyOf({ path, as: null }))?.memory.recognised ?? null;
    const largeBytes = LARGE_ZNODE_SHARE * DEFAULT_MAX_BUFFER_BYTES;
    this.#survey = new RecipeSurvey({
      index,
      reader,
      tree,
      replica,
      largeBytes,
      recognisedAt,
      onFound: (found) => this.#adopt(found),
      wallMs: () => hub.nowMs,
    });
    this.#unfollow = hub.followEach((change) => this.#onChange(change));
  }

  /** Rereads and sends the recipes that pages show. Called periodically, and when a page subscribes to a recipe. */
  refresh(): void {
    for (const recipe of this.#deps.hub.followedRecipes()) this.#request(recipe);
    this.#schedule();
    runDetached(this.#searchIfFree());
  }

  /** Returns the current state of a recipe. @throws NONODE, and the errors of a read */
  async view(path: string, as: RecipeKind | null): Promise<RecipeView> {
    // The index may read from the replica, which can lack a write that the user has just made.
    const stat = orNull(await this.#deps.tree.stat(path));
    if (stat !== null) await this.#deps.replica()?.reaches(Math.max(stat.mzxid, stat.pzxid), CATCH_UP_MS);
    const result = await this.#request({ path, as }).read({ priority: 'user', maxAgeMs: 0 });
    if (!isRead(result)) throw failureOf(result);
    if (result.value === null) throw apiError('NONODE');
    return result.value;
  }

  /** See `RecipeSurvey.read`. It also brings `tracked` up to date, if that is free or a user waits. */
  async survey(demand: Demand, isForced: boolean): Promise<IndexResult<SurveyResult>> {
    const wereReadsCheap = this.#areReadsCheap;
    const surveyed = await this.#survey.read(demand, isForced);
    // Health keeps the recipes of a lost replica until this search has replaced them. Otherwise they would seem gone.
    if (!wereReadsCheap && isRead(surveyed))
      for (const entry of this.#remembered.values()) if (!this.#mayRead(entry)) entry.state.reset();
    const wanted = [...this.#remembered.values()].filter(
      ({ isRequested }) => this.#areReadsCheap || (isRequested && demand.priority === 'user'),
    );
    await Promise.all(wanted.map(({ state }) => state.read(demand)));
    return surveyed;
  }

  /** See `RecipeSurvey.noteSize`. */
  noteSize(path: string, dataLength: number): void {
    this.#survey.noteSize(path, dataLength);
  }

  /** Whether a size was read that contradicts the last survey. */
  get isSurveyOutdated(): boolean {
    return this.#survey.isContradicted;
  }

  /** The last state of each recognized recipe that is tracked, however old it is. */
  get tracked(): TrackedRecipe[] {
    return [...this.#remembered.values()].flatMap(({ recipe: { as }, state: { latest } }) =>
      as === null && 'value' in latest && latest.value !== null
        ? { recipe: latest.value, age: ageOf(latest) }
        : [],
    );
  }

  /** Returns the last known state of each recognized recipe at and below a path. Sends no requests. */
  latestBelow(path: string): RecipeView[] {
    return [...this.#remembered.values()]
      .filter(({ recipe }) => recipe.as === null && isWithin(recipe.path, path))
      .flatMap(({ recipe }) => this.#latestOf(recipe) ?? [])
      .filter(({ facts }) => facts.kind !== 'none');
  }

  /** Searches for recipes of `kind` (null: any kind). With `isAll`, searches the whole tree, however large it is. */
  async found(kind: RecipeKind | null, isAll = false): Promise<FoundRecipes> {
    const [{ recipes, ...rest }, owned] = await Promise.all([this.#survey.list(isAll), this.#deps.owned()]);
    for (const entry of this.#remembered.values()) entry.isRequested = true;
    this.#readAll('user');
    const wanted = recipes.filter(
      (recipe) => (kind === null || recipe.kind === kind) && !isInternal(recipe, owned),
    );
    return {
      ...rest,
      recipes: wanted.map((each) => withSummary(each, this.#latestOf({ ...each, as: null }))),
    };
  }

  /** Searches a subtree anew, and reads each of its locks and elections. @throws NONODE, and the errors of a read */
  async locksBelow(root: string, isAll: boolean): Promise<FoundLocks> {
    const { hub, tree } = this.#deps;
    orThrow(await tree.stat(root));
    const bulk = bulkReader(tree);
    let denied = 0;
    const children: TreeReader['children'] = async (path) => {
      const read = await bulk.children(path);
      if (read === 'NOAUTH') denied += 1;
      return read;
    };
    const limit = isAll ? {} : { nodesMax: RECIPE_SEARCH_NODES_MAX };
    const options = { root, skipsLeaves: true, ...limit };
    const { recipes, ...search } = (await searchRecipes({ ...bulk, children }, options)).found;
    const lines = recipes.filter(({ kind }) => kind === 'lock' || kind === 'election');
    const views = await inParallel(lines, LOCKS_IN_FLIGHT, async (found) => {
      // A tracked recipe knows when its holder took over. Tracking all others would displace those histories.
      if (this.#remembered.has(keyOf({ path: found.path, as: null }))) {
        const view = await this.view(found.path, null).catch(nullIfDeleted);
        const isCut = view !== null && 'total' in view.facts && view.facts.total > RECIPE_ROWS_MAX;
        if (!isAll || !isCut) return view;
      }
      const memory = new RecipeMemory(hub.nowMs);
      memory.recognised = found;
      return this.reader.read(bulk, found.path, null, memory, isAll ? Infinity : RECIPE_ROWS_MAX);
    });
    return { ...search, atMs: hub.nowMs, denied, recipes: views.filter((view) => view !== null) };
  }

  /** Drops the history of the affected recipes, which contains znode data, and reads them again. */
  forgetValues(isAffected: (path: string) => boolean): void {
    for (const { recipe, memory, isRequested } of [...this.#remembered.values()]) {
      if (!isAffected(recipe.path)) continue;
      this.#forget(keyOf(recipe));
      const fresh = this.#remember(recipe);
      fresh.memory.recognised = memory.recognised;
      fresh.isRequested = isRequested;
    }
    this.#schedule();
  }

  close(): void {
    clearTimeout(this.#reading);
    clearInterval(this.#refreshing);
    this.#unfollow();
  }

  get #areReadsCheap(): boolean {
    return this.#deps.isCheapToQuery || this.#deps.replica() !== null;
  }

  #mayRead({ isRequested }: RegistryEntry): boolean {
    return isRequested || this.#areReadsCheap;
  }

  #latestOf(recipe: FollowedRecipe): RecipeView | null {
    const remembered = this.#remembered.get(keyOf(recipe));
    const result = remembered && this.#mayRead(remembered) ? remembered.state.latest : undefined;
    if (result?.is !== 'stale') return result?.is === 'current' ? result.value : null;
    const isTooOld = result.overdueSinceMs !== null && this.#deps.hub.nowMs - result.sinceMs > BRIDGED_MS;
    return isTooOld ? null : result.value;
  }

  /** Returns the state of a recipe that a user wants. It is computed anew, because its rates depend on the time. */
  #request(recipe: FollowedRecipe): RegistryEntry['state'] {
    const entry = this.#remember(recipe);
    entry.isRequested = true;
    entry.sent = undefined;
    entry.state.invalidate();
    return entry.state;
  }

  #remember(recipe: FollowedRecipe): RegistryEntry {
    const entry = this.#remembered.get(keyOf(recipe));
    if (entry !== undefined) return entry;
    const [oldest = ''] = this.#remembered.keys();
    if (this.#remembered.size >= REMEMBERED_MAX) this.#forget(oldest);
    const memory = new RecipeMemory(this.#deps.hub.nowMs);
    const state = this.#deps.index.view((tree) => this.reader.read(tree, recipe.path, recipe.as, memory));
    const added = { recipe, memory, state, isRequested: false };
    this.#remembered.set(keyOf(recipe), added);
    return added;
  }

  #forget(key: string): void {
    this.#remembered.get(key)?.state.close();
    this.#remembered.delete(key);
  }

  #onChange(change: Change): void {
    if (change.kind === 'reread') {
      this.#survey.outdate();
      for (const { memory } of this.#remembered.values()) memory.interrupt();
    }
    if (change.kind !== 'znode' || change.change === 'stat' || change.path === CANARY_PATH) return;
    const isKnown = (path: string) =>
      isIdleLine(path) || (this.#remembered.size > 0 && this.#remembered.has(keyOf({ path, as: null })));
    if (change.change !== 'changed' && !concerned(change.path).some(isKnown)) this.#survey.outdate();
    this.#schedule();
  }

  #schedule(): void {
    if (this.#remembered.size === 0) return;
    this.#reading ??= setTimeout(() => {
      this.#reading = undefined;
      this.#readAll('background');
    }, READ_MS);
  }

  /** Reads the recipes that have changed. `priority` applies to those that no page follows. */
  #readAll(priority: Demand['priority']): void {
    const followed = new Set(this.#deps.hub.followedRecipes().map(keyOf));
    for (const [key, entry] of this.#remembered) {
      const { latest } = entry.state;
      if (followed.has(key)) runDetached(this.#send(entry));
      else if (!this.#mayRead(entry)) continue;
      else if ('value' in latest && latest.value === null) this.#forget(key);
      else if (latest.is !== 'current') runDetached(entry.state.read({ priority, pollMs: UNSEEN_POLL_MS }));
    }
  }

  async #send(entry: RegistryEntry): Promise<void> {
    const { hub } = this.#deps;
    const answer = await entry.state.read({ priority: 'user', pollMs: REFRESH_MS / 2 });
    if (!('value' in answer) || 'error' in answer || answer.value === entry.sent) return;
    entry.sent = answer.value;
    const gone = { ...entry.recipe, atMs: hub.nowMs, confidence: 'possible' } as const;
    hub.publish({
      kind: 'recipe',
      recipe: answer.value ?? { ...gone, evidence: [], facts: { kind: 'none' } },
    });
  }

  async #searchIfFree(): Promise<void> {
    const { hub, index } = this.#deps;
    if (
      !this.#areReadsCheap ||
      !index.readsInBackground ||
      Math.abs(hub.nowMs - this.#quietSinceMs) < QUIET_MS
    )
      return;
    const hasSearched = await this.#survey.discover().catch(nullIf(ZooKeeperError, FaultError));
    if (hasSearched !== true) this.#quietSinceMs = hub.nowMs;
  }

  /** Starts tracking the recipes that a search has found. */
  #adopt({ recipes }: RecipeSearchResult['found']): void {
    for (const recipe of recipes.slice(0, REMEMBERED_MAX))
      this.#remember({ path: recipe.path, as: null }).memory.recognised = recipe;
  }
}

/**
 * Returns the paths of the recipes that a change to the znode `changed` may affect: that znode and its parent. If the
 * znode is a consumer's claim on a queue item, the path of the queue is included too.
 */
function concerned(changed: string): string[] {
  const parent = parentOrNull(changed);
  if (parent === null) return [changed];
  const suffix = CLAIM_SUFFIXES.find((each) => parent.endsWith(each));
  return suffix === undefined ? [changed, parent] : [changed, parent, parent.slice(0, -suffix.length)];
}

function nullIfDeleted(error: unknown): null {
  if (error instanceof FaultError && error.fault.code === 'NONODE') return null;
  throw error;
}
