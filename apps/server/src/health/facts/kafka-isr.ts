import { setImmediate as pause } from 'node:timers/promises';
import type { RecognisedApplication } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { type LimitedSample, MANY_NAMES, type TreeSample } from '../../tree/tree-sample.ts';
import { applicationScan } from './application-scan.ts';

/** After a pause of this length, ms, shrunk partitions are forgotten: they may have recovered in between. */
const PAUSE_MS = 300_000;
/**
 * A run stops rereading known under-replicated partitions once this many still have a shrunk ISR. The limit saves reads
 * on the ensemble, so it does not apply if there is a local replica of the tree.
 */
const RECHECKED_MAX = 50;

type Sample = Pick<LimitedSample, 'node' | 'names' | 'isSpent'>;

interface Topic {
  readonly root: string;
  readonly topic: string;
}

interface Partition extends Topic {
  readonly partition: string;
}

interface Shrunk extends Partition {
  /** The earliest and the latest time at which the partition's ISR is known to have been shrunk. */
  readonly sinceMs: number;
  readonly seenMs: number;
}

/** The Kafka partitions that had fewer in-sync replicas than assigned ones when they were last read. */
export const shrunkPartitions = applicationScan<Shrunk>({
  name: 'kafka-partitions',
  isOf: isInZooKeeper,
  everyMs: 60_000,
  recheckedMax: RECHECKED_MAX,
  create: () => new IsrScan(),
});

/** Reads the ISR of all partitions in turn. Reads per run are limited, so one pass may take several runs. */
class IsrScan {
  /** Partitions with a shrunk ISR, keyed by the path of their state znode, least recently read first. */
  readonly #shrunk = new Map<string, Shrunk>();
  /** Topics that the current pass has not finished, each with the number of partitions already read. */
  readonly #pending = new Map<Topic, number>();
  #ranAtMs = 0;

  get isBetweenPasses(): boolean {
    return this.#pending.size === 0;
  }

  /**
   * Rechecks the partitions whose ISR was shrunk, then continues the scan of all partitions. Returns the partitions
   * whose ISR was shrunk when they were last read.
   */
  async run(roots: readonly string[], tree: Sample, recheckedMax: number, nowMs: number): Promise<Shrunk[]> {
    if (nowMs - this.#ranAtMs > PAUSE_MS) this.#shrunk.clear();
    this.#ranAtMs = nowMs;
    const assigned = assignmentReader(tree);
    const check = async (each: Partition): Promise<boolean> =>
      this.#check(each, (await assigned(each)).get(each.partition), tree, nowMs);
    let confirmed = 0;
    for (const each of [...this.#shrunk.values()]) {
      if (await check(each)) confirmed += 1;
      if (tree.isSpent || confirmed >= recheckedMax) break;
    }
    if (this.#pending.size === 0) await this.#beginPass(roots, tree);
    for (const [topic, from] of this.#pending) {
      const partitions = [...(await assigned(topic)).keys()].slice(from);
      for (const [at, partition] of partitions.entries()) {
        await check({ ...topic, partition });
        if (tree.isSpent) break;
        this.#pending.set(topic, from + at + 1);
      }
      if (tree.isSpent) break;
      this.#pending.delete(topic);
    }
    return [...this.#shrunk.values()].filter(({ root }) => roots.includes(root));
  }

  async #beginPass(roots: readonly string[], tree: Sample): Promise<void> {
    for (const root of roots) {
      const topics = await tree.names(joinPath(root, 'brokers/topics'), MANY_NAMES);
      for (const topic of typeof topics === 'string' ? [] : topics) this.#pending.set({ root, topic }, 0);
    }
  }

  /** Reads a partition's ISR. Returns true if the read succeeded and the ISR has fewer members than `replicas`. */
  async #check(each: Partition, replicas: unknown, tree: Sample, nowMs: number): Promise<boolean> {
    const path = `${pathOf(each)}/partitions/${each.partition}/state`;
    const state = await tree.node(path);
    if (tree.isSpent) return false;
    const { data = null, changedMs } = typeof state === 'string' ? {} : state;
    const isr = fieldOf(data, 'isr');
    // Kafka writes this znode at each change of the ISR.
    const sinceMs = this.#shrunk.get(path)?.sinceMs ?? Math.min(nowMs, changedMs || nowMs);
    this.#shrunk.delete(path);
    const isShrunk = Array.isArray(isr) && Array.isArray(replicas) && isr.length < replicas.length;
    if (isShrunk) this.#shrunk.set(path, { ...each, sinceMs, seenMs: nowMs });
    return isShrunk;
  }
}

/** Whether the application is a Kafka with current znodes. After a migration to KRaft, nobody updates them. */
function isInZooKeeper({ kind, isKraft, brokers }: RecognisedApplication['facts']): boolean {
  return kind === 'kafka' && !(isKraft === true && brokers === 0);
}

function pathOf({ root, topic }: Topic): string {
  return joinPath(root, `brokers/topics/${topic}`);
}

/**
 * Returns a function that reads the assigned replicas of each partition of a topic. Results are cached per topic.
 * Replicas that a reassignment is adding do not count, as in Kafka's `OngoingReassignmentState` (Partition.scala).
 */
function assignmentReader(tree: TreeSample): (topic: Topic) => Promise<ReadonlyMap<string, unknown>> {
  const parsed = new Map<string, ReadonlyMap<string, unknown>>();
  return async (topic) => {
    const path = pathOf(topic);
    const known = parsed.get(path);
    if (known !== undefined) return known;
    // There can be thousands of partitions; let other work run between the topics.
    await pause();
    const data = await dataOf(tree, path);
    const replicas = byPartition(fieldOf(data, 'partitions'));
    for (const [partition, adding] of byPartition(fieldOf(data, 'adding_replicas'))) {
      const all = replicas.get(partition);
      if (!Array.isArray(all) || !Array.isArray(adding)) continue;
      const established = all.filter((broker) => !adding.includes(broker));
      replicas.set(partition, established);
    }
    parsed.set(path, replicas);
    return replicas;
  };
}

function byPartition(field: unknown): Map<string, unknown> {
  return new Map(typeof field === 'object' ? Object.entries(field ?? {}) : []);
}

async function dataOf(tree: TreeSample, path: string): Promise<Uint8Array | null> {
  const node = await tree.node(path);
  return typeof node === 'string' ? null : node.data;
}

function fieldOf(data: Uint8Array | null, field: string): unknown {
  if (data === null) return undefined;
  try {
    const value: unknown = JSON.parse(Buffer.from(data).toString('utf8'));
    return (value as Record<string, unknown> | null)?.[field];
  } catch {
    return undefined;
  }
}
