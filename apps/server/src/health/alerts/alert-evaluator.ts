import type { AlertRule, AlertView } from '@vivarium/contract';
import type { Facts } from './facts.ts';
import { type Finding, RULES } from './rules.ts';

/** Interval between reminders of a problem that persists, ms. */
export const REPEAT_MS = 4 * 3_600_000;
/**
 * Maximum time between two observations of an alert's condition, ms. An alert fires or resolves only after its new
 * state has lasted for a while. After a longer gap, that waiting time starts again.
 */
const GAP_MS = 60_000;

/** An alert rule with its thresholds. */
export interface ActiveRule {
  readonly rule: AlertRule;
  readonly forMs: number;
  readonly limit: number | null;
}

export const DEFAULT_RULES: readonly ActiveRule[] = Object.entries(RULES).map(([rule, { forMs, limit }]) => ({
  rule: rule as AlertRule,
  forMs,
  limit,
}));

/** Maps the name of each alert rule to whether the rule has a threshold (`limit`). */
export const KNOWN_RULES: ReadonlyMap<string, boolean> = new Map(
  DEFAULT_RULES.map(({ rule, limit }) => [rule, limit !== null]),
);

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
interface Turn {
  readonly sinceMs: number;
  seenMs: number;
}

/** Decides when alerts fire and resolve. It reads no clock and takes the time from `Facts.nowMs`. */
export class AlertEvaluator {
  readonly #rules: readonly ActiveRule[];
  readonly #firing = new Map<string, Firing>();
  readonly #turns = new Map<string, Turn>();

  /** @param firing the alerts that were firing before the dashboard restarted */
  constructor(rules: readonly ActiveRule[], firing: readonly Firing[] = []) {
    this.#rules = rules;
    for (const each of firing)
      if (rules.some(({ rule }) => rule === each.rule)) this.#firing.set(keyOf(each.rule, each.about), each);
  }

  get firing(): readonly Firing[] {
    return [...this.#firing.values()];
  }

  /** Evaluates the rules and returns the alerts to send: newly firing, resolved, or due for a reminder. */
  step(facts: Facts): AlertNews[] {
    const known = this.#rules.flatMap((active) => {
      const { rule, limit } = active;
      const findings = RULES[rule].check(facts, limit ?? 0);
      return findings.flatMap((finding) => this.#apply(active, finding, facts.nowMs));
    });
    return [...known, ...this.#endForeign(facts)];
  }

  /** Resolves firing alerts about members or certificates that are no longer part of the ensemble. */
  #endForeign({ members, certificates, nowMs }: Facts): AlertNews[] {
    return this.firing.flatMap(({ toldMs: _, ...alert }) => {
      const names = (alert.rule === 'certificate' ? certificates : members).map(({ name }) => name);
      if (alert.about === null || names.length === 0 || names.includes(alert.about)) return [];
      this.#firing.delete(keyOf(alert.rule, alert.about));
      return [news({ ...alert, endedMs: nowMs })];
    });
  }

  #apply({ rule, forMs }: ActiveRule, { about, holds, value }: Finding, nowMs: number): AlertNews[] {
    const key = keyOf(rule, about);
    const fired = this.#firing.get(key);
    if (holds === (fired !== undefined)) {
      this.#turns.delete(key);
      return fired === undefined ? [] : this.#last(key, { ...fired, value }, nowMs);
    }
    const turn = this.#turnOf(key, nowMs);
    if (nowMs - turn.sinceMs < (holds ? forMs : RULES[rule].calmMs)) return [];
    this.#turns.delete(key);
    if (fired !== undefined) {
      this.#firing.delete(key);
      const { toldMs: _, ...alert } = fired;
      return [news({ ...alert, endedMs: turn.sinceMs })];
    }
    const alert = { rule, about, value, sinceMs: turn.sinceMs, endedMs: null };
    this.#firing.set(key, { ...alert, toldMs: nowMs });
    return [news(alert)];
  }

  #last(key: string, fired: Firing, nowMs: number): AlertNews[] {
    const isDue = nowMs - fired.toldMs >= REPEAT_MS;
    this.#firing.set(key, isDue ? { ...fired, toldMs: nowMs } : fired);
    const { toldMs: _, ...alert } = fired;
    return isDue ? [{ alert, isRepeat: true }] : [];
  }

  #turnOf(key: string, nowMs: number): Turn {
    const known = this.#turns.get(key);
    if (known !== undefined && nowMs - known.seenMs <= GAP_MS) {
      known.seenMs = nowMs;
      return known;
    }
    const turn = { sinceMs: nowMs, seenMs: nowMs };
    this.#turns.set(key, turn);
    return turn;
  }
}

function news(alert: AlertView): AlertNews {
  return { alert, isRepeat: false };
}

function keyOf(rule: AlertRule, about: string | null): string {
  return `${rule} ${about ?? ''}`;
}
