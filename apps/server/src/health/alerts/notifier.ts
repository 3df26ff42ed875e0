import {
  type AlertView,
  type Finding,
  type FindingLevel,
  type HealthView,
  UNITS_NAMED_MAX,
} from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { LifeCycle } from '../../base/life-cycle.ts';
import { memoizedLast } from '../../base/memoized.ts';
import { type HealthCheck, type RuleResult, sendsAlerts } from '../engine/checks.ts';
import { type GapIdentity, isUnobservable } from '../engine/is-unobservable.ts';
import { isWorse, worstFirst } from '../engine/levels.ts';
import { canWindowMute } from '../maintenance/coverage.ts';
import { alertOf } from '../rule-settings.ts';
import { withEarlierLabels } from './label-sets.ts';
import { localize } from './localize.ts';
import type { SentAlert } from './stored-alerts.ts';

/** Interval between reminders of a problem that persists, ms. */
export const REPEAT_MS = 4 * HOUR_MS;
/**
 * An alert ends unconfirmed after its rule could not see the subject for this long, ms. Otherwise it would repeat for
 * ever after a member was removed, and a plain "resolved" would claim a recovery that nobody saw.
 */
export const UNSEEN_MAX_MS = HOUR_MS;
/** A symptom can outlast its cause for a moment, so it waits at least this long before it fires by itself, ms. */
const AFTER_CAUSE_MS = 30_000;
/** A lower level must last this long before the alert follows it, ms. */
const LOWER_MS = 300_000;
/** Units that break within this time after a message are sent together, ms. */
const GROUP_MS = 60_000;
/** Alerts that fire for one rule at a time. One more, about `OTHERS`, sums up the rest. */
const FIRING_MAX = 20;
const OTHERS = '(others)';

/** A message to send about an alert. */
export interface AlertChange {
  readonly alert: AlertView;
  /** Whether this is a reminder or an update of a problem that was already reported. */
  readonly isRepeat: boolean;
}

/** The state of one alert, from its first failed check to its end. Only `sent` is stored. */
interface Alert extends Pick<AlertView, 'rule' | 'about'> {
  sent?: SentAlert;
  /** The rule's result when the check last failed. */
  result?: RuleResult;
  finding?: Finding | undefined;
  lowerSinceMs?: number | undefined;
  /** See `FindingDraft.lapsesAtMs`. */
  lapsesAtMs?: number | undefined;
  /** The last time at which another alert covered it as a symptom. */
  absorbedMs?: number;
  /** When a message about its cause last included it. */
  sentWithCauseMs?: number;
  /** The start of the recorded outage that its finding describes, if it describes one. */
  eventMs?: number | undefined;
  /** The start of its finding, if an earlier run saw that. The delay counts from then. */
  continuedMs?: number | undefined;
  /** Whether a message has reported the failure itself, and not only that its subject is not observed. */
  hasReportedFailure?: boolean;
}

/** The present facts for an alert's message. */
interface AlertDraft extends Required<Pick<AlertView, 'value' | 'text'>> {
  readonly alert: Alert;
  readonly level: FindingLevel;
  readonly units: readonly string[];
  /** Those of `units` that come and go, as clients do. */
  readonly crowd: ReadonlySet<string>;
  /** Whether units may be missing, as after a restart. */
  readonly isPartial: boolean;
  readonly isDue: boolean;
  /** Whether its check has not lasted yet, as after a restart. It has no finding then, and so no known mute. */
  readonly isPending: boolean;
  readonly isUnobserved: boolean;
}

