import { setTimeout as delay } from 'node:timers/promises';
import type { FailoverView } from '@vivarium/contract';
import { type Finished, freshDirectory, vivariumCommand } from '../../../harness/index.ts';
import type { Pod } from '../../../harness/stateful-set.ts';
import type { Evidence } from './cell.ts';
import type { Cluster } from './cluster.ts';
import { commandOver, Dashboard } from './dashboard.ts';
import type { Step } from './events.ts';
import { readStatus } from './grade-status.ts';
import { HOLD_MS, LASTING_MS, SLOW_LAG_MS } from './pace.ts';
import type { Reading } from './reading.ts';
import { between, type Truth } from './truth.ts';
import { Viewpoint } from './viewpoint.ts';
import type { Link, Way } from './ways.ts';

const CHECK_MS = 200;
const SYNC_LIMIT_MS = 10_000;
/** After this time, a statement that is still flawed has outlasted every lag. */
const patienceMs = ({ lagMs }: Reading): number => Math.max(lagMs, SLOW_LAG_MS) + 5_000;

/** A user who watches a cluster in one way. It collects what the user reads, and what is true meanwhile. */
export class Watcher {
  readonly way: Way;
  readonly link: Link;
  readonly #cluster: Cluster;
  readonly #viewpoint: Viewpoint;
  readonly #folder = freshDirectory('dashboard');
  readonly #truths: Truth[] = [];
  readonly #readings: Reading[] = [];
  readonly #latest = new Map<string, Reading>();
  readonly #collected = new Set<number>();
  #epoch: number;
  #cutOff: readonly Pod[] = [];
  #isCutFresh = false;
  #dashboard: Dashboard | null = null;

  constructor(way: Way, link: Link, cluster: Cluster) {
    this.way = way;
    this.link = link;
    this.#cluster = cluster;
    this.#viewpoint = new Viewpoint(cluster, link);
    this.#epoch = cluster.terms.at(-1)!.epoch;
    cluster.on('change', () => this.#noteTruth());
  }

  get dashboard(): Dashboard {
    if (this.#dashboard === null) throw new Error('the dashboard is not started');
    return this.#dashboard;
  }

  /** Starts the dashboard, or restarts it with the same data folder. */
  async start(): Promise<void> {
    const running = this.#dashboard;
    this.#dashboard = null;
    await this.route(this.#cutOff);
    await running?.stop();
    this.#dashboard = await Dashboard.start(this.#viewpoint, this.#folder, (reading) => {
      this.#readings.push(reading);
      this.#latest.set(reading.source, reading);
    });
    this.#noteTruth();
  }

  /** Breaks the way to these members, and opens it to all others. */
  async route(cutOff: readonly Pod[]): Promise<void> {
    await this.link.route(cutOff);
    this.#cutOff = cutOff;
    this.#isCutFresh = cutOff.length > 0;
    this.#noteTruth();
    if (!this.#isCutFresh) return;
    setTimeout(() => {
      this.#isCutFresh = false;
      this.#noteTruth();
    }, SYNC_LIMIT_MS).unref();
  }

  /** Watches a settled state until all that is read agrees with it, or until no lag can excuse the rest. */
  async watch({ lasts, lacksDns, check }: Step): Promise<void> {
    const sinceMs = Date.now();
    const status = lacksDns ? [] : [readStatus(await this.run('status', '--json'), this.#viewpoint)];
    await check?.(this);
    const agrees = (reading: Reading): boolean => [...reading.flawsIf(this.#truths.at(-1)!)].length === 0;
    await delay(Math.max(0, sinceMs + (lasts ? LASTING_MS : HOLD_MS) - Date.now()));
    const isAwaited = (each: Reading): boolean => !agrees(each) && Date.now() < sinceMs + patienceMs(each);
    while ([...this.#latest.values()].some(isAwaited)) await delay(CHECK_MS);
    // The next step must not excuse what is read by now.
    const truths = between(this.#truths, sinceMs, Date.now());
    this.#readings.push(...[...status, ...this.#latest.values()].map((reading) => ({ ...reading, truths })));
  }

  run(...args: readonly string[]): Promise<Finished> {
    return this.link.host.run(vivariumCommand.file, commandOver(this.link, ...args));
  }

  /** Returns all that was read and recorded since the last call. */
  async collect(): Promise<Evidence> {
    const { api, view } = this.dashboard;
    const added = view.failovers.filter(({ id }) => !this.#collected.has(id));
    const records = await Promise.all(
      added.map(({ id }) => api.get<FailoverView>('/api/ensemble/failover', { id: String(id) })),
    );
    for (const { id } of added) this.#collected.add(id);
    const terms = this.#cluster.terms.filter(({ epoch }) => epoch >= this.#epoch);
    this.#epoch = terms.at(-1)!.epoch;
    const sidOf = (id: number | null): number | undefined => {
      const member = view.members.find((each) => each.id === id);
      return member && this.#viewpoint.sidOf(member.address, member.server);
    };
    return { readings: this.#readings.splice(0), records, terms, truths: this.#truths, sidOf };
  }

  async end(): Promise<void> {
    await this.#dashboard?.stop();
    await this.link.host.remove();
  }

  #noteTruth(): void {
    const { truth, set } = this.#cluster;
    const open = this.#dashboard === null ? [] : set.pods.filter((pod) => !this.#cutOff.includes(pod));
    const inSight = open.filter((pod) => this.link.visible.includes(pod)).map(({ sid }) => sid);
    const members = truth.members.map((member) => ({ ...member, isInSight: inSight.includes(member.sid) }));
    this.#truths.push({
      ...truth,
      members,
      isBalanced: this.link.isBalanced === true && open.length > 0,
      isCutFresh: this.#isCutFresh,
      isStarting: this.#dashboard === null,
    });
  }
}
