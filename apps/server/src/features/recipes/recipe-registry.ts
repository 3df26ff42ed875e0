import { ZooKeeperError } from '@vivarium/client';
import {
  type Change,
  type FollowedRecipe,
  type FoundRecipes,
  LARGE_ZNODE_SHARE,
  type RecipeKind,
  type RecipeView,
  withSummary,
} from '@vivarium/contract';
import { isWithin, parentOrNull } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { nullIf } from '@vivarium/platform';
import { Cached } from '../../base/cached.ts';
import { detach } from '../../base/detach.ts';
import { FaultError, refuse } from '../../base/faults.ts';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../source/ensemble/quorum-observer.ts';
import type { Hub } from '../../stream/hub.ts';
import { IndexFullError } from '../../tree/index/entry-store.ts';
import { failureOf, isRead, type Known } from '../../tree/index/known.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { Demand, View } from '../../tree/index/view.ts';
import type { ReplicaSource } from '../../tree/replica.ts';
import { replicaTree } from '../../tree/replica-tree.ts';
import { inBulk, orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { CLAIM_SUFFIXES, isIdleLine } from './claims-path.ts';
import { RecipeMemory } from './recipe-memory.ts';
import type { RecipeReader } from './recipe-reader.ts';
import { RecipeSurvey, type Surveyed } from './recipe-survey.ts';
import { isInternal, type Searched, searchRecipes } from './search-recipes.ts';

/** Shortest time between two reads of a recipe, ms. */
const READ_MS = 250;
/**
 * Refresh interval for the recipes that a page shows, ms. The refresh is needed because rates, such as a queue's items
 * per second, decay even while no znode changes.
 */
const REFRESH_MS = 2_000;
/** Shortest time between two background searches, ms. A search runs only if the tree has changed. */
const SEARCH_MS = 30_000;
/** Shortest time for which search results are reused, ms. */
const FOUND_FOR_MS = 2_000;
/** While changes are not reported, a recipe that no page shows is checked at this age, ms. */
const UNSEEN_POLL_MS = 120_000;
/** The result of a search of the whole tree is cached for this many times as long as the search took, to keep the load low. */
const REST = 5;
/** The last state of a recipe outlasts a lost connection by this long, so that an election does not erase it, ms. */
const BRIDGED_MS = 30_000;
/** A request waits this long for a replica that is behind, ms. */
const CATCH_UP_MS = 5_000;
/** Maximum number of recipes whose history is kept in memory. */
const REMEMBERED_MAX = 500;

/** A tracked recipe, which is reread whenever its znodes change. */
interface Remembered {
  readonly recipe: FollowedRecipe;
  readonly memory: RecipeMemory;
  /** Its value is null if the znode does not exist. */
  readonly state: View<RecipeView | null>;
  /** If false, it is read only while that costs the ensemble nothing. */
  isRequested: boolean;
  /** The state that pages have last received; undefined if one of them waits for it. */
  sent?: RecipeView | null | undefined;
}

export interface RecipeRegistryDeps {
  readonly hub: Hub;
  readonly index: TreeIndex;
  readonly reader: RecipeReader;
  /** A search of the whole tree reads the replica, or else `tree`. It could exceed the memory of the index. */
  readonly tree: TreeReader;
  readonly replica: ReplicaSource;
  readonly isFreeToAsk: boolean;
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
  readonly #remembered = new Map<string, Remembered>();
  readonly #survey: RecipeSurvey;
  readonly #whole: Cached<FoundRecipes>;
  readonly #unfollow: () => void;
  readonly #refreshing = setInterval(() => this.refresh(), REFRESH_MS);
  #reading: ReturnType<typeof setTimeout> | undefined;
  /** Whether znodes outside the known recipes were created or deleted since the last search in the background. */
  #isOverlooked = true;
  #searchedAtMs: number;

  constructor(deps: RecipeRegistryDeps) {
    const { hub, index } = deps;
    this.reader = deps.reader;
    this.#deps = deps;
    this.#searchedAtMs = hub.nowMs;
    const recognisedAt = (path: string) =>
      this.#remembered.get(keyOf({ path, as: null }))?.memory.recognised ?? null;
    const largeBytes = LARGE_ZNODE_SHARE * DEFAULT_MAX_BUFFER_BYTES;
    this.#survey = new RecipeSurvey({
      index,
      reader: deps.reader,
      largeBytes,
      recognisedAt,
      wallMs: () => hub.nowMs,
    });
    this.#whole = new Cached({
      keptMs: (tookMs) => Math.max(FOUND_FOR_MS, REST * tookMs),
      nowMs: () => hub.nowMs,
      read: async () => {
        const replica = deps.replica();
        const tree = replica === null ? inBulk(deps.tree) : replicaTree(() => replica);
        return this.#adopt(await searchRecipes(tree, { recognisedAt }), hub.nowMs);
      },
    });
    this.#unfollow = hub.followEach((change) => this.#onChange(change));
  }

  /** Rereads and sends the recipes that pages show. Called periodically, and when a page subscribes to a recipe. */
  refresh(): void {
    for (const recipe of this.#deps.hub.followedRecipes()) this.#request(recipe);
    this.#schedule();
    detach(this.#searchIfFree());
  }

  /** Returns the current state of a recipe. @throws NONODE, and the errors of a read */
  async view(path: string, as: RecipeKind | null): Promise<RecipeView> {
    // The index may read from the replica, which can lack a write that the user has just made.
    const stat = orNull(await this.#deps.tree.stat(path));
    if (stat !== null) await this.#deps.replica()?.reaches(Math.max(stat.mzxid, stat.pzxid), CATCH_UP_MS);
    const known = await this.#request({ path, as }).read({ priority: 'user', maxAgeMs: 0 });
    if (!isRead(known)) throw failureOf(known);
    if (known.value === null) throw refuse('NONODE');
    return known.value;
  }

  /** See `RecipeSurvey.read`. The result is empty while there is a replica, because `latestBelow` then has all recipes. */
  async survey(demand: Demand, isForced: boolean): Promise<Known<Surveyed>> {
    if (this.#deps.replica() === null) return this.#survey.read(demand, isForced);
    if (isForced) {
      this.#whole.clear();
      await this.#whole.get();
      await Promise.all([...this.#remembered.values()].map(({ state }) => state.read(demand)));
    }
    return { is: 'current', value: { locks: [], queues: [], large: [] } };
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
    const [{ recipes, ...rest }, owned] = await Promise.all([this.#find(isAll, 'user'), this.#deps.owned()]);
    for (const known of this.#remembered.values()) known.isRequested = true;
    this.#readAll('user');
    const wanted = recipes.filter(
      (recipe) => (kind === null || recipe.kind === kind) && !isInternal(recipe, owned),
    );
    return {
      ...rest,
      recipes: wanted.map((each) => withSummary(each, this.#latestOf({ ...each, as: null }))),
    };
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

  get #isFree(): boolean {
    return this.#deps.isFreeToAsk || this.#deps.replica() !== null;
  }

  #latestOf(recipe: FollowedRecipe): RecipeView | null {
    const known = this.#remembered.get(keyOf(recipe))?.state.latest;
    if (known?.is !== 'stale') return known?.is === 'current' ? known.value : null;
    return known.isOverdue && this.#deps.hub.nowMs - known.sinceMs > BRIDGED_MS ? null : known.value;
  }

  /** Returns the state of a recipe that a user wants. It is computed anew, because its rates depend on the time. */
  #request(recipe: FollowedRecipe): Remembered['state'] {
    const known = this.#remember(recipe);
    known.isRequested = true;
    known.sent = undefined;
    known.state.invalidate();
    return known.state;
  }

  #remember(recipe: FollowedRecipe): Remembered {
    const known = this.#remembered.get(keyOf(recipe));
    if (known !== undefined) return known;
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
    if (change.kind === 'reread') this.#isOverlooked = true;
    if (change.kind !== 'znode' || change.change === 'stat' || change.path === CANARY_PATH) return;
    const isKnown = (path: string) => isIdleLine(path) || this.#remembered.has(keyOf({ path, as: null }));
    this.#isOverlooked ||= change.change !== 'changed' && !concerned(change.path).some(isKnown);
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
    for (const [key, known] of this.#remembered) {
      const { latest } = known.state;
      if (followed.has(key)) detach(this.#send(known));
      else if (!known.isRequested && !this.#isFree) known.state.reset();
      else if ('value' in latest && latest.value === null) this.#forget(key);
      else if (latest.is !== 'current') detach(known.state.read({ priority, pollMs: UNSEEN_POLL_MS }));
    }
  }

  async #send(known: Remembered): Promise<void> {
    const { hub } = this.#deps;
    const answer = await known.state.read({ priority: 'user', pollMs: REFRESH_MS / 2 });
    if (!('value' in answer) || 'error' in answer || answer.value === known.sent) return;
    known.sent = answer.value;
    const gone = { ...known.recipe, atMs: hub.nowMs, confidence: 'possible' } as const;
    hub.publish({
      kind: 'recipe',
      recipe: answer.value ?? { ...gone, evidence: [], facts: { kind: 'none' } },
    });
  }

  async #searchIfFree(): Promise<void> {
    const { hub, index } = this.#deps;
    const isDue = this.#isOverlooked && Math.abs(hub.nowMs - this.#searchedAtMs) >= SEARCH_MS;
    if (!isDue || !this.#isFree || !index.readsInBackground) return;
    this.#isOverlooked = false;
    this.#searchedAtMs = hub.nowMs;
    const done = await this.#find(false, 'background').catch(nullIf(ZooKeeperError, FaultError));
    this.#isOverlooked ||= done === null;
  }

  async #find(isAll: boolean, priority: Demand['priority']): Promise<FoundRecipes> {
    if (isAll || this.#deps.replica() !== null) return this.#whole.get();
    const known = await this.#survey.list(priority);
    if ('error' in known && known.error instanceof IndexFullError)
      return { atMs: this.#deps.hub.nowMs, recipes: [], looked: 0, isPartial: true };
    if (!isRead(known)) throw failureOf(known);
    return this.#adopt(known.value, known.is === 'stale' ? known.sinceMs : this.#deps.hub.nowMs);
  }

  /** Starts tracking the recipes that a search has found. */
  #adopt({ found }: Searched, atMs: number): FoundRecipes {
    for (const recipe of found.recipes.slice(0, REMEMBERED_MAX))
      this.#remember({ path: recipe.path, as: null }).memory.recognised = recipe;
    return { atMs, ...found };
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
