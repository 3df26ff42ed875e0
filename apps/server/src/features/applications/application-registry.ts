import { setTimeout as delay } from 'node:timers/promises';
import { idOf, type Located, MANY_NAMES, meaningsOf } from '@vivarium/applications';
import { inParallel } from '@vivarium/base';
import type { EndedSession, RecognisedApplications, ZnodeMeanings } from '@vivarium/contract';
import type { Masks } from '../../auth/access/masks.ts';
import { Cached } from '../../base/cached.ts';
import { refuse } from '../../base/faults.ts';
import { inBulk, type TreeReader } from '../../tree/tree-reader.ts';
import { ApplicationOwners } from './ownership/application-owners.ts';
import { ApplicationSearch } from './search/application-search.ts';
import { ChangeFeed, type ChangeFeedDeps } from './tracker/change-feed.ts';
import type { ApplicationChange } from './tracker/changes.ts';
import { type KnownClient, KnownClients, type StoreClient } from './tracker/known-clients.ts';
import { ReadBudget } from './tracker/read-budget.ts';
import { Retirement } from './tracker/retirement.ts';
import type { ApplicationState } from './tracker/state.ts';
import { TrackedApplication } from './tracker/tracked-application.ts';
import { clientsOf, listOf } from './views/list.ts';

/** One update reads the parts of an application for at most this long, ms. The next one continues. */
const PASS_MS = 1_000;
/** A request waits this long for an update, and is then answered from the previous one, ms. */
const PATIENCE_MS = 200;
/** A request counts as somebody waiting for this long, ms. */
const WATCHED_MS = 10_000;
/** Tree asks for the meaning of each selected znode, so the examined ancestors are kept for this long, ms. */
const OWNERS_MS = 30_000;
const APPLICATIONS_IN_FLIGHT = 4;

export interface ApplicationRegistryDeps {
  /** Withholds masked values. */
  readonly tree: TreeReader;
  /** Absent if the tree never changes and is in memory. */
  readonly live?: ChangeFeedDeps & {
    /** Whether `tree` reads from the replica at present. */
    readonly isFree: () => boolean;
    /** The ensemble's folder. */
    readonly dir: string | null;
  };
  /** The applications that `vivarium.yaml` declares. */
  readonly declared: readonly Located[];
  readonly masks: Pick<Masks, 'hidesBelow'>;
  readonly aliasOf: (session: bigint) => string;
  readonly wallMs: () => number;
}

type ChangeListener = (changes: readonly ApplicationChange[]) => void;

/** Knows which applications use a tree, and the state of each. It has no timer: requests and Health update it. */
export class ApplicationRegistry {
  readonly #deps: ApplicationRegistryDeps;
  readonly #search = new ApplicationSearch();
  readonly #budget = new ReadBudget();
  readonly #retirement: Retirement;
  readonly #clients: KnownClients;
  readonly #owners: Cached<ApplicationOwners>;
  readonly #feed: ChangeFeed | null;
  readonly #listeners = new Set<ChangeListener>();
  #tracked = new Map<string, TrackedApplication>();
  #updating: Promise<void> | null = null;
  /** The last update; null if there was none, or if it failed or the masks have changed. */
  #last: { readonly atMs: number; readonly isPartial: boolean } | null = null;
  /** No update starts during this time after the last one, so that large models leave time for other work. */
  #rest = { fromMs: 0, forMs: 0 };
  #askedAtMs = Number.NEGATIVE_INFINITY;

