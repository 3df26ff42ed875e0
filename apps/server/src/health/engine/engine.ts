import { setTimeout as delay } from 'node:timers/promises';
import type { HealthState, HealthView, MuteBody, PassedCheck } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import { memoizedLast } from '../../base/memoized.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { CheckRunner, collectorsOf, type RuleResult, type RuleSetting } from './checks.ts';
import type { CollectionPace, CollectorDeps } from './collector.ts';
import { FactStore } from './fact-store.ts';
import { figuresOf } from './figures.ts';
import { type HealthSummary, healthOf } from './health-view.ts';
import type { MuteStore } from './mutes.ts';
import { ResolvedLog } from './resolved-log.ts';
import type { FactLookup } from './rule-run.ts';

const STEP_MS = 1_000;
/** A request for the report counts as an open page for this long, ms. */
const WATCHED_MS = 30_000;
/** "Check now" sends four-letter commands at most this often, and waits at most this long for its reads, ms. */
const CHECK_NOW_MS = 10_000;

export interface EngineOptions {
  readonly settings: readonly RuleSetting[];
  readonly deps: CollectorDeps;
  readonly hub: Pick<StreamHub, 'publish' | 'isOutlineSeen'>;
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
  readonly #areas: NonNullable<HealthView['areas']>;
  readonly #listeners = new Set<StepListener>();
  readonly #timer: ReturnType<typeof setInterval>;
  readonly #summaryOf = memoizedLast(
    (results: readonly RuleResult[], isUnreachable: boolean, ..._otherInputs: unknown[]): HealthSummary => {
      const { mutes } = this.#options;
      return healthOf({ results, muteOf: mutes.of, isMuted: mutes.covers, isUnreachable });
    },
  );
  #resolved: ResolvedLog;
  #published = '';
  #whitelistLine = '';
  #results: readonly RuleResult[] = [];
  #summary: HealthSummary | null = null;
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
    this.#areas = Object.fromEntries(
      settings.flatMap(({ rule: { id, area } }) => (area === null ? [] : [[id, area]])),
    );
    this.#resolved = new ResolvedLog(wallMs());
    this.#view = this.evaluate();
    // An aligned timer can tick after 999 ms, which would put off a read or a finding until the next step.
    this.#timer = setInterval(() => this.#step(), STEP_MS);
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
    return this.#withAges(this.#view);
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
    return this.#withAges(this.evaluate());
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
    // The gaps of blocked commands look this line up when they are used, so no reading shows that it has changed.
    const { line } = deps.source.sessions.fourLetter.whitelist();
    if (line !== this.#whitelistLine) this.#checks.expireAll();
    this.#whitelistLine = line;
    const results = this.#checks.step(this.#facts.latest, checkedAtMs, mutes.ofUnit);
    const isUnreachable = deps.source.status.viewModel.current.verdict.kind === 'unreachable';
    const health = this.#summaryOf(results, isUnreachable, mutes.active, line);
    const hasChanged = health !== this.#summary;
    this.#results = results;
    this.#summary = health;
    this.#view = {
      ...health,
      checkedAtMs,
      coverage: this.#facts.coverage(),
      areas: this.#areas,
      figures: figuresOf(this.#facts.peek),
      resolved: this.#resolved.step(results, health.findings, checkedAtMs),
    };
    if (hasChanged) this.#publish(this.state);
    for (const listener of this.#listeners) listener(results, this.#view);
    return this.#view;
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#facts.close();
  }

  get #pace(): CollectionPace {
    const { hub, wallMs, checkUpMs } = this.#options;
    if (checkUpMs !== undefined) return 'hurried';
    return hub.isOutlineSeen() || wallMs() - this.#watchedAtMs < WATCHED_MS ? 'watched' : 'rest';
  }

  /** Adds to each passed check the time of its oldest slow reading. Only a request needs them. */
  #withAges(view: HealthView): HealthView {
    const rules = new Map(this.#results.map(({ rule }) => [rule.id, rule]));
    const dated = (check: PassedCheck): PassedCheck => {
      const { needs = {}, uses = {} } = rules.get(check.rule) ?? {};
      // Optional facts from commands only refine a check, but those from the tree supply its measured value.
      const fromTree = Object.values(uses).filter(({ cost }) => cost === 'reads');
      const readAtMs = this.#facts.oldestReadOf([...Object.values(needs), ...fromTree]);
      return readAtMs === null ? check : { ...check, readAtMs };
    };
    return { ...view, passed: view.passed.map(dated), partlyPassed: (view.partlyPassed ?? []).map(dated) };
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

  #step(): void {
    if (this.#isClosed) return;
    void this.#facts.readDue(this.#pace);
    this.evaluate();
  }

  #publish(health: HealthState): void {
    const text = JSON.stringify(health);
    if (text === this.#published) return;
    this.#published = text;
    this.#options.hub.publish({ kind: 'health', health });
  }
}
