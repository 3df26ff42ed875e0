// The Health page, `vivarium doctor` and alerts must agree on what is wrong with an ensemble, so they all use this
// engine. Once a second, it starts the reads that are due and applies the rules to the latest data, without waiting for
// those reads. It publishes the result if that has changed.
//
// - A fact is data about the ensemble, such as the members' status. A collector reads one fact.
// - A rule is a pure function of facts. A problem that it reports becomes a finding once it has lasted long enough.
// - A gap is data that a rule needed but did not get. A rule with a gap has not passed.
// - The pace says how often facts are read: `rest` by default, `watched` while someone views the findings, and
//   `hurried` for "Check now" and during a check-up, which is a run of `vivarium doctor`.
//
// For example, the `outstanding` rule needs the members' status. If zk1 has more than 10 outstanding requests for 30
// seconds, the engine publishes a finding for zk1. If zk1 does not respond, the rule reports a gap instead of passing.

import { setTimeout as delay } from 'node:timers/promises';
import type { HealthState, HealthView, MuteBody, PassedCheck, UnmuteBody } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import { memoizedLast } from '../../base/memoized.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { type MaintenanceState, NO_MAINTENANCE } from '../facts/maintenance.ts';
import { hasJustReturned, status } from '../facts/status.ts';
import { treeWalk } from '../facts/tree-walk.ts';
import { CheckRunner, collectorsOf, type RuleResult, type RuleSetting, sendsAlerts } from './checks.ts';
import type { CollectionPace, CollectorDeps } from './collector.ts';
import { FactStore } from './fact-store.ts';
import { figuresOf } from './figures.ts';
import type { FindingsFile } from './findings-file.ts';
import { type HealthSummary, healthOf } from './health-view.ts';
import type { MuteStore } from './mutes.ts';
import { ResolvedLog } from './resolved-log.ts';
import type { FactLookup } from './rule-run.ts';
import { StepTimer } from './step-timer.ts';

/** A request for the report counts as an open page for this long, ms. */
const WATCHED_MS = 30_000;
/** ACLs are read for this long after all findings were requested, ms. It outlasts the interval of a scrape. */
const LISTED_MS = 600_000;
/** "Check now" sends four-letter commands at most this often, and waits at most this long for its reads, ms. */
const CHECK_NOW_MS = 10_000;

/** All engines of a process share it. */
const steps = new StepTimer();

