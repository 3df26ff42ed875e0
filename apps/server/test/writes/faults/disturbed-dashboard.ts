import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OpCode } from '@vivarium/jute';
import type { Asker } from '../../asker.ts';
import { sessionStands } from '../../dashboard.ts';
import { DashboardProcess } from '../../dashboard-process.ts';
import type { Rival, RivalOp } from '../plans/rival.ts';
import type { FaultyLink, LinkFault } from './faulty-link.ts';

const WRITES: readonly number[] = [
  OpCode.create,
  OpCode.create2,
  OpCode.delete,
  OpCode.setData,
  OpCode.setACL,
  OpCode.multi,
];

/** What goes wrong during one job or undo. */
export interface Disturbance {
  readonly fault: LinkFault | 'kill';
  /** The number of writes that pass before the fault. */
  readonly afterWrites: number;
  /** The number of further requests that pass; null if the fault waits for a write. */
  readonly afterRequests: number | null;
  readonly forMs: number;
  /** `at` counts the syncs and writes that come before. */
  readonly rivalWrites: readonly { readonly op: RivalOp; readonly path: string; readonly at: number }[];
}

/** A dashboard process behind a `FaultyLink`, which is started again after each kill. */
export class DisturbedDashboard {
  readonly #link: FaultyLink;
  readonly #dataDir: string;
  #process: DashboardProcess;

  private constructor(link: FaultyLink, dataDir: string, process: DashboardProcess) {
    this.#link = link;
    this.#dataDir = dataDir;
    this.#process = process;
  }

  static async start(link: FaultyLink): Promise<DisturbedDashboard> {
    const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-faults-'));
    return new DisturbedDashboard(
      link,
      dataDir,
      await DashboardProcess.begin({ member: link.address }, dataDir),
    );
  }

  get asker(): Asker {
    return this.#process.asker;
  }

  async ensembleDir(): Promise<string> {
    const [name = ''] = await readdir(join(this.#dataDir, 'ensembles'));
    return join(this.#dataDir, 'ensembles', name);
  }

  /** Disturbs `work`, and resolves when the dashboard is connected again: to false if it ended before the fault. */
  async disturb(planned: Disturbance, rival: Rival, work: () => Promise<unknown>): Promise<boolean> {
    const link = this.#link;
    const passed = { writes: 0, requests: 0, turns: 0 };
    const rivalWrites: Promise<void>[] = [];
    let hasStruck = false;
    let killed: Promise<void> | undefined;
    link.onRequest = async (request) => {
      const opCode = request.readInt32BE(4);
      const isWrite = WRITES.includes(opCode);
      const turn = isWrite || opCode === OpCode.sync ? passed.turns++ : null;
      for (const { op, path } of planned.rivalWrites.filter(({ at }) => at === turn)) {
        // After a fault, a write that has passed its last check may still be on its way.
        rivalWrites.push(rival.write(op, path, isWrite || hasStruck));
        await rivalWrites.at(-1);
      }
      const { fault, afterWrites, afterRequests, forMs } = planned;
      const isDue =
        passed.writes >= afterWrites &&
        (afterRequests === null ? isWrite : passed.requests++ >= afterRequests);
      if (isWrite) passed.writes += 1;
      if (hasStruck || !isDue) return;
      hasStruck = true;
      if (fault === 'kill') killed = this.#process.kill();
      else link.strike(fault, forMs);
    };
    try {
      await work();
    } catch (error) {
      if (killed === undefined) throw error;
    } finally {
      link.onRequest = async () => undefined;
    }
    await Promise.all([killed, link.healed(), ...rivalWrites]);
    if (killed !== undefined)
      this.#process = await DashboardProcess.begin({ member: link.address }, this.#dataDir);
    await sessionStands(this.asker.base, this.asker.headers.cookie ?? '');
    return hasStruck;
  }

  async close(): Promise<void> {
    await this.#process.kill();
    await rm(this.#dataDir, { recursive: true, force: true });
  }
}
