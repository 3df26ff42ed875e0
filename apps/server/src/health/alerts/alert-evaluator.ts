import type { AlertRule, AlertView, Finding, FindingLevel, HealthView } from '@vivarium/contract';
import type { Gap } from '../engine/collector.ts';
import { type Observed, type RuleResult, sendsAlerts } from '../engine/evaluator.ts';
import { isWorse } from '../engine/levels.ts';
import { isOutOfSight } from '../engine/out-of-sight.ts';
import { alertOf } from '../rule-settings.ts';
import { hasOwnText } from './alert-text.ts';

/** Interval between reminders of a problem that persists, ms. */
export const REPEAT_MS = 4 * 3_600_000;
/** An alert ends unconfirmed after its rule could not see the subject for this long, ms. */
export const UNSEEN_MAX_MS = 3_600_000;
/**
 * Maximum time between two observations of an alert's condition, ms. An alert fires or resolves only after its new
 * state has lasted for a while. After a longer gap, that waiting time starts again.
 */
const GAP_MS = 60_000;
/** A symptom can outlast its cause for a moment, so it waits at least this long before it fires by itself, ms. */
const AFTER_CAUSE_MS = 30_000;
/** A lower level must last this long before the alert follows it, ms. */
const LOWER_MS = 300_000;

/** Alerts that fire for one rule at a time, so that one cause cannot flood a channel. */
const FIRING_MAX = 20;

/** An alert that has fired and is not resolved yet. */
export interface Firing extends AlertView {
  /** Time at which the last notification about this alert was sent. */
  readonly toldMs: number;
}

/** A notification to send about an alert. */
export interface AlertNews {
  readonly alert: AlertView;
  /** Whether this is a reminder or an update of a problem that was already reported. */
  readonly isRepeat: boolean;
}

/** A problem that may send an alert. */
interface Problem extends Observed {
  readonly key: string;
  readonly rule: AlertRule;
  readonly level: FindingLevel;
  readonly forMs: number;
  readonly gaps: readonly Gap[];
  /** Absent while the problem is not listed. */
  readonly finding: Finding | undefined;
}

/** The recent past of a problem, which is not stored. All times are starts of the state that they name. */
interface Course {
  readonly rule: AlertRule;
  readonly about: string | null;
  seenMs: number;
  /** The rule's gaps when it last found the problem. */
  gaps?: readonly Gap[];
  presentMs?: number | undefined;
  goneMs?: number | undefined;
  unseenMs?: number | undefined;
  lowerMs?: number | undefined;
  /** The last time at which another alert covered it as a symptom. */
  absorbedMs?: number;
  /** Whether a message has said that the problem leaves the ensemble without a leader. */
  hasToldOutage?: boolean;
  /** Whether a message has reported the failure itself, and not only that its subject is not observed. */
  hasToldFailure?: boolean;
}

/** Decides when alerts fire and resolve. It reads no clock and takes the time from `HealthView.checkedAtMs`. */
export class AlertEvaluator {
  readonly #firing = new Map<string, Firing>();
  readonly #courses = new Map<string, Course>();
  #problems: ReadonlyMap<string, Problem> = new Map();
  #findings: readonly Finding[] = [];

  /** @param firing the alerts that were firing before the dashboard restarted */
  constructor(firing: readonly Firing[] = []) {
    for (const each of firing) this.#firing.set(keyOf(each), each);
  }

