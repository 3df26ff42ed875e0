import { localize } from '@vivarium/backups';
import type { TextLanguage } from '@vivarium/base';
import type { FileCheck, FilesVerdict } from '@vivarium/contract';
import type { Report } from './report.ts';

/** The report of `vivarium open --json`: that of `vivarium doctor`, and the verdict on each copy. */
export interface FilesReport extends Report {
  readonly headline: string;
  readonly copies: readonly {
    readonly name: string;
    readonly starts: boolean;
    readonly state: FilesVerdict['copies'][number]['state'];
    readonly lastZxid: string | null;
    readonly behind: number | null;
  }[];
  readonly newest: string | null;
  readonly agree: boolean | null;
}

export function filesReport(
  { verdict, atMs }: { verdict: FilesVerdict; atMs: number },
  language: TextLanguage,
): FilesReport {
  const { copies, advice, checks, headline } = verdict;
  const t = localize((texts) => texts)[language];
  const fix = t.sentence(advice.title[language], advice.reason[language]);
  const has = ({ cells }: FileCheck, state: FileCheck['cells'][number]['state']): boolean =>
    cells.some((cell) => cell.state === state);
  const summaryOf = ({ cells }: FileCheck): string =>
    cells
      .map(({ text }, index) => `${copies.length > 1 ? `${copies[index]?.name}: ` : ''}${text[language]}`)
      .join('; ');
  const named = (check: FileCheck) => ({ rule: check.id, title: check.title[language] });
  const unfailed = checks.filter((check) => !has(check, 'failed'));
  return {
    ensemble: copies.map(({ name }) => name).join(', '),
    at: new Date(atMs).toISOString(),
    state: verdict.state,
    headline: t.sentence(headline.lead[language], headline.rest[language]),
    copies: copies.map(({ name, starts, state, last, behind }) => ({
      name,
      starts,
      state,
      lastZxid: last?.zxid ?? null,
      behind,
    })),
    newest: verdict.newest,
    agree: verdict.agree,
    findings: verdict.findings.map(({ rule, level, copy, file, byte, text, evidence, consequence }) => ({
      rule,
      level,
      subject: copy,
      text: text[language],
      evidence: evidence.map(({ label, value }) => `${label[language]}: ${value[language]}`).join('; '),
      fix: level === 'advice' ? t.advice.nothing : fix,
      source: file,
      consequence: consequence[language],
      file,
      ...(byte === null ? {} : { byte }),
    })),
    steps: advice.steps.map(({ text, command, procedure }) => ({
      text: text[language],
      ...(command === null ? {} : { command }),
      ...(procedure && { procedure }),
    })),
    passed: unfailed
      .filter((check) => !has(check, 'unchecked'))
      .map((check) => ({ ...named(check), summary: summaryOf(check) })),
    unchecked: unfailed
      .filter((check) => has(check, 'unchecked'))
      .map((check) => ({ ...named(check), reason: summaryOf(check) })),
    coverage: [{ source: 'files', cost: 'none', text: verdict.coverage[language] }],
  };
}