/** Decides which messages the findings need. It takes the time from `HealthView.checkedAtMs`. */
export class Notifier {
  readonly #cycle = new LifeCycle<Alert>(({ value: { rule, sent, continuedMs } }) => {
    const result = this.#results.get(rule);
    return {
      forMs: result?.alertAfterMs ?? Infinity,
      datedMs: continuedMs,
      resolveAfterMs: sent && result && alertOf(result.rule).resolveAfterMs,
    };
  });
  #results: ReadonlyMap<string, RuleResult> = new Map();
  readonly #byAlertName = memoizedLast(
    (results: readonly RuleResult[]) => new Map(results.map((each) => [alertOf(each.rule).name, each])),
  );
  #findings: readonly Finding[] = [];
  #startedMs: number | undefined;

  /** @param firing the alerts that were firing before the dashboard restarted */
  constructor(firing: readonly SentAlert[] = []) {
    for (const sent of firing)
      this.#cycle.broken(keyOf(sent.alert), { ...this.#alertOf(sent.alert), sent }, sent.toldMs);
    this.#cycle.settle(0);
  }

  get firing(): SentAlert[] {
    return [...this.#cycle.courses.values()].flatMap(({ value: { sent, result } }) => {
      if (sent === undefined || result === undefined) return sent ?? [];
      return { ...sent, gaps: result.gaps.map(storedGap) };
    });
  }

  /** Returns the present finding of an alert, followed by its symptoms; empty if there is none. */
  findingsOf(alert: AlertView): Finding[] {
    const cause = alert.endedMs === null ? this.#alertOf(alert).finding : undefined;
    return this.#findings.filter(({ id, symptomOf }) => cause && [id, symptomOf].includes(cause.id));
  }

  /** Makes a firing alert send its reminder at the next step at which it is not muted. */
  makeReminderDue(view: AlertView): void {
    const alert = this.#alertOf(view);
    if (alert.sent) alert.sent = { ...alert.sent, toldMs: Math.max(0, alert.sent.toldMs - REPEAT_MS) };
  }

  /**
   * Returns the alerts to send: newly firing, spread, resolved, changed in level, or due for a reminder. A muted finding
   * sends only its end. So does a symptom, if its cause sends alerts; the cause then fires as soon as the symptom would.
   */
  step(
    results: readonly RuleResult[],
    { findings, checkedAtMs: nowMs }: Pick<HealthView, 'findings' | 'checkedAtMs'>,
  ): AlertChange[] {
    this.#results = this.#byAlertName(results);
    this.#findings = findings;
    this.#startedMs ??= nowMs;
    const open = results.flatMap((result) =>
      result.checks.flatMap((check) => this.#note(result, check, nowMs)),
    );
    const due = withSymptoms(open, nowMs).filter(({ alert, isDue }) => isDue || alert.sent);
    const changes = [...Map.groupBy(due, ({ alert }) => alert.rule)]
      .flatMap(([rule, drafts]) => this.#limited(rule, drafts, nowMs))
      .flatMap((draft) => this.#update(draft, nowMs));
    return [...changes, ...this.#ends(nowMs)];
  }

  #alertOf({ rule, about }: Alert): Alert {
    return this.#cycle.courses.get(keyOf({ rule, about }))?.value ?? { rule, about };
  }

  /** Passes a failed check to the life cycle of its alert. Returns nothing if it may send no message. */
  #note(result: RuleResult, check: HealthCheck, nowMs: number): AlertDraft[] {
    const { id, about, found, units, phase } = check;
    const finding = this.#findings.find((each) => each.id === id);
    const level = finding?.level ?? found.level ?? result.rule.level;
    const alert = this.#alertOf({ rule: alertOf(result.rule).name, about });
    const { lapsesAtMs } = found;
    // A problem that has only grown old is not resolved, so its alert continues as advice.
    const isAged = lapsesAtMs !== undefined && alert.sent !== undefined && result.alertAfterMs !== null;
    if (check.isUnconfirmed || !(isAged || sendsAlerts(result, level))) return [];
    Object.assign(alert, { result, finding, lapsesAtMs, eventMs: found.period?.fromMs });
    // An alert that a window holds back is not stored, but the start of its finding is.
    const isContinued = canWindowMute(result.rule.id) && check.sinceMs < (this.#startedMs ?? nowMs);
    alert.continuedMs = isContinued ? check.sinceMs : undefined;
    if (finding?.mute && alert.sent?.units && units.length > 0) {
      // An alert about units that escaped a mute ends with these units.
      alert.sent = { ...alert.sent, units: among(alert.sent.units, units) };
      if (alert.sent.units?.length === 0) return [];
    }
    // The delay keeps running in a maintenance window, so that a problem that outlasts it alerts at its end.
    if (finding?.mute && finding.mute.window === undefined && !alert.sent) return [];
    const isDue = this.#cycle.broken(keyOf(alert), alert, nowMs).phase === 'firing' && phase === 'firing';
    if (finding?.mute) return [];
    const { en, zh } = found.texts;
    const told = { text: { en: en.text, zh: zh.text }, isUnobserved: found.isUnobserved === true };
    const isPartial = !isDue || check.hasPending || result.gaps.some(({ isPending }) => isPending);
    const facts = { level, value: found.value ?? null, ...told, crowd: new Set(found.isCrowd ? units : []) };
    return [{ alert, ...facts, units: isDue ? units : [], isPartial, isDue, isPending: phase !== 'firing' }];
  }

  /** Replaces the alerts of a rule that exceed `FIRING_MAX` by one that has them as its units. */
  #limited(rule: string, due: readonly AlertDraft[], nowMs: number): readonly AlertDraft[] {
    const room = FIRING_MAX - this.firing.filter(({ alert }) => alert.rule === rule).length;
    const held = worstFirst(due.filter(({ alert }) => !alert.sent)).slice(Math.max(0, room));
    const [worst] = held;
    if (worst === undefined) return due;
    const alert = this.#alertOf({ rule, about: OTHERS });
    this.#cycle.broken(keyOf(alert), alert, nowMs);
    const units = held.flatMap(({ alert: { about }, units }) =>
      units.length === 0 ? (about ?? rule) : units.map((unit) => `${about}: ${unit}`),
    );
    const text = localize((t) => t.others(held.length, rule));
    return [
      ...due.filter((each) => !held.includes(each)),
      { ...worst, alert, text, isUnobserved: false, units, value: held.length },
    ];
  }

  /** Brings an alert up to date, and returns its message if one is due. */
  #update(draft: AlertDraft, nowMs: number): AlertChange[] {
    const { alert, value, text, units, crowd, isPartial, isUnobserved } = draft;
    const { rule, about, sent } = alert;
    if (sent !== undefined && draft.isPending) return [];
    const notified = new Set(sent?.units);
    const added = units.filter((unit) => !notified.has(unit));
    const retained = isPartial ? [...notified] : units.filter((unit) => notified.has(unit));
    const level = followLevel(draft, nowMs);
    const { eventMs = -Infinity } = alert;
    const sinceMs =
      sent?.alert.sinceMs ?? Math.max(this.#cycle.courses.get(keyOf(alert))?.sinceMs ?? nowMs, eventMs);
    const view: AlertView = { rule, about, level, value, text, sinceMs, endedMs: null };
    if (sent?.alert.spreads) view.spreads = sent.alert.spreads;
    const agedFrom = sent?.alert.agedFrom ?? sent?.alert.level;
    if (alert.lapsesAtMs !== undefined && agedFrom && agedFrom !== level) view.agedFrom = agedFrom;
    // Whoever heard only of lost sight must hear once that the failure is real.
    const isConfirmed = !isUnobserved && sent?.isUnobserved === true && !alert.hasReportedFailure;
    alert.hasReportedFailure ||= !isUnobserved;
    const isQuiet = level === sent?.alert.level && alert.result && !sendsAlerts(alert.result, level);
    const needsMessage =
      sent === undefined || (!isQuiet && (isConfirmed || isRepeatDue(sent, level, added, crowd, nowMs)));
    if (!needsMessage) {
      // The text of a later outage would not fit the alert's start.
      if (eventMs > sinceMs) Object.assign(view, { text: sent.alert.text, value: sent.alert.value });
      alert.sent = { ...sent, alert: withEarlierLabels(view, sent.alert), units: retained, isUnobserved };
      return [];
    }
    const isRepeat = sent !== undefined;
    const isRevived = sent?.alert.agedFrom !== undefined && view.agedFrom === undefined;
    if (isRepeat && (added.length > 0 || isRevived)) view.spreads = (view.spreads ?? 0) + 1;
    const told = withEarlierLabels(view, sent?.alert);
    alert.sent = { alert: told, toldMs: nowMs, units: [...retained, ...added], isUnobserved };
    const newUnits = { count: added.length, names: added.slice(0, UNITS_NAMED_MAX) };
    return [{ alert: added.length > 0 ? { ...told, newUnits } : told, isRepeat }];
  }

  #ends(nowMs: number): AlertChange[] {
    const isOff = ({ rule }: Alert): boolean => this.#results.get(rule)?.alertAfterMs == null;
    const isUnknown = ({ rule, about, result: then, sent }: Alert): boolean => {
      const { checks = [], gaps = [], checked = [] } = this.#results.get(rule) ?? {};
      const check = checks.find((each) => each.about === about);
      if (check !== undefined) return check.isUnconfirmed;
      return !checked.some((each) => each === about) && isUnobservable(about, gaps, (then ?? sent)?.gaps);
    };
    const isUnproven = ({ rule, result: then, lapsesAtMs = Infinity }: Alert, endedMs: number): boolean => {
      const now = this.#results.get(rule);
      const isHistoryLost = then === undefined || then.resets !== now?.resets;
      return endedMs >= lapsesAtMs || (isHistoryLost && now?.rule.needsHistory === true);
    };
    const ends = this.#cycle
      .settle(nowMs, ({ value }) => isOff(value) || isUnknown(value))
      .flatMap(({ value, readingSinceMs: endedMs }): AlertView[] =>
        value.sent
          ? [
              {
                ...value.sent.alert,
                endedMs: value.sent.clearedMs ?? endedMs,
                ...(isUnproven(value, endedMs) && { isUnconfirmed: true }),
              },
            ]
          : [],
      );
    for (const [key, { value, reading, readingSinceMs }] of this.#cycle.courses) {
      if (value.sent && reading !== 'unknown') {
        const { clearedMs = readingSinceMs, ...sent } = value.sent;
        value.sent = reading === 'fine' ? { ...sent, clearedMs } : sent;
      }
      if (!isOff(value) && (reading !== 'unknown' || nowMs - readingSinceMs < UNSEEN_MAX_MS)) continue;
      this.#cycle.forget(key);
      if (value.sent) ends.push({ ...value.sent.alert, endedMs: nowMs, isUnconfirmed: true });
    }
    return ends.map((alert) => ({ alert, isRepeat: false }));
  }
}

