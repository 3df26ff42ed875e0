import type { AlertView, Finding, HealthView, ResolvedProblems } from '@vivarium/contract';
import type { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { ApplicationRegistry } from '../../../src/features/applications/application-registry.ts';
import { Notifier } from '../../../src/health/alerts/notifier.ts';
import type { CollectorDeps } from '../../../src/health/engine/collector.ts';
import { FactStore } from '../../../src/health/engine/fact-store.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import type { MuteStore } from '../../../src/health/engine/mutes.ts';
import { ResolvedLog } from '../../../src/health/engine/resolved-log.ts';
import { applicationStates } from '../../../src/health/facts/applications.ts';
import { treeWalk } from '../../../src/health/facts/tree-walk.ts';
import { replicationQueue } from '../../../src/health/rules/applications/replication-queue.ts';
import { SHARED_RULES } from '../../../src/health/rules/applications/shared-rules.ts';
import { shrunkIsr } from '../../../src/health/rules/applications/shrunk-isr.ts';
import { unreadTree } from '../../../src/health/rules/tree/unread-tree.ts';
import { TreeIndex } from '../../../src/tree/index/tree-index.ts';
import type { TreeReader } from '../../../src/tree/tree-reader.ts';
import { ComparedRunner } from '../../health/compared-runner.ts';
import { settingOf } from '../../health/rule-bench.ts';
import { readerOf } from './recorded-reader.ts';

interface BenchOptions {
  /** Whether reads cost nothing, as with the tap. */
  readonly readsFromMemory?: boolean;
  /** False for a server without recursive watches. */
  readonly isFollowed?: boolean;
  /** Length of a run of `doctor`, s. Without it, nobody has a page open. */
  readonly doctorS?: number;
  /** Set it to let an update end while reads are held. */
  readonly maxWaitMs?: number;
  readonly readsInBackground?: boolean;
  readonly memoryBytesMax?: number;
  /** Adds the rule `unread-tree`, whose walk reads the whole tree. */
  readonly walks?: boolean;
  readonly dir?: string;
  readonly startMs?: number;
  readonly mutes?: MuteStore;
}

/** The registry and the rules for applications on a recorded tree, with a clock that the test advances. */
export class ApplicationBench {
  readonly registry: ApplicationRegistry;
  readonly index: TreeIndex;
  nowMs: number;
  reads = 0;
  findings: readonly Finding[] = [];
  unchecked: HealthView['unchecked'] = [];
  /** The rules that have reported anything so far. */
  readonly everFound = new Set<string>();
  /** The English text of each change so far. */
  readonly changes: string[] = [];
  /** Null while disconnected. Assign a new object to connect again. */
  connection: object | null = {};
  /** Reads of the paths that match wait for `until`. */
  held: { readonly paths: Pick<RegExp, 'test'>; readonly until: Promise<void> } | null = null;
  /** The paths whose data and children may not be read. */
  readonly denied = new Set<string>();
  verdict: HealthView['verdict']['state'] = 'checking';
  /** The alert of each message so far. */
  readonly alerts: AlertView[] = [];
  notifier = new Notifier();
  resolved: ResolvedProblems['problems'] = [];
  #resolvedLog = new ResolvedLog(0);
  readonly #mutes: MuteStore | undefined;
  readonly #facts: FactStore;
  readonly #checks: ComparedRunner;
  readonly #pace;

  constructor(tree: RecordedTree, options: BenchOptions = {}) {
    const { readsFromMemory = false, isFollowed = true, doctorS, dir = null, startMs = 0 } = options;
    const wallMs = () => this.nowMs;
    this.nowMs = startMs;
    this.#mutes = options.mutes;
    const index = new TreeIndex({
      ...options,
      tree: this.#counted(readerOf(tree)),
      feed: () => (isFollowed ? this.connection : null),
      connection: () => this.connection,
      readsFromMemory: () => readsFromMemory,
      clock: { waitedMs: () => 0, rest: async () => undefined },
      wallMs,
    });
    const isConnected = () => this.connection !== null;
    tree.onChange = (path, change) => {
      if (isFollowed && isConnected()) index.changed(path, change !== 'changed');
    };
    const applications = new ApplicationRegistry({
      index,
      live: { dir, isConnected },
      declared: [],
      masks: { masksBelow: () => false },
      aliasOf: (session) => `s-${session}`,
      wallMs,
    });
    applications.onChange((changes) => {
      for (const { text } of changes) this.changes.push(text.en);
    });
    this.index = index;
    this.registry = applications;
    this.#pace = doctorS === undefined ? ('rest' as const) : ('hurried' as const);
    const demo = { view: () => ({ isAvailable: false, actors: [] }) };
    // The store reads nothing in its first 30 s at rest.
    this.nowMs = startMs - 30_000;
    this.#facts = new FactStore(
      options.walks ? [applicationStates, treeWalk] : [applicationStates],
      { applications, demo, index } as unknown as CollectorDeps,
      wallMs,
    );
    this.nowMs = startMs;
    const rules = [...SHARED_RULES, replicationQueue, shrunkIsr, ...(options.walks ? [unreadTree] : [])];
    const settings = rules.map((rule) => ({ ...settingOf(rule), alertAfterMs: 0 }));
    this.#checks = new ComparedRunner(settings, doctorS === undefined ? undefined : doctorS * 500);
  }

  /** Lets time pass in steps, and returns the rules that have findings at the end. */
  async run(seconds: number, stepS = 1): Promise<string[]> {
    for (let left = seconds; left > 0; left -= stepS) {
      this.nowMs += stepS * 1_000;
      await this.#facts.readDue(this.#pace);
      this.judge();
    }
    return this.findings.map(({ rule }) => rule);
  }

  /** Applies the rules to what has been read so far. */
  judge(): void {
    const results = this.#checks.step(this.#facts.latest, this.nowMs, this.#mutes?.ofUnit);
    const health = healthOf({ results, muteOf: this.#mutes?.of ?? (() => null), isUnreachable: false });
    const news = this.notifier.step(results, { ...health, checkedAtMs: this.nowMs });
    this.alerts.push(...news.map(({ alert }) => alert));
    this.resolved = this.#resolvedLog.step(results, health.findings, this.nowMs).problems;
    this.verdict = health.verdict.state;
    this.findings = health.findings;
    this.unchecked = health.unchecked;
    for (const { rule } of this.findings) this.everFound.add(rule);
  }

  /** Does what a change of the masks does. */
  forgetValues(): void {
    this.index.forgetValues();
    this.registry.forgetValues();
    this.#facts.forgetValues();
    this.#checks.forgetValues();
    this.#resolvedLog = new ResolvedLog(this.nowMs);
    this.judge();
  }

  /** Makes the reads of some paths wait. Returns a function that lets them continue. */
  hold(test: (path: string) => boolean): () => void {
    let release!: () => void;
    const until = new Promise<void>((resolve) => {
      release = resolve;
    });
    this.held = { paths: { test }, until };
    return release;
  }

  #counted(tree: TreeReader): TreeReader {
    const counted =
      <T>(read: (path: string) => Promise<T>) =>
      (path: string): Promise<T> => {
        this.reads += 1;
        return this.held?.paths.test(path) ? this.held.until.then(() => read(path)) : read(path);
      };
    return {
      stat: counted(tree.stat),
      data: counted(async (path) => (this.denied.has(path) ? 'NOAUTH' : tree.data(path))),
      children: counted(async (path) => (this.denied.has(path) ? 'NOAUTH' : tree.children(path))),
      acl: tree.acl,
    };
  }
}