  constructor(deps: ApplicationRegistryDeps) {
    const { live, masks, wallMs } = deps;
    this.#deps = deps;
    this.#retirement = new Retirement(live?.dir ?? null);
    this.#clients = new KnownClients(masks.hidesBelow);
    const read = async () => new ApplicationOwners(inBulk(deps.tree), MANY_NAMES, []);
    this.#owners = new Cached({ keptMs: OWNERS_MS, nowMs: wallMs, read });
    const listener = {
      changed: (path: string, isCreatedOrDeleted: boolean): boolean => {
        if (isCreatedOrDeleted) this.#search.changed(path);
        let isHit = false;
        for (const { kept } of this.#tracked.values())
          isHit = kept.changed(path, isCreatedOrDeleted) || isHit;
        return isHit;
      },
      missed: () => {
        this.#search.changed(null);
        for (const { kept } of this.#tracked.values()) kept.recheck();
      },
    };
    this.#feed = live === undefined ? null : new ChangeFeed(live, listener, wallMs);
  }

  async close(): Promise<void> {
    this.#feed?.close();
    await this.#retirement.close();
  }

  /** The state of each application after the last update, by root. */
  get states(): ApplicationState[] {
    return [...this.#tracked.values()].flatMap(({ state }) => state ?? []);
  }

  /** The list after the last update. */
  get listed(): RecognisedApplications {
    const { atMs, isPartial } = this.#last ?? { atMs: this.#deps.wallMs(), isPartial: true };
    return listOf(this.states, { atMs, isPartial, aliasOf: this.#deps.aliasOf });
  }

  get declared(): readonly Located[] {
    return this.#deps.declared;
  }

  /** Whether the last search reached its limits, so that there may be more applications. */
  get isPartial(): boolean {
    return this.#last?.isPartial ?? true;
  }

  /** Reads what has changed, within the budget. @throws errors of the ZooKeeper reads */
  update(isWatched = false): Promise<void> {
    if (isWatched) this.#askedAtMs = this.#deps.wallMs();
    if (this.#updating !== null) return this.#updating;
    const { wallMs } = this.#deps;
    const startedMs = wallMs();
    const isResting = Math.abs(startedMs - this.#rest.fromMs) < this.#rest.forMs;
    if (this.#last !== null && (this.#feed === null || isResting)) return Promise.resolve();
    this.#updating = this.#update().finally(() => {
      const fromMs = wallMs();
      this.#rest = { fromMs, forMs: Math.min(fromMs - startedMs, PASS_MS) };
      this.#updating = null;
    });
    return this.#updating;
  }

  /** Returns the recognised applications. @throws errors of the ZooKeeper reads */
  async list(): Promise<RecognisedApplications> {
    await this.#updateBriefly();
    return this.listed;
  }

  /** Returns the last list without waiting, and renews it in the background; null if there is none. */
  latest(): RecognisedApplications | null {
    this.update(true).catch(() => undefined);
    return this.#last === null ? null : this.listed;
  }

  /** Returns the last known state if ZooKeeper cannot be read. @throws NOT_FOUND, errors of the ZooKeeper reads */
  async state(id: string): Promise<ApplicationState> {
    const known = () => this.#tracked.get(id)?.state ?? null;
    await this.#updateBriefly().catch((error: unknown) => {
      if (known() === null) throw error;
    });
    if (known() === null) await this.#updating;
    const state = known();
    if (state === null) throw refuse('NOT_FOUND');
    return state;
  }

  /** Returns the applications without reading their models. @throws errors of the ZooKeeper reads */
  async located(): Promise<readonly Located[]> {
    return (await this.#find(true)).applications;
  }

  /** Returns the root paths of the subtrees that belong to recognised applications. @throws as `located` */
  async owned(): Promise<readonly string[]> {
    return (await this.#find(true)).owned;
  }

  /** Returns what a znode means to the applications. @throws errors of the ZooKeeper reads */
  async meanings(path: string): Promise<ZnodeMeanings> {
    try {
      return await meaningsOf(path, await this.located(), await this.#owners.get());
    } catch (error) {
      this.#owners.clear();
      throw error;
    }
  }

  /** Like `owned`, but returns the result of the last search without reading anything. */
  get lastOwned(): readonly string[] {
    return this.#search.last?.owned ?? [];
  }

  /** Calls `listener` with the changes that each update has found. Returns a function that unsubscribes. */
  onChange(listener: ChangeListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Forgets a process that has left. Without one, marks an application as retired until one of its processes is live.
   * @throws NOT_FOUND, BAD_REQUEST if it is not gone, and the errors of the file system
   */
  async forget(id: string, process: string | undefined): Promise<void> {
    const { model } = await this.state(id);
    const nowMs = this.#deps.wallMs();
    if (process === undefined) {
      if (model.processes?.every(({ state }) => state === 'gone') !== true)
        throw refuse('BAD_REQUEST', { about: 'the application has processes that are not gone' });
      await this.#retirement.forget(id, nowMs);
    }
    if (this.#tracked.get(id)?.forget(process, nowMs) !== true && process !== undefined)
      throw refuse('NOT_FOUND');
  }

  /** Drops the models, which contain names that were read from znode data. */
  forgetValues(): void {
    for (const each of this.#tracked.values()) each.forgetValues();
    this.#search.changed(null);
    this.#last = null;
  }

  /** See `KnownClients.continueWith`. */
  continueWith(earlier: ReadonlyMap<string, KnownClient>, store: StoreClient): void {
    this.#clients.continueWith(earlier, store);
  }

  /** Returns the role and name of a session's client, such as Kafka broker 3, even after the session has ended. */
  clientOf(session: string): EndedSession['client'] {
    return this.#clients.of(session);
  }

  async #updateBriefly(): Promise<void> {
    const updating = this.update(true);
    if (this.#last !== null) await Promise.race([updating, delay(PATIENCE_MS, undefined, { ref: false })]);
    else await updating;
    // An update that was overtaken by a change of the masks has no result.
    if (this.#last === null) await this.update(true);
  }

  #find(isWatched: boolean) {
    const { tree, live, wallMs, declared } = this.#deps;
    const isFree = live?.isFree() ?? true;
    return this.#search.find({ tree: inBulk(tree), nowMs: wallMs(), isFree, isWatched, declared });
  }

  async #update(): Promise<void> {
    const { tree, live, wallMs } = this.#deps;
    const isWatched = Math.abs(wallMs() - this.#askedAtMs) < WATCHED_MS;
    try {
      if (this.#feed?.isConnected === false) throw refuse('CONNECTIONLOSS');
      const { applications, isPartial } = await this.#find(isWatched);
      this.#track(applications);
      const [nowMs, isFree] = [wallMs(), live?.isFree() ?? true];
      this.#budget.refill(nowMs, isWatched);
      this.#feed?.echo(nowMs, isFree);
      const pass = {
        tree: inBulk(tree),
        nowMs,
        budget: isFree ? null : this.#budget,
        followedSinceMs: this.#feed?.followedSinceMs ?? Number.NEGATIVE_INFINITY,
        limitMs: live === undefined ? Number.POSITIVE_INFINITY : PASS_MS,
      };
      const all = [...this.#tracked.values()];
      await inParallel(all, APPLICATIONS_IN_FLIGHT, async (each) => {
        const before = each.state?.model;
        const changes = await each.update(pass);
        if (each.state !== null && each.state.model !== before) this.#remember(each.state);
        if (changes.length > 0) for (const listener of this.#listeners) listener(changes);
      });
      if (all.every(({ state }) => state !== null)) this.#last = { atMs: nowMs, isPartial };
    } catch (error) {
      this.#last = null;
      for (const each of this.#tracked.values()) each.outdate();
      throw error;
    }
  }

  #track(found: readonly Located[]): void {
    const tracked = new Map<string, TrackedApplication>();
    for (const located of found) {
      const known = this.#tracked.get(idOf(located));
      const isSame = known?.located.application === located.application;
      const each = isSame ? known : new TrackedApplication(located, this.#retirement);
      each.located = located;
      tracked.set(each.id, each);
    }
    for (const each of this.#tracked.values()) if (each.isRemembered) tracked.set(each.id, each);
    this.#tracked = tracked;
  }

  #remember(state: ApplicationState): void {
    const { certainty } = state;
    const known = clientsOf(state).map(
      ({ session, process: { role, name, clientName = name, path } }) =>
        [this.#deps.aliasOf(session), { role, name: clientName, path, certainty }] as const,
    );
    this.#clients.keep(new Map(known));
  }
}