/** Returns the level of an alert. It rises with that of its finding at once, and falls after `LOWER_MS`. */
function followLevel({ alert, level }: AlertDraft, nowMs: number): FindingLevel {
  const notified = alert.sent?.alert.level ?? level;
  alert.lowerSinceMs = isWorse(notified, level) ? (alert.lowerSinceMs ?? nowMs) : undefined;
  return alert.lowerSinceMs !== undefined && nowMs - alert.lowerSinceMs < LOWER_MS ? notified : level;
}

function isRepeatDue(
  sent: SentAlert,
  level: FindingLevel,
  added: readonly string[],
  crowd: ReadonlySet<string>,
  nowMs: number,
): boolean {
  if (level !== sent.alert.level || added.includes('no-leader')) return true;
  // The pause doubles with each message about a crowd, which may never stop changing.
  const doublings = added.every((unit) => crowd.has(unit)) ? (sent.alert.spreads ?? 0) : 0;
  return nowMs - sent.toldMs >= Math.min(added.length > 0 ? GROUP_MS * 2 ** doublings : Infinity, REPEAT_MS);
}

/** Folds symptoms into their causes. A cause gains their units, except a crowd, and the loss of the leader. */
function withSymptoms(open: readonly AlertDraft[], nowMs: number): AlertDraft[] {
  const ids = new Set(open.map(({ alert }) => alert.finding?.id));
  const symptoms = open.filter(({ alert }) => ids.has(alert.finding?.symptomOf ?? ''));
  for (const { alert } of symptoms) alert.absorbedMs = nowMs;
  return open
    .filter((each) => !symptoms.includes(each))
    .map((cause) => {
      const { finding, result, absorbedMs = -Infinity } = cause.alert;
      const due = symptoms.filter(({ alert, isDue }) => isDue && alert.finding?.symptomOf === finding?.id);
      const units = due.flatMap(({ alert: { rule }, units, crowd }) =>
        rule === 'no-leader' ? rule : crowd.size > 0 ? [] : units.map((unit) => `${unit} (${rule})`),
      );
      const { sent, eventMs = Infinity, sentWithCauseMs = -Infinity } = cause.alert;
      for (const { alert } of symptoms)
        if (sent !== undefined && alert.finding?.symptomOf === finding?.id)
          alert.sentWithCauseMs = sent.toldMs;
      // An outage that is over is no news when its finding outlasts its cause.
      const isFree =
        sentWithCauseMs < eventMs &&
        nowMs - absorbedMs >= Math.max(result?.alertAfterMs ?? 0, AFTER_CAUSE_MS);
      return {
        ...cause,
        units: [...cause.units, ...units],
        isDue: isFree && (cause.isDue || due.length > 0),
      };
    });
}

function storedGap({ code, about, members }: GapIdentity): NonNullable<SentAlert['gaps']>[number] {
  return { code, ...(about !== undefined && { about }), ...(members && { members: [...members] }) };
}

function among(units: readonly string[], others: readonly string[]): string[] {
  const set = new Set(others);
  return units.filter((unit) => set.has(unit));
}

function keyOf({ rule, about }: Alert): string {
  return `${rule} ${about ?? ''}`;
}
