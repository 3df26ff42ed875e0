import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ModelTree, PartReader, TreeSample } from '@vivarium/applications';
import { inParallel } from '@vivarium/base';
import { isWithin, parentOf } from '@vivarium/jute';
import type { TreeReader } from '../../../tree/tree-reader.ts';
import { LimitedSample } from '../../../tree/tree-sample.ts';
import type { Allowance, ReadBudget } from './read-budget.ts';

/** Results whose changes are not followed, or only age them, are read again after this time, ms. */
export const REFRESH_MS = 20_000;
/** Of the single znodes, only the first ones that a model reads get that pace, because they decide. */
const DECIDING_READS = 100;
const SLOW_REFRESH_MS = 600_000;
/** Even followed results are read again after this many intervals, because a change of an ACL sends no event. */
const FOLLOWED_INTERVALS = { deciding: 15, others: 1_000 };
/** Parts leave this much of the budget to the single znodes of all applications. */
const RESERVED_READS = 1_000;
const PARTS_IN_FLIGHT = 32;
/** Longest time for which reads from memory keep the event loop, ms. */
const SLICE_MS = 8;

interface Kept<T = unknown> {
  readonly result: Promise<T>;
  readonly readAtMs: number;
  /** The number of the last pass that used it. */
  pass: number;
  isAged?: boolean;
  /** Set if it shows a problem and may be outdated, so that it is read before the others. */
  isDoubted?: boolean;
}

/** The conditions of one computation of a model. */
export interface Pass {
  readonly tree: TreeReader;
  readonly nowMs: number;
  /** Null if reads are free, as those from the replica are. */
  readonly budget: ReadBudget | null;
  /** All changes since this time have been reported; infinite if the server cannot report them. */
  readonly followedSinceMs: number;
  /** No further part is started after this long, so that the first rows need not wait for the last, ms. */
  readonly limitMs: number;
}

export interface Coverage {
  readonly parts: number;
  readonly unreadParts: number;
  /** Whether the budget refused a single znode. */
  readonly isCut: boolean;
}

/** Keeps what one application's model has read, until those znodes change. */
export class KeptTree {
  readonly #root: string;
  readonly #nodes = new Map<string, Kept>();
  readonly #names = new Map<string, Kept>();
  readonly #parts = new Map<PartReader<object>, Map<string, Kept<object>>>();
  /** Whether the model reads znodes outside its root, as Dubbo's does. */
  #readsOutside = false;
  #pass = 0;
  #isChanged = true;
  /** When the next result is due to be read again although no change was reported. */
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(root: string) {
    this.#root = root;
  }

  /** Whether a pass could give another result than the last one. */
  needsPass(nowMs: number): boolean {
    return this.#isChanged || nowMs >= this.#dueMs;
  }

  /** Call it when changes may have been missed. */
  recheck(): void {
    this.#isChanged = true;
  }