export interface EngineOptions {
  readonly settings: readonly RuleSetting[];
  readonly deps: CollectorDeps;
  readonly hub: Pick<StreamHub, 'publish' | 'isOutlineSeen'>;
  readonly mutes: MuteStore;
  /** Absent in a check-up, which reports only what it sees itself. */
  readonly file?: FindingsFile | undefined;
  readonly wallMs: () => number;
  /**
   * Duration of a `vivarium doctor` run, ms. Facts are then read more often, and pending times are capped at half of
   * it.
   */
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
  readonly #stopSteps: () => void;
  readonly #summaryOf = memoizedLast(
    (
      results: readonly RuleResult[],
      isUnreachable: boolean,
      names: string,
      maintenance: MaintenanceState,
      ..._otherInputs: unknown[]
    ): HealthSummary => {
      const { mutes } = this.#options;
      return healthOf({
        results,
        muteOf: mutes.of,
        isMuted: mutes.covers,
        maintenance,
        isUnreachable,
        returned: names === '' ? [] : names.split(' '),
      });
    },
  );
  #resolved: ResolvedLog;
  #published = '';
  #whitelistLine = '';
  #results: readonly RuleResult[] = [];
  #summary: HealthSummary | null = null;
  #view: HealthView;
  #watchedAtMs = Number.NEGATIVE_INFINITY;
  #listedAtMs = Number.NEGATIVE_INFINITY;
  #alertsOnAcls: boolean;
  #commandsAtMs = Number.NEGATIVE_INFINITY;
  #checking: Promise<unknown> | null = null;
  #isClosed = false;

  constructor(options: EngineOptions) {
    const { settings, deps, file, wallMs, checkUpMs = Number.POSITIVE_INFINITY } = options;
    this.#options = options;
    this.#alertsOnAcls = alertsOnAcls(settings);
    const needsAcls = (): boolean =>
      this.#alertsOnAcls || Number.isFinite(checkUpMs) || wallMs() - this.#listedAtMs < LISTED_MS;
    this.#facts = new FactStore(
      collectorsOf(settings),
      { ...deps, needsAcls, stallRecords: file?.stalls },
      wallMs,
    );
    this.#checks = new CheckRunner(settings, checkUpMs / 2, file?.earlierStarts);
    this.#areas = Object.fromEntries(
      settings.flatMap(({ rule: { id, area } }) => (area === null ? [] : [[id, area]])),
    );
    this.#resolved = new ResolvedLog(wallMs());
    this.#view = this.evaluate();
    this.#stopSteps = steps.add(() => this.#step());
  }

  get view(): HealthView {
    return this.#view;
  }

  get state(): HealthState {
    const { verdict, findings, pendingProblems = [], limits, maintenance } = this.#view;
    return { verdict, findings, pendingProblems, limits, ...(maintenance && { maintenance }) };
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

  /** Whether this engine serves one run of `vivarium doctor`, which its report concludes. */
  get isCheckUp(): boolean {
    return this.#options.checkUpMs !== undefined;
  }

  /** Switches to the `watched` pace, starts the reads that are due, and returns the current results. */
  watch(): HealthView {
    this.#watchedAtMs = this.#options.wallMs();
    this.#listedAtMs = this.#watchedAtMs;
    this.#step();
    return this.#withAges(this.#view);
  }

  /** Returns the current results for a reader that lists advice too. Unread ACLs are read, and pending meanwhile. */
  list(): HealthView {
    const [lastMs, nowMs] = [this.#listedAtMs, this.#options.wallMs()];
    this.#listedAtMs = nowMs;
    if (nowMs - lastMs >= LISTED_MS) this.#step();
    return this.#view;
  }

  /** Like `list`, but waits for the ACLs as long as "Check now" does. */
  async report(): Promise<HealthView> {
    this.#listedAtMs = this.#options.wallMs();
    if (this.#facts.peek(treeWalk).value?.hasAcls === false)
      await Promise.race([this.#facts.readDue(this.#pace), delay(CHECK_NOW_MS, undefined, { ref: false })]);
    return this.evaluate();
  }

  /** Runs the final evaluation of a check-up, without waiting any longer for rates or slow responses. */
  conclude(): HealthView {
    this.#checks.endGracePeriod();
    return this.evaluate();
  }

  /** Takes a step at once, for a page that has just opened the Overview, or after a maintenance window changed. */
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

  async unmute(body: UnmuteBody, author: Author): Promise<HealthView> {
    await this.#options.mutes.unmute(body, author);
    return this.evaluate();
  }

  /** Applies new limits and alert delays to the same rules. */
  reconfigure(settings: readonly RuleSetting[]): void {
    this.#alertsOnAcls = alertsOnAcls(settings);
    this.#checks.reconfigure(settings);
    this.evaluate();
  }

  /** Discards the data that was read before the masks changed, and reads it again. */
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
    // Gaps for blocked commands quote the whitelist line. It is not a fact, so a change must rerun the rules
    // explicitly.
    const { line } = deps.source.sessions.fourLetter.whitelist();
    if (line !== this.#whitelistLine) this.#checks.expireAll();
    this.#whitelistLine = line;
    const results = this.#checks.step(this.#facts.latest, checkedAtMs, mutes.ofUnit);
    const isUnreachable = deps.source.status.viewModel.current.verdict.kind === 'unreachable';
    const members =
      this.#options.checkUpMs === undefined ? (this.#facts.peek(status).value?.members ?? []) : [];
    const returned = members.filter((each) => hasJustReturned(each, checkedAtMs)).map(({ name }) => name);
    const maintenance = deps.maintenanceState?.() ?? NO_MAINTENANCE;
    const health = this.#summaryOf(
      results,
      isUnreachable,
      returned.join(' '),
      maintenance,
      mutes.active,
      line,
    );
    const hasChanged = health !== this.#summary;
    this.#options.file?.update(this.#checks.starts);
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
    this.#stopSteps();
    this.#facts.close();
  }

  get #pace(): CollectionPace {
    const { hub, wallMs, checkUpMs } = this.#options;
    if (checkUpMs !== undefined) return 'hurried';
    return hub.isOutlineSeen() || wallMs() - this.#watchedAtMs < WATCHED_MS ? 'watched' : 'rest';
  }

  /** Adds the time of the oldest underlying reading to each passed check. Only API responses need these times. */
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
    this.#listedAtMs = atMs;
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

function alertsOnAcls(settings: readonly RuleSetting[]): boolean {
  return settings.some((each) => each.rule.id === 'open-acls' && sendsAlerts(each, each.rule.level));
}
