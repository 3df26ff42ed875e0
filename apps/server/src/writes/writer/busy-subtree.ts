import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { WritingJob } from '@vivarium/contract';
import { joinPath, parentOf, type Stat } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import type { Job } from '../jobs/job.ts';
import type { CurrentNode } from '../plans/current-node.ts';
import { type DeleteStep, mismatchCode } from '../plans/step.ts';
import type { Obstacle } from './evaluate-step.ts';
import type { JobWrite } from './job-writes.ts';
import { deleteWrite, recreationOf, sendDelete } from './step-writes.ts';

/** How often a znode gets another turn. A client that creates children without a pause wins in the end. */
const RETRIES_MAX = 10;
/** How long a delete races another client's writes to its znode, ms. */
const RACE_MS = 1_000;
const ANY_VERSION = -1;

/**
 * Repeats the deletes of a script's `deleteall` that other clients' writes have defeated. Nobody has reviewed its plan,
 * so the subtree is deleted as it is by then, with its new values and children.
 */
export class BusySubtree {
  readonly #job: Job<WritingJob>;
  readonly #childrenOf: (path: string) => Promise<readonly string[]>;
  readonly #retries = new Map<string, number>();
  /** The znodes that wait for another turn, children first, each with the code of its obstacle. */
  #waiting = new Map<string, string>();
  /** Znodes whose values have changed between a read and a delete. */
  readonly #rewritten = new Set<string>();
  /** Znodes with a child that stays. */
  readonly #blocked = new Set<string>();

  constructor(job: Job<WritingJob>, childrenOf: (path: string) => Promise<readonly string[]>) {
    this.#job = job;
    this.#childrenOf = childrenOf;
  }

  /** Gives a znode another turn. Returns false if that cannot help. */
  retry(path: string, { is, code }: Obstacle): boolean {
    const retries = this.#retries.get(path) ?? 0;
    if (is === 'failed' || retries === RETRIES_MAX || this.#blocked.has(path)) {
      this.#blocked.add(parentOf(path));
      return false;
    }
    this.#retries.set(path, retries + 1);
    this.#waiting.set(path, code);
    if (code === 'BADVERSION') this.#rewritten.add(path);
    return true;
  }

  isRewritten(path: string): boolean {
    return this.#rewritten.has(path);
  }

  /** Returns the steps for the waiting znodes, after those for the children that they have gained. */
  async takeSteps(): Promise<DeleteStep[]> {
    const waiting = this.#waiting;
    this.#waiting = new Map();
    const lists = [...waiting].map(async ([path, code]) =>
      code === 'NOTEMPTY' ? (await this.#childrenOf(path)).map((name) => joinPath(path, name)) : [],
    );
    const gained = (await Promise.all(lists)).flat().filter((path) => !waiting.has(path));
    if (gained.length > 0) this.#job.expect((this.#job.view.total ?? 0) + gained.length);
    return [...gained, ...waiting.keys()].map((path) => ({ op: 'delete', path, expects: {} }));
  }
}

/**
 * Returns the delete of a znode whose value changes faster than an undo step reaches the disk. It reads and deletes
 * without a pause, and its final undo step has the value that it read last. After `RACE_MS` it deletes any version,
 * as zkCli.sh does, right behind a last read.
 */
export function racingDelete(path: string, first: CurrentNode): JobWrite<Stat> {
  const { intent, requestBytes, checkOutcome } = deleteWrite(path, first, false);
  const { czxid, aversion } = first.stat;
  let last = first;
  const read = async (client: ZooKeeper): Promise<void> => {
    const { data, stat } = await client.getData(path);
    const code = mismatchCode({ czxid, aversion }, stat);
    if (code !== null) throw apiError(code);
    last = { ...first, data, stat };
  };
  const write = async (client: ZooKeeper): Promise<Stat> => {
    for (const untilMs = performance.now() + RACE_MS; performance.now() < untilMs; ) {
      await read(client);
      try {
        await sendDelete(client, path, last.stat.version);
        return last.stat;
      } catch (error) {
        if (!(error instanceof ZooKeeperError) || error.codeName !== 'BADVERSION') throw error;
      }
    }
    // If this read fails, the delete still needs its undo step, so only the delete decides the result.
    await Promise.all([Promise.allSettled([read(client)]), sendDelete(client, path, ANY_VERSION)]);
    return last.stat;
  };
  return {
    intent: { ...intent, expectsVersion: null, oldSha256: null },
    requestBytes,
    write,
    back: () => recreationOf(path, last),
    undo: () => recreationOf(path, last),
    checkOutcome,
  };
}