  /** Drops the results that a change of this znode makes wrong. Returns whether it concerns the model. */
  changed(path: string, isCreatedOrDeleted: boolean): boolean {
    if (!this.#readsOutside && !isWithin(path, this.#root)) return false;
    const dropped = [this.#nodes.delete(path)];
    if (isCreatedOrDeleted && path !== '/') {
      const parent = parentOf(path);
      dropped.push(this.#names.delete(path), this.#names.delete(parent), this.#nodes.delete(parent));
    }
    this.#eachPartAt(path, (kept, top, { decidedBy, agedBy }, all) => {
      const rest = path.slice(top.length);
      if (decidedBy?.test(rest) ?? agedBy?.test(rest) !== true) dropped.push(all.delete(top));
      else if (agedBy?.test(rest)) {
        kept.isAged = true;
        this.#dueMs = Math.min(this.#dueMs, kept.readAtMs + REFRESH_MS);
      }
    });
    const isHit = dropped.includes(true);
    this.#isChanged ||= isHit;
    return isHit;
  }

  /**
   * Returns whether the parts that hold this znode are up to date, or were read at `sinceMs` or later. If not, the next
   * pass reads them first.
   */
  confirms(path: string, sinceMs: number, followedSinceMs: number): boolean {
    let isConfirmed = true;
    this.#eachPartAt(path, (kept) => {
      if (kept.readAtMs >= Math.min(sinceMs, followedSinceMs)) return;
      isConfirmed = false;
      kept.isDoubted = true;
      this.#isChanged = true;
    });
    return isConfirmed;
  }

  /** Runs `compute` on the kept results, and reads those that are missing or due as the budget allows. */
  async run<T>(
    pass: Pass,
    compute: (tree: ModelTree) => Promise<T>,
  ): Promise<{ value: T; coverage: Coverage }> {
    this.#pass += 1;
    this.#isChanged = false;
    this.#dueMs = Number.POSITIVE_INFINITY;
    const run = new Run(pass);
    try {
      const value = await compute({
        get isSpent() {
          return run.isCut;
        },
        node: (path) => this.#single(run, this.#nodes, path, (tree) => tree.node(path)),
        names: (path, max) => this.#single(run, this.#names, path, (tree) => tree.names(path, max)),
        parts: (reader, paths) => this.#readParts(run, reader, paths),
      });
      for (const all of [this.#nodes, this.#names, ...this.#parts.values()])
        for (const [path, kept] of all) if (kept.pass !== this.#pass) all.delete(path);
      this.#isChanged ||= run.isCut || run.unreadParts > 0;
      return { value, coverage: { parts: run.parts, unreadParts: run.unreadParts, isCut: run.isCut } };
    } catch (error) {
      this.#isChanged = true;
      throw error;
    }
  }

  #eachPartAt(
    path: string,
    visit: (kept: Kept, top: string, reader: PartReader<object>, all: Map<string, Kept<object>>) => void,
  ): void {
    for (const [reader, all] of this.#parts)
      for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1)) {
        const top = path.slice(0, end);
        const kept = all.get(top);
        if (kept !== undefined) visit(kept, top, reader, all);
      }
  }

  /** Stores a read as it begins, so that a change during the read drops it. */
  #keep<T>(run: Run, all: Map<string, Kept<unknown>>, path: string, result: Promise<T>): Kept<T> {
    const kept = { result, readAtMs: run.nowMs, pass: this.#pass };
    this.#readsOutside ||= !isWithin(path, this.#root);
    all.set(path, kept);
    result.catch(() => all.get(path) === kept && all.delete(path));
    return kept;
  }

  /** Marks a result as used, and returns whether it is due to be read again. */
  #use(run: Run, kept: Kept, everyMs: number, intervals = FOLLOWED_INTERVALS.others): boolean {
    kept.pass = this.#pass;
    const isMissed = kept.readAtMs < run.followedSinceMs;
    const isAfterGap = isMissed && Number.isFinite(run.followedSinceMs);
    const dueMs = isAfterGap
      ? run.nowMs
      : kept.readAtMs + everyMs * (isMissed || kept.isAged ? 1 : intervals);
    this.#dueMs = Math.min(this.#dueMs, dueMs);
    return dueMs <= run.nowMs;
  }

  async #single<T>(
    run: Run,
    all: Map<string, Kept>,
    path: string,
    read: (tree: TreeSample) => Promise<T>,
  ): Promise<T | 'unknown'> {
    const kept = all.get(path) as Kept<T> | undefined;
    const isDeciding = ++run.singles <= DECIDING_READS;
    const everyMs = isDeciding ? REFRESH_MS : SLOW_REFRESH_MS;
    const intervals = FOLLOWED_INTERVALS[isDeciding ? 'deciding' : 'others'];
    if (kept !== undefined && !this.#use(run, kept, everyMs, intervals)) return kept.result;
    const allowance = kept === undefined || isDeciding ? 'needed' : 'refreshing';
    if (!run.allows(allowance, 0)) {
      run.isCut ||= kept === undefined;
      return kept?.result ?? 'unknown';
    }
    const fresh = this.#keep(run, all, path, read(run.sample(allowance)));
    this.#use(run, fresh, everyMs, intervals);
    await run.pause();
    return fresh.result;
  }

  async #readParts<T extends object>(run: Run, reader: PartReader<T>, paths: readonly string[]) {
    const all = (this.#parts.get(reader) ?? new Map()) as Map<string, Kept<T>>;
    this.#parts.set(reader, all);
    const known = paths.map((path) => all.get(path));
    const [missing, due]: [number[], number[]] = [[], []];
    for (const [at, kept] of known.entries()) {
      const isDue = kept !== undefined && this.#use(run, kept, REFRESH_MS);
      if (kept === undefined || kept.isDoubted) missing.push(at);
      else if (isDue) due.push(at);
    }
    due.sort((a, b) => (known[a]?.readAtMs ?? 0) - (known[b]?.readAtMs ?? 0));
    for (const [wanted, allowance] of [
      [missing, 'needed'],
      [due, 'refreshing'],
    ] as const)
      await inParallel(wanted, PARTS_IN_FLIGHT, async (at) => {
        if (run.isOver || !run.allows(allowance, allowance === 'needed' ? RESERVED_READS : 0)) return;
        const path = paths[at] as string;
        const kept = this.#keep(run, all, path, reader.read(path, run.sample(allowance)));
        known[at] = kept;
        this.#use(run, kept, REFRESH_MS);
        await kept.result;
        await run.pause();
      });
    run.parts += paths.length;
    run.unreadParts += known.filter((kept) => kept === undefined).length;
    return Promise.all(known.map((kept) => kept?.result ?? null));
  }
}

type AllowanceName = 'needed' | 'refreshing';

/** The progress of one pass. */
class Run {
  readonly nowMs: number;
  readonly followedSinceMs: number;
  singles = 0;
  parts = 0;
  unreadParts = 0;
  isCut = false;
  readonly #pass: Pass;
  readonly #startedMs = performance.now();
  #sliceEndMs = this.#startedMs + SLICE_MS;
  #turn: Promise<void> | null = null;

  constructor(pass: Pass) {
    this.#pass = pass;
    this.nowMs = pass.nowMs;
    this.followedSinceMs = pass.followedSinceMs;
  }

  get isOver(): boolean {
    return performance.now() - this.#startedMs > this.#pass.limitMs;
  }

  allows(name: AllowanceName, reserved: number): boolean {
    return (this.#pass.budget?.[name].left ?? Number.POSITIVE_INFINITY) > reserved;
  }

  /** Returns the tree, with its reads charged to an allowance. */
  sample(name: AllowanceName): TreeSample {
    const { tree, budget } = this.#pass;
    return new LimitedSample(budget === null ? tree : charged(tree, budget[name]), Number.POSITIVE_INFINITY);
  }

  /** Lets the event loop turn once the slice is used up. All readers wait for the same turn. */
  pause(): Promise<void> | null {
    if (this.#turn === null && performance.now() > this.#sliceEndMs)
      this.#turn = nextTurn().then(() => {
        this.#turn = null;
        this.#sliceEndMs = performance.now() + SLICE_MS;
      });
    return this.#turn;
  }
}

function charged(tree: TreeReader, allowance: Allowance): TreeReader {
  const paid = <T>(read: Promise<T>): Promise<T> => {
    allowance.spend();
    return read;
  };
  return {
    stat: (path) => paid(tree.stat(path)),
    data: (path) => paid(tree.data(path)),
    children: (path) => paid(tree.children(path)),
    acl: (path) => paid(tree.acl(path)),
  };
}
