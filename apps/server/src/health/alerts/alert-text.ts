import type { TextLanguage } from '@vivarium/base';
import type { AlertView, Finding } from '@vivarium/contract';
import { localizeCommon } from '../engine/localize.ts';
import { fixLines, type ReportLine } from '../report/fix-lines.ts';
import { reportedFindings } from '../report/report.ts';
import { isEvent } from './events.ts';
import { localize } from './localize.ts';

/** Symptoms and units that a message names. */
const NAMED_MAX = 5;

/** The lines of a message below its heading. */
export interface Details {
  readonly facts: readonly ReportLine[];
  readonly fix: readonly ReportLine[];
}

/** Returns the first line of a message: the severity or the end, and the problem. */
export function alertHeading(alert: AlertView, language: TextLanguage): string {
  const { level, endedMs, isUnconfirmed } = alert;
  if (isEvent(alert)) return alert.text[language];
  return localize((t) => {
    const state = endedMs === null ? t.levels[level] : isUnconfirmed ? t.unconfirmed : t.resolved;
    return t.labelled(state, alert.text[language]);
  })[language];
}

/** Returns the ensemble of an alert, with its start or how long it lasted. */
export function alertLocation(alert: AlertView, ensemble: string, language: TextLanguage): string {
  const { sinceMs, endedMs } = alert;
  const minutes = Math.max(1, Math.round(((endedMs ?? sinceMs) - sinceMs) / 60_000));
  const since = new Date(sinceMs).toISOString();
  if (isEvent(alert)) return localize((t) => t.where(ensemble, since))[language];
  return localize((t) => t.where(ensemble, endedMs === null ? t.since(since) : t.after(minutes)))[language];
}

/** Returns the evidence, the symptoms and the fix of a finding that is followed by its symptoms. */
export function alertDetails(
  { newUnits, spreads }: AlertView,
  findings: readonly Finding[],
  language: TextLanguage,
): Details {
  const [cause, ...symptoms] = reportedFindings(findings, language);
  const t = localize((texts) => texts)[language];
  const { count = 0, names: units = [] } = newUnits ?? {};
  const named = [
    ...units.slice(0, NAMED_MAX),
    ...(count > NAMED_MAX ? [t.moreSymptoms(count - NAMED_MAX)] : []),
  ];
  const changes = count === 0 ? [] : [t.labelled(t.newUnits, named.join(', '))];
  if (cause === undefined) return { facts: changes.map((text) => ({ text })), fix: [] };
  const names = localizeCommon(({ report }) => report)[language];
  const more = symptoms.length - NAMED_MAX;
  return {
    facts: [
      ...(spreads === undefined ? [] : changes),
      `${names.evidence}: ${cause.evidence}`,
      ...symptoms
        .slice(0, NAMED_MAX)
        .map(({ rule, text }) => `${rule === cause.rule ? names.part : names.symptom}: ${text}`),
      ...(more > 0 ? [t.moreSymptoms(more)] : []),
    ].map((text) => ({ text })),
    fix: fixLines(cause, names),
  };
}
