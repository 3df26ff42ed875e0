import { setTimeout as delay } from 'node:timers/promises';
import type { Change, HealthState, HealthView, MuteBody } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { AREAS } from './areas.ts';
import { CheckRunner, collectorsOf, type FactLookup, type RuleResult, type RuleSetting } from './checks.ts';
import type { CollectionPace, CollectorDeps } from './collector.ts';
import { FactStore } from './fact-store.ts';
import { figuresOf } from './figures.ts';
import { healthOf } from './health-view.ts';
import type { MuteStore } from './mutes.ts';
import { ResolvedLog } from './resolved-log.ts';

const STEP_MS = 1_000;
/** After this many steps without news or a change of the verdict, only one in `CALM_STRIDE` is taken while no page is open. */
const CALM_AFTER_STEPS = 45;
const CALM_STRIDE = 5;
/** Changes that are published although nothing has happened. A member that fails also changes the `standing`. */
const ROUTINE: ReadonlySet<Change['kind']> = new Set(['stratum', 'member', 'means', 'health', 'attention']);
/** A request for the report counts as an open page for this long, ms. */
const WATCHED_MS = 30_000;
/** "Check now" sends four-letter commands at most this often, and waits at most this long for its reads, ms. */
const CHECK_NOW_MS = 10_000;

export interface EngineOptions {
  readonly settings: readonly RuleSetting[];
  readonly deps: CollectorDeps;
  readonly hub: Pick<StreamHub, 'publish' | 'isOutlineSeen' | 'followEach' | 'size'>;
  readonly mutes: MuteStore;
  readonly wallMs: () => number;
  /** Length of a run of `vivarium doctor`, ms. Facts are then read often, and a problem must last half of it at most. */
  readonly checkUpMs?: number | undefined;
}

export type StepListener = (results: readonly RuleResult[], view: HealthView) => void;

/** Decides what is wrong with one ensemble: reads the facts, applies the rules, and publishes the findings. */
export class HealthEngine {
  readonly #options: EngineOptions;
  readonly #facts: FactStore;
  readonly #checks: CheckRunner;
  readonly #listeners = new Set<StepListener>();
  readonly #timer: ReturnType<typeof setInterval>;
  readonly #unfollow: () => void;
  #resolved: ResolvedLog;
  #published = '';
  #calmSteps = 0;
  #results: readonly RuleResult[] = [];
  #view: HealthView;
  #watchedAtMs = Number.NEGATIVE_INFINITY;
  #commandsAtMs = Number.NEGATIVE_INFINITY;
  #checking: Promise<unknown> | null = null;
  #isClosed = false;

