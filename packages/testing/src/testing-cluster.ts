import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { claimPort, readOptions } from '@vivarium/client';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';

export interface TestingClusterOptions {
  /** Number of voting members, 1 to 9. 1 is a standalone server. Default: 3. */
  readonly members?: number;
  /** Number of members that do not vote. Default: 0. */
  readonly observers?: number;
  /** Keys of zoo.cfg for all members, for example `{ tickTime: '500' }`. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Receives the log of the members, one line at a time. Default: no log. */
  readonly log?: (line: string) => void;
}

/** A member of a `TestingCluster`. */
export interface ClusterMember {
  /** Server id, from 1 on. */
  readonly id: number;
  /** `host:port` for clients. */
  readonly address: string;
  /** `looking` during an election and without a majority; null while the member is killed or paused. */
  readonly mode: 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only' | 'looking' | null;
}

const SETTLED_MS = 30_000;
/** Minimum wait in ms after a kill, partition or similar change. Members need this time to report their new modes. */
const NOTICED_MS = 100;
const POLL_MS = 10;
const SERVING_MODES: ReadonlySet<ClusterMember['mode']> = new Set([
  'leader',
  'follower',
  'observer',
  'standalone',
]);

/**
 * A real ZooKeeper ensemble for tests. Its members run in threads of this process, listen on free ports of 127.0.0.1
 * and keep their data in a temporary folder until `stop`.
 */
export class TestingCluster {
  readonly #folder: string;
  readonly #ensemble: EmbeddedEnsemble;
  readonly #modes = new Map<number, ClusterMember['mode']>();
  readonly #claims: readonly (() => void)[];
  /** Groups of the current partition; all unlisted members form one more group. */
  #groups: readonly (readonly number[])[] = [];
  #changedAtMs = Number.NEGATIVE_INFINITY;

  private constructor(folder: string, ensemble: EmbeddedEnsemble) {
    this.#folder = folder;
    this.#ensemble = ensemble;
    this.#claims = ensemble.members.map(({ clientPort }) =>
      claimPort(clientPort, () => ensemble.holds(clientPort)),
    );
    ensemble.subscribe((event) => {
      if (event.type === 'modeChanged') this.#modes.set(event.member, event.mode);
      else if (event.type === 'threadChanged' && event.state === 'killed') this.#modes.delete(event.member);
    });
  }

  /** Starts the members. Resolves when all of them serve clients. */
  static async start(given: TestingClusterOptions = {}, ...stray: []): Promise<TestingCluster> {
    const form = 'TestingCluster.start(options)';
    const options = readOptions(form, ['members', 'observers', 'settings', 'log'], given, stray);
    const { members = 3, observers = 0, settings = {}, log = () => undefined } = options;
    const folder = await mkdtemp(join(tmpdir(), 'vivarium-testing-'));
    let cluster: TestingCluster | null = null;
    try {
      const ensemble = await EmbeddedEnsemble.prepare({
        dataDir: folder,
        size: { voters: members, observers },
        anyPorts: true,
        logger: lineLogger((line) => log(line.trimEnd())),
        settings,
      });
      cluster = new TestingCluster(folder, ensemble);
      await ensemble.start();
      await cluster.settled();
      return cluster;
    } catch (error) {
      if (cluster === null) await rm(folder, { recursive: true, force: true });
      else await cluster.stop();
      throw error;
    }
  }

  /** `host:port` of every member, separated by commas. */
  get connectString(): string {
    return this.members.map(({ address }) => address).join(',');
  }

  get members(): readonly ClusterMember[] {
    return this.#ensemble.members.map(({ sid, clientPort }) => ({
      id: sid,
      address: `127.0.0.1:${clientPort}`,
      mode: this.#ensemble.stateOf(sid) === 'running' ? (this.#modes.get(sid) ?? 'looking') : null,
    }));
  }

  /** Id of the leader, or of a standalone server; null during an election. */
  get leader(): number | null {
    return this.members.find(({ mode }) => mode === 'leader' || mode === 'standalone')?.id ?? null;
  }

  /** Ends a member without warning, as `kill -9` does. Its data stay. */
  async kill(id: number): Promise<void> {
    await this.#ensemble.kill(id);
    this.#changed();
  }

  /** Starts a member again from its data, and kills it first if it runs. Resolves when its ports are open. */
  async restart(id: number): Promise<void> {
    await this.#ensemble.restart(id);
    this.#changed();
  }

  /** Suspends a member as SIGSTOP does: its connections stay open, and it answers nothing until `resume`. */
  async pause(id: number): Promise<void> {
    await this.#ensemble.pause(id, null);
    this.#changed();
  }

  resume(id: number): void {
    this.#ensemble.resume(id);
    this.#changed();
  }

  /**
   * Cuts the connections between groups of members; replaces an earlier partition. Members that are in no group form
   * one together, so `partition([1])` isolates member 1. Clients still reach all members.
   */
  partition(...groups: readonly (readonly number[])[]): void {
    const ids = this.#ensemble.members.map(({ sid }) => sid);
    const unknown = groups.flat().find((id) => !ids.includes(id));
    if (unknown !== undefined) throw new RangeError(`partition: there is no member ${unknown}`);
    this.#groups = groups;
    const cuts = ids.flatMap((a) =>
      ids.filter((b) => a < b && this.#groupOf(a) !== this.#groupOf(b)).map((b) => ({ a, b })),
    );
    this.#ensemble.setCuts(cuts, cuts.length === 0 ? 'heal' : 'cut', 0);
    this.#changed();
  }

  /** Ends the partition. */
  heal(): void {
    this.partition();
  }

  /**
   * Resolves when the members have reacted to the last change: those that reach a majority serve clients under one
   * leader, and the others have stopped serving. Rejects after `timeoutMs`.
   */
  async settled(timeoutMs = SETTLED_MS): Promise<void> {
    if (typeof timeoutMs !== 'number')
      throw new TypeError('settled(timeoutMs): the timeout must be a number');
    const deadlineMs = performance.now() + timeoutMs;
    while (!this.#isSettled()) {
      if (performance.now() > deadlineMs) {
        const modes = this.members.map(({ id, mode }) => `member ${id} is ${mode ?? 'not running'}`);
        throw new Error(`The cluster has not settled after ${timeoutMs} ms: ${modes.join(', ')}`);
      }
      await delay(POLL_MS);
    }
  }

  /** Stops all members and deletes their data. */
  async stop(): Promise<void> {
    await this.#ensemble.stop();
    for (const release of this.#claims) release();
    await rm(this.#folder, { recursive: true, force: true });
  }

  #isSettled(): boolean {
    if (performance.now() - this.#changedAtMs < NOTICED_MS) return false;
    const { members } = this.#ensemble;
    const voters = members.filter(({ role }) => role === 'voter').map(({ sid }) => sid);
    return [...new Set(members.map(({ sid }) => this.#groupOf(sid)))].every((group) => {
      const running = this.members.filter(({ id, mode }) => mode !== null && this.#groupOf(id) === group);
      const serving = running.filter(({ mode }) => SERVING_MODES.has(mode));
      if (running.filter(({ id }) => voters.includes(id)).length <= voters.length / 2)
        return serving.length === 0;
      const leaders = serving.filter(({ mode }) => mode === 'leader' || mode === 'standalone');
      return serving.length === running.length && leaders.length === 1;
    });
  }

  #groupOf(id: number): number {
    return this.#groups.findIndex((group) => group.includes(id));
  }

  #changed(): void {
    this.#changedAtMs = performance.now();
  }
}
