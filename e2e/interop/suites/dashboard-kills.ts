import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import type {
  AuditCheck,
  AuditPage,
  JobList,
  JobView,
  NodeView,
  UndoResult,
  UploadResult,
} from '@vivarium/contract';
import { Random } from '../../../packages/engine/test/fuzz/random.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freshDirectory, startServer } from '../../harness/index.ts';
import { runs } from '../../harness/runs.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { isRelease } from '../form.ts';
import type { Suite } from '../report.ts';
import { subject } from '../subject.ts';

const KILLS = isRelease ? runs(40) : 8;
/** Maximum random delay before the dashboard is killed. It is short, so that writes are still in progress. */
const LIFE_MAX_MS = 400;
const NODES = 1_200;
/** Number of znodes that the test writes to in parallel through the dashboard. */
const SAVED = 6;
/** Pause between two saves of a node, long enough to stay below the dashboard's rate limit. */
const SAVE_PAUSE_MS = 100;
const GUARD = { reviewed: true };

type Work = 'import' | 'delete' | 'copy' | 'save';
const WORKS: readonly Work[] = ['import', 'delete', 'copy', 'save'];
/** For each kind of job, the counter in its result that holds the number of changed nodes. */
const COUNTED = { import: 'created', delete: 'deleted', copy: 'copied' } as const;

/** Kills the dashboard while it writes, restarts it, and checks that its records match what was written. */
export const dashboardKillsSuite: Suite = {
  name: 'dashboard kill -9',
  tag: 'ci',
  async run(report) {
    const seed = Number(process.env.VIVARIUM_KILL_SEED ?? Date.now() % 1_000_000);
    report.note(`VIVARIUM_KILL_SEED=${seed}`);
    const server = await startServer({ kind: subject });
    const other = new ZooKeeper(server.address);
    const trial = new Trial(server.address, other, new Random(seed));
    try {
      await other.connect();
      await trial.prepare();
      for (let at = 0; at < KILLS; at += 1) {
        const work = WORKS[at % WORKS.length] as Work;
        await report.check(`kill ${at + 1}, ${work}`, () => trial.round(work));
      }
      await report.check('the chain of the audit log holds', () => trial.checkChain());
      report.note(trial.summary());
    } finally {
      await trial.end();
      await other.close();
      await server.stop();
    }
  },
};

class Trial {
  readonly #address: string;
  readonly #other: ZooKeeper;
  readonly #random: Random;
  readonly #dir = freshDirectory('dashboard-kills');
  readonly #endings = { untouched: 0, 'half way': 0, done: 0 };
  #saved = 0;
  #file = '';
  #vivarium: Vivarium | null = null;
  #dashboard: DashboardClient | null = null;

  constructor(address: string, other: ZooKeeper, random: Random) {
    this.#address = address;
    this.#other = other;
    this.#random = random;
  }

