import type { FindingLevel } from '@vivarium/contract';
import { conf } from '../facts/commands.ts';
import { status } from '../facts/status.ts';
import { plan } from '../fixes/planner.ts';
import { withSteps } from '../fixes/steps.ts';
import type { Collector, Gap, Reading } from './collector.ts';
import type { Found, Outcome, Rule, RuleContext } from './rule.ts';
import { sayCommon } from './say.ts';

/** A rule with its settings for one ensemble. */
export interface RuleSetting {
  readonly rule: Rule;
  readonly limit: number | null;
  /** How long a problem must last before an alert is sent, ms; null if the rule sends none. */
  readonly alertAfterMs: number | null;
  /** Whether its findings of the level advice send alerts too. */
  readonly alertsAdvice?: boolean;
}

export function sendsAlerts({ alertAfterMs, alertsAdvice }: RuleSetting, level: FindingLevel): boolean {
  return alertAfterMs !== null && (level !== 'advice' || alertsAdvice === true);
}

/** A problem that a rule has found in every evaluation since `sinceMs`. */
export interface Observed {
  readonly id: string;
  /** The subject and the key; null for the whole ensemble. Members appear by name, which outlasts their port. */
  readonly about: string | null;
  readonly found: Found;
  readonly sinceMs: number;
  /** Whether it has lasted long enough to be a finding. */
  readonly hasLasted: boolean;
}

export interface RuleResult extends RuleSetting, Pick<Outcome, 'summary' | 'isUnused'> {
  readonly observed: readonly Observed[];
  readonly gaps: readonly Gap[];
}

/** Returns the collectors that an evaluation reads: those of the rules, and those from which fixes are planned. */
export function collectorsOf(settings: readonly RuleSetting[]): Collector<unknown>[] {
  return [...settings.flatMap(({ rule }) => Object.values({ ...rule.needs, ...rule.uses })), status, conf];
}

type Latest = <T>(collector: Collector<T>) => Reading<T>;

/** Applies the rules to the latest facts, and remembers how long each problem has lasted. It reads no clock. */
export class Evaluator {
  readonly #settings: readonly RuleSetting[];
  readonly #waitMaxMs: number;
  #firstSeenMs: ReadonlyMap<string, number> = new Map();
  #startedMs: number | null = null;

  /** @param waitMaxMs longest time for which a problem must last */
  constructor(settings: readonly RuleSetting[], waitMaxMs = Number.POSITIVE_INFINITY) {
    this.#settings = settings;
    this.#waitMaxMs = waitMaxMs;
  }

  step(latest: Latest, nowMs: number): RuleResult[] {
    this.#startedMs ??= nowMs;
    const watchedMs = nowMs - this.#startedMs;
    const waitMs = (ms: number): number => Math.min(ms, this.#waitMaxMs);
    const gapsOf = (collector: Collector<unknown>): readonly Gap[] => latest(collector).gaps ?? [];
    const firstSeenMs = new Map<string, number>();
    const results = this.#settings.map((setting): RuleResult => {
      const { rule, limit, alertAfterMs } = setting;
      const context = { nowMs, limit: limit ?? 0, watchedMs, waitMs, gapsOf };
      const { found: all = [], gaps = [], ...rest } = outcomeOf(rule, latest, context);
      const observed = all.flatMap((found): Observed[] => {
        const about = aboutOf(found);
        const id = about === null ? rule.id : `${rule.id} ${about}`;
        if (firstSeenMs.has(id)) return [];
        const seenMs = this.#firstSeenMs.get(id) ?? nowMs;
        firstSeenMs.set(id, seenMs);
        // Whatever has sent an alert is a finding too.
        const alertMs = sendsAlerts(setting, found.level ?? rule.level) ? alertAfterMs : null;
        const holdMs = Math.min(waitMs(found.holdMs ?? rule.holdMs ?? 0), alertMs ?? Infinity);
        const sinceMs = Math.min(found.sinceMs ?? seenMs, seenMs);
        return [{ id, about, found, sinceMs, hasLasted: nowMs - seenMs >= holdMs }];
      });
      return { ...setting, ...rest, observed, gaps };
    });
    this.#firstSeenMs = firstSeenMs;
    return withPlans(results, latest);
  }
}

/** Adds the steps to findings that have a goal. Problems that are muted or have not lasted yet restrict them too. */
function withPlans(results: RuleResult[], latest: Latest): RuleResult[] {
  const goals = results.flatMap(({ observed }) => observed.flatMap(({ found }) => found.goal ?? []));
  if (goals.length === 0) return results;
  const situation = { members: latest(status).value?.members ?? [], confs: latest(conf).value ?? [], goals };
  const planned = (found: Found): Found => {
    if (found.goal === undefined) return found;
    try {
      return { ...found, ...withSteps(found.words, plan(found.goal, situation)) };
    } catch (error) {
      // The dashboard must keep running, and report the problem, even if it has no steps for it.
      const fix = sayCommon((t) => t.planFailed(String(error)));
      const { en, zh } = found.words;
      return { ...found, words: { en: { ...en, fix: fix.en }, zh: { ...zh, fix: fix.zh } } };
    }
  };
  return results.map((result) => ({
    ...result,
    observed: result.observed.map((each) => ({ ...each, found: planned(each.found) })),
  }));
}

function outcomeOf(rule: Rule, latest: Latest, context: RuleContext): Outcome {
  const needed = Object.values(rule.needs).map(latest);
  const gaps = needed.flatMap((reading) => reading.gaps ?? []);
  if (needed.some(({ value }) => value === undefined))
    return { gaps: gaps.length > 0 ? gaps : [{ reason: sayCommon((t) => t.pending(rule.id)) }] };
  const all = Object.entries({ ...rule.uses, ...rule.needs });
  try {
    const outcome = rule.check(
      Object.fromEntries(all.map(([name, each]) => [name, latest(each).value])),
      context,
    );
    return { ...outcome, gaps: [...gaps, ...(outcome.gaps ?? [])] };
  } catch (error) {
    return { gaps: [{ reason: sayCommon((t) => t.ruleFailed(String(error))) }] };
  }
}

function aboutOf({ subject, key, isSummary }: Found): string | null {
  const name = subject.kind === 'ensemble' || isSummary ? undefined : (subject.label ?? subject.name);
  return [name, key].filter((part) => part !== undefined).join(' ') || null;
}
