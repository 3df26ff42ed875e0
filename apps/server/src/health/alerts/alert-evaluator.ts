import type { AlertRule, AlertView, HealthView } from '@vivarium/contract';
import type { Gap } from '../engine/collector.ts';
import type { Observed, RuleResult, RuleSetting } from '../engine/evaluator.ts';
import { alertOf } from '../rule-settings.ts';
import { hasOwnText } from './alert-text.ts';

/** Interval between reminders of a problem that persists, ms. */
export const REPEAT_MS = 4 * 3_600_000;
/**
 * Maximum time between two observations of an alert's condition, ms. An alert fires or resolves only after its new
 * state has lasted for a while. After a longer gap, that waiting time starts again.
 */
const GAP_MS = 60_000;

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
  /** Whether this is a reminder of a problem that was already reported. */
  readonly isRepeat: boolean;
}

/** A pending state change: an alert that is about to fire, or a firing alert that is about to resolve. */
interface Turn extends Pick<AlertView, 'rule' | 'about'> {
  readonly sinceMs: number;
  seenMs: number;
}

/** Decides when alerts fire and resolve. It reads no clock and takes the time from `HealthView.checkedAtMs`. */
export class AlertEvaluator {
  readonly #firing = new Map<string, Firing>();
  readonly #turns = new Map<string, Turn>();

  /** @param firing the alerts that were firing before the dashboard restarted */
  constructor(settings: readonly RuleSetting[], firing: readonly Firing[] = []) {
    const names = settings.flatMap(({ rule, alertAfterMs }) =>
      alertAfterMs === null ? [] : alertOf(rule).name,
    );
    for (const each of firing)
      if (names.includes(each.rule)) this.#firing.set(keyOf(each.rule, each.about), each);
  }

  get firing(): readonly Firing[] {
    return [...this.#firing.values()];
  }

  /** Returns the alerts to send: newly firing, resolved, or due for a reminder. A muted finding sends only its end. */
  step(
    results: readonly RuleResult[],
    { findings, checkedAtMs: nowMs }: Pick<HealthView, 'findings' | 'checkedAtMs'>,
  ): AlertNews[] {
    const muted = new Set(findings.flatMap(({ id, mute }) => (mute === null ? [] : id)));
    const all: AlertNews[] = [];
    for (const { rule, observed, gaps, alertAfterMs } of results) {
      if (alertAfterMs === null) continue;
      const { name, calmMs } = alertOf(rule);
      const present = new Set(observed.map(({ about }) => about));
      for (const each of observed)
        if (!muted.has(each.id)) all.push(...this.#holds(name, each, alertAfterMs, nowMs));
      const isGone = ({ rule, about }: Pick<Turn, 'rule' | 'about'>): boolean =>
        rule === name && !present.has(about) && !gaps.some((gap) => hides(gap, about));
      for (const [key, turn] of this.#turns)
        if (isGone(turn) && !this.#firing.has(key)) this.#turns.delete(key);
      for (const fired of this.firing.filter(isGone)) all.push(...this.#ends(fired, calmMs, nowMs));
    }
    for (const [key, { seenMs }] of this.#turns) if (nowMs - seenMs > GAP_MS) this.#turns.delete(key);
    return all;
  }

  #holds(rule: AlertRule, { about, found, hasLasted }: Observed, forMs: number, nowMs: number): AlertNews[] {
    const key = keyOf(rule, about);
    const { en, zh } = found.words;
    const facts = {
      value: found.value ?? null,
      ...(hasOwnText(rule) ? {} : { text: { en: en.text, zh: zh.text } }),
    };
    const fired = this.#firing.get(key);
    if (fired !== undefined) {
      this.#turns.delete(key);
      return this.#last(key, { ...fired, ...facts }, nowMs);
    }
    const { sinceMs } = this.#turnOf({ rule, about }, nowMs);
    if (nowMs - sinceMs < forMs || !hasLasted) return [];
    if (this.firing.filter((each) => each.rule === rule).length >= FIRING_MAX) return [];
    this.#turns.delete(key);
    const alert = { rule, about, ...facts, sinceMs, endedMs: null };
    this.#firing.set(key, { ...alert, toldMs: nowMs });
    return [news(alert)];
  }

  #ends({ toldMs: _, ...alert }: Firing, calmMs: number, nowMs: number): AlertNews[] {
    const key = keyOf(alert.rule, alert.about);
    const { sinceMs } = this.#turnOf(alert, nowMs);
    if (nowMs - sinceMs < calmMs) return [];
    this.#turns.delete(key);
    this.#firing.delete(key);
    return [news({ ...alert, endedMs: sinceMs })];
  }

  #last(key: string, fired: Firing, nowMs: number): AlertNews[] {
    const isDue = nowMs - fired.toldMs >= REPEAT_MS;
    this.#firing.set(key, isDue ? { ...fired, toldMs: nowMs } : fired);
    const { toldMs: _, ...alert } = fired;
    return isDue ? [{ alert, isRepeat: true }] : [];
  }

  #turnOf({ rule, about }: Pick<Turn, 'rule' | 'about'>, nowMs: number): Turn {
    const key = keyOf(rule, about);
    const known = this.#turns.get(key);
    if (known !== undefined && nowMs - known.seenMs <= GAP_MS) {
      known.seenMs = nowMs;
      return known;
    }
    const turn = { rule, about, sinceMs: nowMs, seenMs: nowMs };
    this.#turns.set(key, turn);
    return turn;
  }
}

/** Whether a gap leaves it unknown if the problem of this subject persists. Its alert then keeps its state. */
function hides({ members }: Gap, about: string | null): boolean {
  return members === undefined || about === null || members.some((name) => about.split(' ').includes(name));
}

function news(alert: AlertView): AlertNews {
  return { alert, isRepeat: false };
}

function keyOf(rule: AlertRule, about: string | null): string {
  return `${rule} ${about ?? ''}`;
}