  get firing(): readonly Firing[] {
    return [...this.#firing.values()];
  }

  /** Returns the present finding of an alert, followed by its symptoms; empty if there is none. */
  findingsOf(alert: AlertView): Finding[] {
    const cause = this.#problems.get(keyOf(alert))?.finding;
    if (cause === undefined || alert.endedMs !== null) return [];
    return [cause, ...this.#findings.filter(({ symptomOf }) => symptomOf === cause.id)];
  }

  /**
   * Returns the alerts to send: newly firing, resolved, changed in level, or due for a reminder. A muted finding sends
   * only its end. So does a symptom, if its cause sends alerts; the cause then fires as soon as the symptom would.
   */
  step(
    results: readonly RuleResult[],
    { findings, checkedAtMs: nowMs }: Pick<HealthView, 'findings' | 'checkedAtMs'>,
  ): AlertNews[] {
    const problems = problemsOf(results, findings);
    this.#problems = new Map(problems.map((each) => [each.key, each]));
    this.#findings = findings;
    for (const [key, { seenMs }] of this.#courses) if (nowMs - seenMs > GAP_MS) this.#courses.delete(key);
    for (const each of problems) {
      const course = this.#courseOf(each, nowMs);
      course.presentMs = each.finding?.mute ? undefined : (course.presentMs ?? nowMs);
      Object.assign(course, { gaps: each.gaps, goneMs: undefined, unseenMs: undefined });
    }
    const open = problems.filter(({ finding }) => !finding?.mute);
    const ids = new Set(open.map(({ id }) => id));
    const symptoms = open.filter(({ finding }) => ids.has(finding?.symptomOf ?? ''));
    for (const each of symptoms) this.#courseOf(each, nowMs).absorbedMs = nowMs;
    const symptomsOf = ({ id }: Problem) => symptoms.filter(({ finding }) => finding?.symptomOf === id);
    const causes = open.filter((each) => !symptoms.includes(each));
    return [
      ...causes.flatMap((each) => this.#holds(each, symptomsOf(each), nowMs)),
      ...this.#endGone(results, nowMs),
    ];
  }

  #holds(problem: Problem, symptoms: readonly Problem[], nowMs: number): AlertNews[] {
    const { key, rule, about, found, level, forMs } = problem;
    const course = this.#courseOf(problem, nowMs);
    const isDue = (each: Problem): boolean =>
      each.hasLasted && nowMs - (this.#courseOf(each, nowMs).presentMs ?? nowMs) >= each.forMs;
    const { en, zh } = found.words;
    const isPlain = hasOwnText(rule) && found.isUnobserved !== true;
    const facts = {
      value: found.value ?? null,
      ...(isPlain ? {} : { text: { en: en.text, zh: zh.text } }),
    };
    const outage = symptoms.find((each) => each.rule === 'no-leader');
    const fired = this.#firing.get(key);
    if (fired === undefined) {
      const isFree = nowMs - (course.absorbedMs ?? -Infinity) >= Math.max(forMs, AFTER_CAUSE_MS);
      if (!isFree || ![problem, ...symptoms].some(isDue)) return [];
      if (this.firing.filter((each) => each.rule === rule).length >= FIRING_MAX) return [];
      course.hasToldOutage = outage !== undefined;
      const alert = { rule, about, level, ...facts, sinceMs: course.presentMs ?? nowMs, endedMs: null };
      this.#firing.set(key, { ...alert, toldMs: nowMs });
      return [{ alert, isRepeat: false }];
    }
    // Alerts of earlier releases were stored without a level.
    const { toldMs, level: told = level, text, ...rest } = fired;
    course.lowerMs = isWorse(told, level) ? (course.lowerMs ?? nowMs) : undefined;
    const hasMoved = isWorse(level, told) || nowMs - (course.lowerMs ?? nowMs) >= LOWER_MS;
    // Whoever knows of one broken member must still hear that the whole ensemble has stopped.
    const hasSpread = outage !== undefined && isDue(outage) && course.hasToldOutage !== true;
    // Whoever heard only of lost sight must hear once that the failure is real.
    const isConfirmed = isPlain && text !== undefined && course.hasToldFailure !== true;
    course.hasToldFailure ||= isPlain;
    const isSent = hasMoved || hasSpread || isConfirmed || nowMs - toldMs >= REPEAT_MS;
    course.hasToldOutage = outage !== undefined && (isSent || course.hasToldOutage === true);
    const alert = { ...rest, ...facts, level: hasMoved ? level : told };
    this.#firing.set(key, { ...alert, toldMs: isSent ? nowMs : toldMs });
    return isSent ? [{ alert, isRepeat: true }] : [];
  }

  /** Forgets the problems that went away before they fired, and returns the ends that are due. */
  #endGone(results: readonly RuleResult[], nowMs: number): AlertNews[] {
    const byName = new Map(results.map((each) => [alertOf(each.rule).name, each]));
    const isHidden = ({ rule, about, gaps: known }: Course): boolean => {
      const { observed = [], gaps = [] } = byName.get(rule) ?? {};
      // A problem that is still found has fallen to advice.
      return !observed.some((each) => each.about === about) && isOutOfSight(about, gaps, known);
    };
    for (const [key, course] of this.#courses)
      if (!this.#problems.has(key) && !this.#firing.has(key) && !isHidden(course)) this.#courses.delete(key);
    return this.firing.flatMap(({ toldMs: _, ...alert }): AlertNews[] => {
      if (this.#problems.has(keyOf(alert))) return [];
      const result = byName.get(alert.rule);
      const unconfirmed = { ...alert, endedMs: nowMs, isUnconfirmed: true };
      if (result === undefined || result.alertAfterMs === null) return this.#end(unconfirmed);
      const course = this.#courseOf(alert, nowMs);
      if (isHidden(course)) {
        course.unseenMs ??= nowMs;
        return nowMs - course.unseenMs < UNSEEN_MAX_MS ? [] : this.#end(unconfirmed);
      }
      course.goneMs ??= nowMs;
      const isCalm = nowMs - course.goneMs >= alertOf(result.rule).calmMs;
      return isCalm ? this.#end({ ...alert, endedMs: course.goneMs }) : [];
    });
  }

  #end(alert: AlertView): AlertNews[] {
    this.#firing.delete(keyOf(alert));
    this.#courses.delete(keyOf(alert));
    return [{ alert, isRepeat: false }];
  }

  #courseOf({ rule, about }: Pick<Course, 'rule' | 'about'>, nowMs: number): Course {
    const key = keyOf({ rule, about });
    const course = this.#courses.get(key) ?? { rule, about, seenMs: nowMs };
    course.seenMs = nowMs;
    this.#courses.set(key, course);
    return course;
  }
}

/** Returns the problems whose rule and level send alerts. A cause has the level that its symptoms gave it. */
function problemsOf(results: readonly RuleResult[], findings: readonly Finding[]): Problem[] {
  const listed = new Map(findings.map((each) => [each.id, each]));
  return results.flatMap((result) =>
    result.observed.flatMap((each): Problem[] => {
      const finding = listed.get(each.id);
      const level = finding?.level ?? each.found.level ?? result.rule.level;
      if (!sendsAlerts(result, level)) return [];
      const { name: rule } = alertOf(result.rule);
      const forMs = result.alertAfterMs ?? 0;
      return [
        { ...each, key: keyOf({ rule, about: each.about }), rule, level, forMs, gaps: result.gaps, finding },
      ];
    }),
  );
}

function keyOf({ rule, about }: Pick<AlertView, 'rule' | 'about'>): string {
  return `${rule} ${about ?? ''}`;
}