  async prepare(): Promise<void> {
    await this.#other.create('/many', 'top');
    await this.#other.create('/saved', 'top');
    const names = Array.from({ length: NODES - 1 }, (_, at) => `/many/n${at}`);
    await Promise.all(names.map((path) => this.#other.create(path, 'some data')));
    await Promise.all(savedPaths().map((path) => this.#other.create(path, 'before')));
    const dashboard = await this.#begin();
    const { id } = await dashboard.job('/api/transfer/export', { path: '/many' });
    this.#file = await dashboard.text(`/api/jobs/file?id=${id}`);
  }

  round(work: Work): Promise<void> {
    return work === 'save' ? this.#killSaving() : this.#killJob(work);
  }

  async checkChain(): Promise<void> {
    const { firstBrokenLine } = await this.#running.get<AuditCheck>('/api/audit/check');
    if (firstBrokenLine !== null) throw new Error(`it breaks at line ${firstBrokenLine}`);
  }

  summary(): string {
    const endings = Object.entries(this.#endings).map(([name, count]) => `${count} ${name}`);
    return `jobs when killed: ${endings.join(', ')}; ${this.#saved} acknowledged saves, all in the audit log`;
  }

  async end(): Promise<void> {
    await this.#vivarium?.stop();
  }

  get #running(): DashboardClient {
    if (this.#dashboard === null) throw new Error('the dashboard does not run');
    return this.#dashboard;
  }

  async #begin(): Promise<DashboardClient> {
    this.#vivarium = await Vivarium.on(0, this.#dir, ['--no-demo', '--connect', this.#address]);
    this.#dashboard = await DashboardClient.enter(this.#vivarium);
    await this.#dashboard.until(
      'a session and a mode',
      ({ client, members }) => client.state === 'connected' && members.some(({ mode }) => mode !== null),
    );
    return this.#dashboard;
  }

  async #killSoon(): Promise<void> {
    await delay(this.#random.below(LIFE_MAX_MS));
    const process = this.#vivarium?.process;
    if (process === undefined) return;
    const ended = once(process, 'exit');
    process.kill('SIGKILL');
    await ended;
  }

  async #killJob(work: keyof typeof COUNTED): Promise<void> {
    const { id, top } = await this.#start(work);
    await this.#killSoon();
    const dashboard = await this.#begin();
    const job = (await dashboard.get<JobList>('/api/jobs')).jobs.find((each) => each.id === id);
    if (job === undefined) throw new Error(`job ${id} was acknowledged and is forgotten`);
    const changed = work === 'delete' ? NODES - (await this.#count(top)) : await this.#count(top);
    const told = new Map(job.counts).get(COUNTED[work]) ?? 0;
    // Only the last batch can be in doubt. The first four have 64 writes, and later ones up to 256.
    const least = job.isAtMost ? told - (told <= 256 ? 64 : 256) : told;
    const facts = `${job.state}, ${least} to ${told} told, ${changed} changed of ${NODES}`;
    if (changed < least || changed > told) throw new Error(facts);
    if (job.state === 'done' && changed !== NODES) throw new Error(facts);
    this.#endings[changed === 0 ? 'untouched' : changed === NODES ? 'done' : 'half way'] += 1;

    if (job.canResume && this.#random.oneIn(2)) {
      await dashboard.post('/api/jobs/resume', { id });
      await dashboard.untilDone(id);
      await this.#expect(top, NODES);
    } else if (job.undo !== null) {
      const undone = await dashboard.post<UndoResult>('/api/undo', { id, guard: GUARD });
      if (undone.job !== null) await dashboard.untilDone(undone.job);
      await this.#expect(top, work === 'delete' ? NODES : 0);
    } else if (changed > 0) throw new Error(`${facts}, and it can be neither resumed nor undone`);
    if (work !== 'delete') await this.#remove(top);
  }

  /** Starts a job and returns its id and the root of the tree that it changes. */
  async #start(work: keyof typeof COUNTED): Promise<{ readonly id: string; readonly top: string }> {
    const dashboard = this.#running;
    const begin = async (path: string, body: object): Promise<string> =>
      (await dashboard.post<{ readonly job: JobView }>(path, { ...body, guard: GUARD })).job.id;
    if (work === 'delete') {
      const { id: plan, digest } = await dashboard.job('/api/bulk/delete-plan', { path: '/many' });
      return { id: await begin('/api/bulk/delete', { plan, digest, typedName: 'many' }), top: '/many' };
    }
    if (work === 'copy')
      return {
        id: await begin('/api/bulk/copy', { kind: 'copy', path: '/many', target: '/copy' }),
        top: '/copy',
      };
    const uploaded = await dashboard.post<UploadResult>(
      '/api/transfer/upload',
      this.#file,
      'application/x-ndjson',
    );
    const plan = await dashboard.job('/api/transfer/import-plan', {
      upload: uploaded.upload,
      target: '/import',
    });
    return { id: await begin('/api/transfer/import', { plan: plan.id, overwrite: false }), top: '/import' };
  }

  async #killSaving(): Promise<void> {
    const acknowledged = new Map<string, string>();
    const saving = savedPaths().map(async (path, at) => {
      const dashboard = this.#running;
      const { stat } = await dashboard.get<NodeView>('/api/tree/node', { path });
      let { version } = stat;
      for (let turn = 0; ; turn += 1) {
        const text = `${at} ${turn} ${this.#saved}`;
        const data = Buffer.from(text).toString('base64');
        await dashboard.post('/api/tree/set', { path, data, version, czxid: stat.czxid, guard: GUARD });
        version += 1;
        this.#saved += 1;
        acknowledged.set(text, path);
        await delay(SAVE_PAUSE_MS);
      }
    });
    const ended = Promise.any(saving.map((each) => each.catch((error: unknown) => error)));
    // Wait for the first acknowledged save, so that the kill interrupts writes and not the initial reads.
    while (acknowledged.size === 0) {
      const failure = await Promise.race([ended, delay(10)]);
      if (failure !== undefined) throw failure;
    }
    await this.#killSoon();
    await Promise.allSettled(saving);
    const dashboard = await this.#begin();
    for (const path of savedPaths()) {
      const { records } = await dashboard.get<AuditPage>('/api/audit', { path });
      const outcomes = new Map(records.map(({ newSha256, outcome }) => [newSha256, outcome]));
      for (const [text, where] of acknowledged)
        if (where === path && outcomes.get(sha256(text)) === undefined)
          throw new Error(`"${text}" was acknowledged at ${path} and is not in the audit log`);
      const { data } = await this.#other.getData(path);
      const now = Buffer.from(data ?? []).toString();
      if (now !== 'before' && !outcomes.has(sha256(now))) throw new Error(`nobody wrote "${now}" to ${path}`);
    }
  }

  async #count(top: string): Promise<number> {
    await this.#other.sync('/');
    const stat = await this.#other.exists(top);
    return stat === null ? 0 : 1 + stat.numChildren;
  }

  async #expect(top: string, nodes: number): Promise<void> {
    const found = await this.#count(top);
    if (found !== nodes) throw new Error(`${top} has ${found} nodes, not ${nodes}`);
  }

  async #remove(top: string): Promise<void> {
    if ((await this.#other.exists(top)) === null) return;
    const { children } = await this.#other.getChildren(top);
    await Promise.all(children.map((name) => this.#other.delete(`${top}/${name}`)));
    await this.#other.delete(top);
  }
}

function savedPaths(): string[] {
  return Array.from({ length: SAVED }, (_, at) => `/saved/n${at}`);
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
