import type { TextLanguage } from '@vivarium/base';
import { localizeCommon } from '../engine/localize.ts';
import { failingClient } from '../rules/clients/failing-client.ts';
import { fixLines } from './fix-lines.ts';
import type { Report, ReportedFinding } from './report.ts';

/** Most lines of the summary of a healthy ensemble, and the most of them that are findings. */
const HEALTHY_LINES = 15;
const NOTE_LINES = 4;
/** The gaps that a summary names while there is no leader, in this order. */
const OF_OUTAGE = [
  'outage',
  'noCause',
  'logUnreadable',
  'logEmpty',
  'logUnknown',
  'logOfStranger',
  'noLog',
  'oldError',
];

/** How the parts of a report are written. Each function gets text that may come from users. */
interface Style {
  title(text: string): string;
  heading(text: string): string;
  line(text: string): string;
  item(text: string): string;
  /** An item that belongs to the one before it. */
  subitem(text: string): string;
  /** Text to copy. */
  code(text: string): string;
  /** Text to copy that belongs to a subitem. */
  subcode(text: string): string;
}

/** Replaces control characters, which could steer a terminal, and those that reorder text. */
export const escapeInvisible = (text: string): string =>
  text.replace(
    /[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
const escaped = (text: string): string => escapeInvisible(text).replace(/[\\`*_[\]<>|~&#]/g, '\\$&');
const indented = (text: string, spaces: number): string =>
  text
    .split('\n')
    .map((line) => ' '.repeat(spaces) + escapeInvisible(line))
    .join('\n');

const STYLES = {
  text: {
    title: escapeInvisible,
    heading: (text) => `\n${escapeInvisible(text)}`,
    line: escapeInvisible,
    item: (text) => `  ${escapeInvisible(text)}`,
    subitem: (text) => `    ${escapeInvisible(text)}`,
    code: (text) => indented(text, 6),
    subcode: (text) => indented(text, 8),
  },
  markdown: {
    title: (text) => `# ${escaped(text)}\n`,
    heading: (text) => `\n## ${escaped(text)}\n`,
    line: escaped,
    item: (text) => `- ${escaped(text)}`,
    subitem: (text) => `  - ${escaped(text)}`,
    code: (text) => `\n${indented(text, 6)}\n`,
    subcode: (text) => `\n${indented(text, 8)}\n`,
  },
} satisfies Record<string, Style>;

const textsIn = (language: TextLanguage) => localizeCommon((t) => t.report)[language];
const isFlag = (setting: string): boolean => setting.startsWith('--');
type Texts = ReturnType<typeof textsIn>;

/** Returns a whole report as text for a terminal, or as Markdown for a ticket. */
export function printReport(
  report: Report,
  format: keyof typeof STYLES,
  language: TextLanguage = 'en',
): string {
  const style: Style = STYLES[format];
  const t = textsIn(language);
  const { passed, unchecked, coverage, ended = [] } = report;
  const verdict = headline(report, t).join(language === 'zh' ? '' : ' ');
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [style.heading(title), ...lines];
  const settings = [...new Set(unchecked.flatMap(({ setting }) => setting?.split('\n') ?? []))];
  const allowing = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [style.item(`${title}:`), style.code(lines.join('\n'))];
  return `${[
    style.title(`${t.title(report.ensemble)}, ${report.at}`),
    ...(format === 'markdown' ? [style.line(verdict)] : []),
    ...report.findings.flatMap((finding) => findingLines(finding, style, t)),
    ...section(
      t.over,
      ended.map(({ text, rule, since, lastSeen, symptomOf }) =>
        symptomOf === undefined
          ? style.item(`${text} (${rule}): ${since} – ${lastSeen}`)
          : style.subitem(`${text} (${rule})`),
      ),
    ),
    ...section(
      t.fix,
      (report.steps ?? []).flatMap(({ text, command }, index) => [
        style.item(`(${index + 1}) ${text}`),
        ...(command === undefined ? [] : [style.code(command)]),
      ]),
    ),
    ...section(t.unchecked, [
      ...unchecked.map(({ rule, title, reason }) => style.item(`${title} (${rule}): ${reason}`)),
      ...allowing(
        t.setting,
        settings.filter((line) => !isFlag(line)),
      ),
      ...allowing(t.flag, settings.filter(isFlag)),
    ]),
    ...section(
      t.passed,
      passed.map(({ title, summary }) => style.item(summary === undefined ? title : `${title}: ${summary}`)),
    ),
    ...section(
      t.coverage,
      coverage.map(({ source, text }) => style.item(`${source}: ${text}`)),
    ),
    ...(format === 'text' ? [style.heading(verdict)] : []),
  ].join('\n')}\n`;
}

/** Returns the findings, the reasons why checks could not run, and the verdict. Advice takes a line each. */
export function printSummary(report: Report): string {
  const [style, t] = [STYLES.text, textsIn('en')];
  const { findings, ended = [] } = report;
  const within = (most: number, lines: string[]): string[] =>
    lines.length <= most ? lines : [...lines.slice(0, most - 1), style.item(t.more(lines.length - most + 1))];
  const brief = (label: string, all: readonly ReportedFinding[]): string[] =>
    all.flatMap(({ text, rule, symptomOf }) => (symptomOf ? [] : style.line(`${label}: ${text} (${rule})`)));
  // A summary has few lines, and unlike other advice, a failing client cannot wait.
  const advice = findings
    .filter(({ level }) => level === 'advice')
    .sort((a, b) => Number(b.rule === failingClient.id) - Number(a.rule === failingClient.id));
  const isDown = findings.some(({ rule }) => rule === 'no-leader');
  // The finding about the leader names the silent members itself.
  const reported = findings.filter(
    ({ rule, symptomOf }) => rule !== 'member-silent' || symptomOf?.rule !== 'no-leader',
  );
  const urgent = reported.flatMap((each) => (each.level === 'advice' ? [] : findingLines(each, style, t)));
  const head = [
    style.title(`${t.title(report.ensemble)}, ${report.at}`),
    ...urgent,
    '',
    ...within(NOTE_LINES, [...brief(t.over, ended), ...brief(t.levels.advice, advice)]),
  ];
  const tail = [t.verbose, '', headline(report, t).join(' ')];
  const room = report.state === 'healthy' ? HEALTHY_LINES - head.length - tail.length : Infinity;
  const reasons = isDown ? outageLines(report, t) : reasonLines(report, t);
  return `${[...head, ...within(room, reasons.map(style.line)), ...tail].join('\n')}\n`;
}

/** Without a leader nearly nothing can be checked, so one line says that, and what the logs would add. */
function outageLines({ unchecked }: Report, t: Texts): string[] {
  const remarks = unchecked
    .flatMap(({ gaps = [] }) => gaps)
    .flatMap(({ code = '', reason, setting }) => {
      if (code === 'noLog' && setting !== null) return { code, text: t.addFlag(setting) };
      return OF_OUTAGE.includes(code) ? { code, text: reason } : [];
    });
  const texts = OF_OUTAGE.flatMap((code) => remarks.find((each) => each.code === code)?.text ?? []);
  return unchecked.length === 0 ? [] : [[t.skipped(unchecked.length), ...texts].join(' ')];
}

/**
 * Returns a line for each setting that would allow checks, and for each other reason: the tree's first, then the
 * whitelist, then the commonest. A check with several reasons counts only in the first of their lines.
 */
function reasonLines({ unchecked }: Report, t: Texts): string[] {
  const all = unchecked.flatMap(({ rule, gaps = [] }) =>
    gaps.map((gap) => ({ ...gap, rule, key: gap.setting ?? gap.reason })),
  );
  const counted = new Set<string>();
  return [...new Map(all.toReversed().map((gap) => [gap.key, gap])).values()]
    .map((gap) => ({ ...gap, rules: new Set(all.flatMap(({ key, rule }) => (key === gap.key ? rule : []))) }))
    .sort((a, b) => b.rules.size - a.rules.size)
    .sort((a, b) => Number(b.code === 'blocked') - Number(a.code === 'blocked'))
    .sort((a, b) => Number(b.rule === 'unread-tree') - Number(a.rule === 'unread-tree'))
    .map(({ rules, reason, setting }) => {
      const remedy = setting === null ? [] : [isFlag(setting) ? t.addFlag(setting) : t.addSetting(setting)];
      const own = [...rules].filter((rule) => !counted.has(rule));
      for (const rule of own) counted.add(rule);
      return [own.length === 0 ? t.also : t.skipped(own.length), reason, ...remedy].join(' ');
    });
}

/** Returns the exit code of a monitoring plug-in: 0 fine, 1 warning, 2 critical, 3 unknown. */
export function exitCodeOf({ state }: Pick<Report, 'state'>): number {
  return { healthy: 0, soon: 1, now: 2, checking: 3, unknown: 3 }[state];
}

/** Returns the sentences of the verdict. */
function headline({ state, isPartial, findings, ended = [], passed, unchecked }: Report, t: Texts): string[] {
  const isCounted = ({ muted, symptomOf }: ReportedFinding): boolean => !muted && symptomOf === undefined;
  const { length: over } = ended.filter(isCounted);
  const last = over === 0 ? [] : [t.endedCount(over)];
  if (state === 'healthy' && isPartial === true)
    return [t.partial(passed.length, passed.length + unchecked.length), t.rest(unchecked.length), ...last];
  const problems = (['now', 'soon'] as const).flatMap((level) => {
    const { length } = findings.filter((each) => each.level === level && isCounted(each));
    return length === 0 ? [] : t[level](length);
  });
  const first = state === 'now' || state === 'soon' ? problems : [t[state]];
  return [...first, t.counts(passed.length, unchecked.length), ...last];
}

function findingLines(finding: ReportedFinding, style: Style, t: Texts): string[] {
  if (finding.symptomOf !== undefined) return symptomLines(finding, style, t);
  const { rule, level, text, muted, times } = finding;
  const rows = [
    [t.subject, finding.subject],
    [t.evidence, finding.evidence],
    [t.source, finding.source],
    [t.consequence, finding.consequence],
    [t.due, finding.due],
    [t.times, times && t.timesSeen(times)],
    [t.ended, finding.lastSeen],
    [t.muted, muted && `${muted.reason} (${muted.who}, → ${muted.until})`],
  ];
  return [
    style.heading(`${t.levels[level].toUpperCase()}: ${text} (${rule})`),
    ...rows.flatMap(([name, value]) => (value ? style.item(`${name}: ${value}`) : [])),
    ...fixLines(finding, t).map(({ text, isCode }) => (isCode ? style.code : style.item)(text)),
  ];
}

function symptomLines(symptom: ReportedFinding, style: Style, t: Texts): string[] {
  const { rule, text, evidence, symptomOf, isFixHeld } = symptom;
  const isPart = rule === symptomOf?.rule;
  const head = style.item(`${isPart ? t.part : t.symptom}: ${text} (${rule})`);
  if (isPart) return [head];
  const lines = [head, style.subitem(`${t.evidence}: ${evidence}`)];
  if (isFixHeld === true) return lines;
  return [
    ...lines,
    ...fixLines(symptom, t).map((line) => (line.isCode ? style.subcode : style.subitem)(line.text)),
  ];
}
