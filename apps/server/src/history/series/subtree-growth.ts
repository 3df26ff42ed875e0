import { join, posix } from 'node:path';
import type { GrowthView } from '@vivarium/contract';
import type { SubtreeCounts } from '@vivarium/observe';
import { nullIf } from '@vivarium/platform';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import type { SampleClock } from './sampler.ts';

/** Hourly size records are kept up to this age, ms; older ones are thinned to one a day. */
const HOURLY_MS = DAY_MS + HOUR_MS;
const RETENTION_MS = 90 * DAY_MS;
/**
 * To record subtree sizes, at most `SUBTREES` znodes are visited. For each of them, the sizes of its `BRANCHES` largest
 * child subtrees are stored.
 */
const SUBTREES = 100;
const BRANCHES = 16;
const LISTED = 5;
/**
 * A subtree is left out of the growth report if one of its descendants accounts for at least this share of its growth.
 */
const SAME_GROWTH = 0.8;

/** Znode count and data bytes of each subtree, by path. */
type Sizes = Readonly<Record<string, readonly [number, number]>>;
const sizesSchema = Type.Record(Type.String(), Type.Array(Type.Number(), { minItems: 2, maxItems: 2 }));
const sizeRecord = Type.Object({ atMs: Type.Number(), sizes: Type.Unsafe<Sizes>(sizesSchema) });
type SizeRecord = Static<typeof sizeRecord>;
const schema = Type.Object({ records: Type.Array(sizeRecord) });

export interface SubtreeGrowthOptions {
  readonly dir: string;
  readonly clock: SampleClock;
  /** Returns the replica's subtree sizes; null if there is no up-to-date replica. */
  readonly counts: () => Pick<SubtreeCounts, 'ready' | 'of' | 'largestBelow'> | null;
  readonly log: (text: string) => void;
}

/** Remembers the sizes of the largest subtrees, to find those that grow. */
export class SubtreeGrowth {
  readonly #options: SubtreeGrowthOptions;
  readonly #file: JsonFile<typeof schema>;
  readonly #stop: () => void;
  #records: SizeRecord[];
  #recording: Promise<void> = Promise.resolve();

  private constructor(options: SubtreeGrowthOptions, file: JsonFile<typeof schema>, records: SizeRecord[]) {
    this.#options = options;
    this.#file = file;
    this.#records = records;
    this.#stop = options.clock.every(MINUTE_MS, () => {
      this.#recording = this.#recording
        .then(() => this.#record())
        .catch((error) => options.log(`Could not record subtree sizes: ${error}`));
    });
  }

  static async open(options: SubtreeGrowthOptions): Promise<SubtreeGrowth> {
    const file = new JsonFile(join(options.dir, 'subtrees.json'), { version: 1, schema });
    return new SubtreeGrowth(options, file, await readRecords(file));
  }

  async view(): Promise<GrowthView> {
    const current = await this.#sizes();
    const atMs = this.#options.clock.wallMs();
    const before =
      this.#records.findLast((record) => atMs - record.atMs >= DAY_MS) ??
      this.#records.find((record) => atMs - record.atMs >= HOUR_MS);
    if (current === null || before === undefined) return { sinceMs: null, subtrees: null };
    return { sinceMs: before.atMs, subtrees: growthOf(before.sizes, current, (atMs - before.atMs) / DAY_MS) };
  }

  /** Resolves when no record is being written. */
  async settled(): Promise<void> {
    await this.#recording;
  }

  async close(): Promise<void> {
    this.#stop();
    await this.#recording;
  }

  async #record(): Promise<void> {
    // Pause until the file can be read, so that its history is continued.
    if (this.#file.problem === 'unreadable') this.#records = await readRecords(this.#file);
    if (this.#file.problem === 'unreadable') return;
    const atMs = this.#options.clock.wallMs();
    const last = this.#records.at(-1);
    if (last !== undefined && atMs >= last.atMs && atMs - last.atMs < HOUR_MS) return;
    const sizes = await this.#sizes();
    if (sizes === null) return;
    this.#records = [...thinned(this.#records, atMs), { atMs, sizes }];
    await this.#file.save({ records: this.#records });
  }

  async #sizes(): Promise<Sizes | null> {
    const counts = this.#options.counts();
    if (counts === null) return null;
    await counts.ready();
    const sizes: Record<string, readonly [number, number]> = {};
    const open = [{ path: '/', nodes: 0 }];
    for (let visited = 0; visited < SUBTREES; visited += 1) {
      const next = open.shift();
      if (next === undefined) break;
      for (const path of counts.largestBelow(next.path, BRANCHES)) {
        const size = counts.of(path);
        if (size === null || size.children === 0) continue;
        sizes[path] = [size.nodes, size.dataBytes];
        open.push({ path, nodes: size.nodes });
      }
      open.sort((a, b) => b.nodes - a.nodes);
    }
    return sizes;
  }
}

async function readRecords(file: JsonFile<typeof schema>): Promise<SizeRecord[]> {
  return (await file.read().catch(nullIf(StoredFileError)))?.records ?? [];
}

/** Returns the subtrees that grew, fastest first. */
export function growthOf(before: Sizes, current: Sizes, days: number): NonNullable<GrowthView['subtrees']> {
  const grown = Object.entries(current)
    .map(([path, [nodes, bytes]]) => {
      const nodesBefore = mostNodes(before, path);
      // If the earlier byte count was not recorded, estimate it from the current average size of a znode.
      const bytesBefore = before[path]?.[1] ?? (bytes * nodesBefore) / nodes;
      return {
        path,
        nodes,
        nodesPerDay: (nodes - nodesBefore) / days,
        bytesPerDay: (bytes - bytesBefore) / days,
      };
    })
    .filter(({ nodesPerDay }) => nodesPerDay > 0);
  const isExplained = ({ path, nodesPerDay }: (typeof grown)[number]): boolean =>
    grown.some((part) => part.path.startsWith(`${path}/`) && part.nodesPerDay >= SAME_GROWTH * nodesPerDay);
  return grown
    .filter((each) => !isExplained(each))
    .sort((a, b) => b.nodesPerDay - a.nodesPerDay)
    .slice(0, LISTED);
}

/**
 * Returns an upper bound for the znode count of the subtree at `path` when `sizes` was recorded. Only the largest
 * subtrees are recorded, so a subtree that is missing from `sizes` may still have existed. Returns 0 only if the
 * subtree cannot have existed.
 */
function mostNodes(sizes: Sizes, path: string): number {
  const recorded = sizes[path];
  if (recorded !== undefined) return recorded[0];
  const parent = posix.dirname(path);
  const all = Object.entries(sizes);
  const siblings = all.filter(([each]) => posix.dirname(each) === parent).map(([, [nodes]]) => nodes);
  if (siblings.length >= BRANCHES) return Math.min(...siblings);
  const wasParentVisited =
    parent === '/' || siblings.length > 0 || (parent in sizes && all.length < SUBTREES);
  return wasParentVisited ? 0 : mostNodes(sizes, parent);
}

/** Thins size records older than a day to one per day, and drops expired ones. */
function thinned(records: readonly SizeRecord[], nowMs: number): readonly SizeRecord[] {
  const dayOf = ({ atMs }: SizeRecord): number => Math.floor(atMs / DAY_MS);
  return records.filter((record, index) => {
    if (record.atMs > nowMs || nowMs - record.atMs > RETENTION_MS) return false;
    const before = records[index - 1];
    return nowMs - record.atMs <= HOURLY_MS || before === undefined || dayOf(before) !== dayOf(record);
  });
}
