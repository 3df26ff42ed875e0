import {
  idOf,
  type Located,
  livesOf,
  type Model,
  type Sign,
  type Symptom,
  signsOf,
  statusOfUnit,
} from '@vivarium/applications';
import { type ApplicationChange, changesOf, type Moves } from './changes.ts';
import { type Coverage, KeptTree, type Pass } from './kept-tree.ts';
import { ProcessMemory } from './process-memory.ts';
import type { Retirement } from './retirement.ts';
import { type ApplicationState, isComplete } from './state.ts';
import { SymptomClock } from './symptom-clock.ts';

const NO_MOVES: Moves = { left: [], joined: [] };

/** Follows one application: computes its model again when its znodes have changed, and notes what has happened. */
export class TrackedApplication {
  readonly id: string;
  located: Located;
  kept: KeptTree;
  readonly #retirement: Retirement;
  #memory: ProcessMemory;
  readonly #clock = new SymptomClock();
  /** The model as it was read, without what is only remembered. */
  #read: { readonly value: Model; readonly coverage: Coverage } | null = null;
  #state: ApplicationState | null = null;
  /** The symptoms of the model itself. The others depend on the time, and are found again in each update. */
  #standing: readonly Symptom[] = [];
  readonly #timedClock = new SymptomClock();

  constructor(located: Located, retirement: Retirement) {
    this.id = idOf(located);
    this.located = located;
    this.kept = new KeptTree(located.root);
    this.#retirement = retirement;
    this.#memory = new ProcessMemory(located.application.unitsVanish === true);
  }

  /** Null before the first read. */
  get state(): ApplicationState | null {
    return this.#state;
  }

  /** Whether it must be followed although its znodes have vanished. */
  get isRemembered(): boolean {
    return this.#memory.hasUnits;
  }

  /** Reads what has changed. Returns what has happened since the last update. @throws errors of the ZooKeeper reads */
  async update(pass: Pass): Promise<ApplicationChange[]> {
    const { nowMs, followedSinceMs } = pass;
    const { application, root } = this.located;
    const { kept } = this;
    let changes: ApplicationChange[] = [];
    if (this.#state === null || this.#state.isOutdated || kept.needsPass(nowMs)) {
      const read = await kept.run(pass, (tree) => application.read(root, tree));
      // The masks have changed meanwhile.
      if (kept !== this.kept) return [];
      this.#read = read;
      changes = this.#judge(this.#memory.note(read.value, isComplete(read.coverage), nowMs), nowMs);
      this.#standing = this.#standing.filter(
        (each) => !('unit' in each) || kept.confirms(each.unit.path, each.sinceMs, followedSinceMs),
      );
    }
    this.#addTimed(nowMs);
    return changes;
  }

  /** Marks the state as the last known one. Its problems may end while ZooKeeper cannot be read. */
  outdate(): void {
    if (this.#state !== null) this.#state = { ...this.#state, isOutdated: true };
  }

  /** Drops everything that was read from values, and all names that came from them. */
  forgetValues(): void {
    this.kept = new KeptTree(this.located.root);
    this.#memory = new ProcessMemory(this.located.application.unitsVanish === true);
    this.#read = null;
    this.#state = null;
  }

  /** Forgets processes that have left; see `ProcessMemory.forget`. */
  forget(name: string | undefined, nowMs: number): boolean {
    const isKnown = this.#memory.forget(name);
    this.#judge(NO_MOVES, nowMs);
    this.#addTimed(nowMs);
    return isKnown;
  }

  #judge(moves: Moves, nowMs: number): ApplicationChange[] {
    if (this.#read === null) return [];
    const { value, coverage } = this.#read;
    const before = this.#state;
    const { model, remembered } = this.#memory.complete(value);
    const lives = livesOf(model);
    const statuses = (model.units ?? []).map((unit) => statusOfUnit(unit, lives));
    const situation = { root: this.located.root, model, lives };
    const signs = signsOf(situation, statuses, isComplete(coverage));
    const goneSinceMs = this.#retirement.note(this.id, lifeOf(model, signs), nowMs);
    this.#standing = this.#clock
      .date(signs, nowMs)
      .map((each) => (each.kind === 'gone' ? { ...each, sinceMs: goneSinceMs ?? each.sinceMs } : each));
    this.#state = {
      ...this.located,
      ...situation,
      id: this.id,
      readAtMs: nowMs,
      statuses,
      coverage,
      leftAtMs: this.#memory.leftAtMs,
      remembered,
      symptoms: this.#standing,
      isForgotten: this.#retirement.isForgotten(this.id),
      isOutdated: false,
    };
    return before === null ? [] : changesOf(before, this.#state, moves);
  }

  #addTimed(nowMs: number): void {
    if (this.#state === null) return;
    const signs = this.#clock.timed(this.#state.model, nowMs);
    const isGone = this.#standing[0]?.kind === 'gone';
    const timed = this.#timedClock.date(isGone ? [] : signs, nowMs);
    const symptoms = timed.length === 0 ? this.#standing : [...this.#standing, ...timed];
    this.#state = { ...this.#state, readAtMs: nowMs, symptoms };
  }
}

function lifeOf({ processes }: Model, signs: readonly Sign[]): 'gone' | 'live' | 'unknown' {
  if (signs[0]?.kind === 'gone') return 'gone';
  return processes?.some(({ state }) => state !== 'gone') ? 'live' : 'unknown';
}
