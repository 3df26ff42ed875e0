import type { TextLanguage } from '@vivarium/base';
import type {
  CheckCost,
  Finding,
  FindingLevel,
  HealthVerdict,
  HealthView,
  Procedure,
} from '@vivarium/contract';

/** A part of the advice on opened files, in one language. */
interface ReportedStep {
  readonly text: string;
  readonly command?: string;
  readonly procedure?: Procedure;
}

/** A finding in one language. Times are in ISO 8601. */
export interface ReportedFinding {
  readonly rule: string;
  readonly level: FindingLevel;
  /** A member as `host:port`, a client by its address, a znode by its path, or all members. */
  readonly subject: string;
  readonly text: string;
  readonly evidence: string;
  /** Ends with the text to copy on its own line, if there is one. */
  readonly fix: string;
  /** The procedure of the manual whose conditions apply before a member is changed. */
  readonly procedure?: Procedure;
  /** Set for a symptom: the finding that explains it, which is the last one before it that is no symptom. */
  readonly symptomOf?: { readonly rule: string; readonly subject: string };
  /** Set if `fix` only refers to the cause. */
  readonly isFixHeld?: boolean;
  readonly source: string;
  readonly consequence: string;
  /** For opened files: the path of the file, and the offset of the damage in it. */
  readonly file?: string;
  readonly byte?: number;
  readonly since?: string;
  /** Estimated time at which a limit is reached. */
  readonly due?: string;
  /** Set if the problem was not seen at the end of a run of `vivarium doctor`. */
  readonly lastSeen?: string;
  /** How often it occurred during that run, if it came back. */
  readonly times?: number;
  readonly muted?: { readonly reason: string; readonly who: string; readonly until: string };
}

/** The report of `vivarium doctor --json` and `GET /api/health/report`. */
export interface Report {
  readonly ensemble: string;
  readonly at: string;
  readonly state: HealthVerdict['state'];
  /** Set if so much could not be checked that the state `healthy` says little. */
  readonly isPartial?: boolean;
  /** Worst first, each cause followed by its symptoms. */
  readonly findings: readonly ReportedFinding[];
  /** For `vivarium doctor`: findings that ended during the run and did not come back. They leave `state` alone. */
  readonly ended?: readonly ReportedFinding[];
  /** For opened files: what to check, and the procedure that applies. */
  readonly steps?: readonly ReportedStep[];
  readonly passed: readonly { readonly rule: string; readonly title: string; readonly summary?: string }[];
  readonly unchecked: readonly {
    readonly rule: string;
    readonly title: string;
    readonly reason: string;
    readonly setting?: string;
    /** The single reasons and settings that `reason` and `setting` join. */
    readonly gaps?: readonly {
      readonly code?: string;
      readonly reason: string;
      readonly setting: string | null;
    }[];
  }[];
  readonly coverage: readonly { readonly source: string; readonly cost: CheckCost; readonly text: string }[];
}

export type SeenFinding = Finding & { readonly lastSeenMs?: number; readonly times?: number };

export interface CheckUpView extends Omit<HealthView, 'findings'> {
  readonly findings: readonly SeenFinding[];
  readonly ended?: readonly SeenFinding[];
}

export function reportOf(view: CheckUpView, ensemble: string, language: TextLanguage): Report {
  return {
    ensemble,
    at: iso(view.checkedAtMs),
    state: view.verdict.state,
    ...(view.verdict.isPartial === true ? { isPartial: true } : {}),
    findings: reportedFindings(view.findings, language),
    ...(view.ended === undefined ? {} : { ended: reportedFindings(view.ended, language) }),
    passed: view.passed.map(({ rule, title, summary }) => ({
      rule,
      title: title[language],
      ...(summary === null ? {} : { summary: summary[language] }),
    })),
    unchecked: view.unchecked.map(({ rule, title, reason, setting, gaps }) => ({
      rule,
      title: title[language],
      reason: reason[language],
      ...(setting === null ? {} : { setting }),
      ...(gaps && { gaps: gaps.map((gap) => ({ ...gap, reason: gap.reason[language] })) }),
    })),
    coverage: view.coverage.flatMap(({ source, cost, text }) =>
      text === null ? [] : [{ source, cost, text: text[language] }],
    ),
  };
}

/** Returns findings in one language. The list must have the cause of each symptom. */
export function reportedFindings(
  findings: readonly SeenFinding[],
  language: TextLanguage,
): ReportedFinding[] {
  return findings.map((finding) => {
    const cause = findings.find(({ id }) => id === finding.symptomOf);
    return {
      ...reported(finding, language),
      ...(cause === undefined ? {} : { symptomOf: { rule: cause.rule, subject: cause.subject.name } }),
    };
  });
}

function reported(finding: SeenFinding, language: TextLanguage): ReportedFinding {
  const { rule, level, subject, copy, procedure, sinceMs, dueMs, lastSeenMs, times, mute } = finding;
  return {
    rule,
    level,
    subject: subject.name,
    text: finding.text[language],
    evidence: finding.evidence[language],
    fix: copy === null ? finding.fix[language] : `${finding.fix[language]}\n${copy}`,
    ...(procedure && { procedure }),
    ...(finding.isFixHeld === true ? { isFixHeld: true } : {}),
    source: finding.source[language],
    consequence: finding.consequence[language],
    since: iso(sinceMs),
    ...(dueMs === null ? {} : { due: iso(dueMs) }),
    ...(lastSeenMs === undefined ? {} : { lastSeen: iso(lastSeenMs) }),
    ...(times === undefined ? {} : { times }),
    ...(mute === null ? {} : { muted: { reason: mute.reason, who: mute.who, until: iso(mute.untilMs) } }),
  };
}

/** An estimate from a very slow rate can lie beyond the range of dates. */
function iso(ms: number): string {
  return new Date(Math.min(ms, Date.UTC(9999, 0))).toISOString();
}