  constructor(options: EngineOptions) {
    const { settings, deps, wallMs, checkUpMs = Number.POSITIVE_INFINITY } = options;
    this.#options = options;
    this.#facts = new FactStore(collectorsOf(settings), deps, wallMs);
    this.#checks = new CheckRunner(settings, checkUpMs / 2);
    this.#resolved = new ResolvedLog(wallMs());
    this.#view = this.evaluate();
    this.#timer = setInterval(() => this.#tick(), STEP_MS);
    this.#unfollow = options.hub.followEach(({ kind }) => {
      if (!ROUTINE.has(kind)) this.#calmSteps = 0;
    });
  }

  get view(): HealthView {
    return this.#view;
  }

  get state(): HealthState {
    const { verdict, findings, pendingProblems = [], limits } = this.#view;
    return { verdict, findings, pendingProblems, limits };
  }

  /** The readings from which the findings come. */
  get latest(): FactLookup {
    return this.#facts.latest;
  }

  /** The checks behind the findings, including those that are muted or have not lasted yet. */
  get results(): readonly RuleResult[] {
    return this.#results;
  }

  /** Calls `listener` after each evaluation. Returns a function that unsubscribes. */
  onStep(listener: StepListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Starts the reads that are due for somebody who looks, and returns what is known so far. */
  watch(): HealthView {
    this.#watchedAtMs = this.#options.wallMs();
    this.#step();
    return this.#view;
  }

  /** Evaluates for the verdict of a check-up, which can wait no longer for rates and slow answers. */
  conclude(): HealthView {
    this.#checks.endGracePeriod();
    return this.evaluate();
  }

  /** Takes a step at once, for a page that has just opened the Overview. */
  refresh(): void {
    this.#step();
  }

  /** Reads all facts at once. A slow read continues in the background. */
  async checkNow(): Promise<HealthView> {
    // A check that is under way may have begun before the change that the user wants to see.
    await this.#checking;
    this.#checking ??= this.#readAll().finally(() => {
      this.#checking = null;
    });
    await this.#checking;
    return this.evaluate();
  }

  /** @throws NOT_FOUND if there is no such finding or unit */
  async mute(body: MuteBody, author: Author): Promise<HealthView> {
    const finding = this.#view.findings.find(({ id }) => id === body.id);
    if (finding === undefined) throw apiError('NOT_FOUND');
    const { units = [] } =
      this.#results.flatMap(({ checks }) => checks).find(({ id }) => id === body.id) ?? {};
    if (body.units?.some((unit) => !units.includes(unit))) throw apiError('NOT_FOUND');
    await this.#options.mutes.mute(finding, { units: [...units], ...body }, author);
    return this.evaluate();
  }

  async unmute(id: string, author: Author): Promise<HealthView> {
    await this.#options.mutes.unmute(id, author);
    return this.evaluate();
  }

  /** Applies other limits and alert delays to the same rules. */
  reconfigure(settings: readonly RuleSetting[]): void {
    this.#checks.reconfigure(settings);
    this.evaluate();
  }

  /** Drops what was read under the earlier masks, and looks again. */
  forgetValues(): void {
    this.#facts.forgetValues();
    this.#checks.forgetValues();
    this.#resolved = new ResolvedLog(this.#options.wallMs());
    this.#step();
  }

  /** Applies the rules to the facts at hand. */
  evaluate(): HealthView {
    if (this.#isClosed) return this.#view;
    const { deps, mutes, wallMs } = this.#options;
    const checkedAtMs = wallMs();
    const results = this.#checks.step(this.#facts.latest, checkedAtMs, mutes.ofUnit);
    const isUnreachable = deps.source.status.viewModel.current.verdict.kind === 'unreachable';
    const health = healthOf({ results, muteOf: mutes.of, isMuted: mutes.covers, isUnreachable });
    this.#results = results;
    this.#view = {
      ...health,
      checkedAtMs,
      coverage: this.#facts.coverage(),
      areas: AREAS,
      figures: figuresOf(this.#facts.peek),
      resolved: this.#resolved.step(results, health.findings, checkedAtMs),
    };
    this.#publish(this.state);
    for (const listener of this.#listeners) listener(results, this.#view);
    return this.#view;
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#unfollow();
    this.#facts.close();
  }

  get #pace(): CollectionPace {
    const { hub, wallMs, checkUpMs } = this.#options;
    if (checkUpMs !== undefined) return 'hurried';
    return hub.isOutlineSeen() || wallMs() - this.#watchedAtMs < WATCHED_MS ? 'watched' : 'rest';
  }

  #readAll(): Promise<unknown> {
    const atMs = this.#options.wallMs();
    const sendsCommands = Math.abs(atMs - this.#commandsAtMs) >= CHECK_NOW_MS;
    if (sendsCommands) this.#commandsAtMs = atMs;
    const reads = sendsCommands
      ? this.#facts.readDue('hurried', ['none', 'commands', 'reads'])
      : this.#facts.readDue('watched', ['reads']);
    return Promise.race([reads, delay(CHECK_NOW_MS, undefined, { ref: false })]);
  }

  #tick(): void {
    const { hub, deps } = this.#options;
    const isUnseen = this.#pace === 'rest' && hub.size === 0;
    const isSettled = !['checking', 'unknown'].includes(this.#view.verdict.state);
    // Without a recursive watch, a change of the tree is no news until a step reads it.
    const isFollowed = deps.source.status.viewModel.view().treeMeans === 'recursive watch';
    this.#calmSteps = isSettled && isFollowed ? this.#calmSteps + 1 : 0;
    if (!isUnseen || this.#calmSteps < CALM_AFTER_STEPS || this.#calmSteps % CALM_STRIDE === 0) this.#step();
  }

  #step(): void {
    if (this.#isClosed) return;
    void this.#facts.readDue(this.#pace);
    const before = this.#view.verdict.state;
    if (this.evaluate().verdict.state !== before) this.#calmSteps = 0;
  }

  #publish(health: HealthState): void {
    const text = JSON.stringify(health);
    if (text === this.#published) return;
    this.#published = text;
    this.#options.hub.publish({ kind: 'health', health });
  }
}
