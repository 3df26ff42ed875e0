import type { TextLanguage } from '@vivarium/base';
import type { DeclaredDestination } from '@vivarium/config';
import type { AlertView, Finding, FindingLevel } from '@vivarium/contract';
import type { ReportLine } from '../report/fix-lines.ts';
import { escapeInvisible } from '../report/print-report.ts';
import { reportedFindings } from '../report/report.ts';
import { alertDetails, alertHeading, alertLocation, type Details } from './alert-text.ts';
import { CHAT_SERVICES, type ChatService, type ChatText } from './chat-services.ts';
import { eventPage, isEvent } from './events.ts';
import { labelSetsOf } from './label-sets.ts';
import { localize } from './localize.ts';

type Target = Pick<DeclaredDestination, 'kind' | 'language'>;

/** Identifies the ensemble and its dashboard in every alert message. */
export interface Sender {
  /** Name that identifies the ensemble. Unlike `title`, it is stable. */
  readonly ensemble: string;
  /** Display name of the ensemble. */
  readonly title: string;
  /** URL of the dashboard, for links in messages. */
  readonly pageUrl: string;
}

/** Time after which Alertmanager drops an alert unless the alert is sent again, ms. */
const ALERTMANAGER_KEEPS_MS = 300_000;
/** Time range that an alert's link to the Metrics page shows before and after the alert's start, ms. */
const BEFORE_MS = 1_800_000;
const AFTER_MS = 600_000;

/** The usual values of Alertmanager's label `severity`. */
const SEVERITIES: Readonly<Record<FindingLevel, string>> = {
  now: 'critical',
  soon: 'warning',
  advice: 'info',
};
const SLACK_SIGNS = { now: ':red_circle:', soon: ':large_orange_circle:', advice: ':large_blue_circle:' };
/** Slack splits a longer text into several messages. */
const SLACK_CHARS_MAX = 4_000;
/** Characters of a heading and of an ensemble's title in a chat. With the link, they fit the smallest limit. */
const HEADING_MAX = 250;
const TITLE_MAX = 80;

/**
 * Returns the JSON of a message about a problem in the form that the destination expects.
 * @param findings the alert's finding and its symptoms, if it is still present
 */
export function messageFor(
  { kind, language = 'en' }: Target,
  alert: AlertView,
  sender: Sender,
  nowMs: number,
  findings: readonly Finding[] = [],
): unknown {
  const text = alert.text[language];
  const page = isEvent(alert) ? eventPage(alert) : `metrics?${momentOf(alert.sinceMs)}`;
  const url = `${pageOf(sender)}/${page}`;
  const { rule, about, value, level, sinceMs, endedMs, newUnits, isUnconfirmed = false } = alert;
  const details = alertDetails(alert, findings, language);
  const chat = CHAT_SERVICES[kind];
  if (chat !== undefined) return chatMessage(chat, alert, details, sender, language);
  if (kind === 'slack') return { text: slackText(alert, details, sender.title, url, language) };
  if (kind === 'alertmanager') {
    const description = [...details.facts, ...details.fix].map((line) => line.text).join('\n');
    return labelSetsOf(alert).map((labels) => ({
      labels: {
        ...(labels.spreads === undefined ? {} : { spread: String(labels.spreads) }),
        alertname: `vivarium-${rule}`,
        ensemble: sender.ensemble,
        ...(about === null ? {} : { [isEvent(alert) ? 'id' : 'member']: about }),
        severity: SEVERITIES[labels.level],
      },
      annotations: {
        summary: text,
        ensemble: sender.title,
        ...(description === '' ? {} : { description }),
      },
      startsAt: iso(sinceMs),
      endsAt: iso(endedMs ?? nowMs + ALERTMANAGER_KEEPS_MS),
      generatorURL: url,
    }));
  }
  if (isEvent(alert)) {
    const { ensemble, title } = sender;
    return {
      version: 1,
      state: 'event',
      event: rule,
      ensemble,
      title,
      id: about,
      value,
      text,
      since: iso(sinceMs),
      url,
    };
  }
  const [finding, ...symptoms] = reportedFindings(findings, language);
  return {
    version: 1,
    state: endedMs === null ? 'firing' : 'resolved',
    rule,
    level,
    severity: SEVERITIES[level],
    ensemble: sender.ensemble,
    title: sender.title,
    about,
    value,
    text,
    ...(newUnits && { newUnits }),
    since: iso(sinceMs),
    ended: endedMs === null ? null : iso(endedMs),
    ...(isUnconfirmed ? { isUnconfirmed } : {}),
    ...(finding === undefined ? {} : { finding, symptoms }),
    url,
  };
}

/** Returns the JSON of a test message. */
export function testMessageFor({ kind, language = 'en' }: Target, sender: Sender, nowMs: number): unknown {
  const text = localize((t) => t.test(sender.title))[language];
  const chat = CHAT_SERVICES[kind];
  if (chat !== undefined) return chat.body(chatText(text, [], sender, language));
  if (kind === 'slack') return { text: escaped(text) };
  if (kind === 'alertmanager')
    return [
      {
        labels: { alertname: 'vivarium-test', ensemble: sender.ensemble, severity: SEVERITIES.advice },
        annotations: { summary: text },
        startsAt: iso(nowMs),
        endsAt: iso(nowMs + 60_000),
        generatorURL: sender.pageUrl,
      },
    ];
  return {
    version: 1,
    state: 'test',
    ensemble: sender.ensemble,
    title: sender.title,
    text,
    url: sender.pageUrl,
  };
}

/** Returns ever shorter choices of lines. A fix is whole or absent, because half of its steps could do harm. */
function choicesOf({ facts, fix }: Details, language: TextLanguage): (readonly ReportLine[])[] {
  const note = fix.length === 0 ? [] : [{ text: localize((t) => t.longFix)[language] }];
  return [[...facts, ...fix], [...facts, ...note], note];
}

function chatMessage(
  chat: ChatService,
  alert: AlertView,
  details: Details,
  sender: Sender,
  language: TextLanguage,
) {
  const heading = alertHeading(alert, language);
  const location = alertLocation(alert, clipped(escapeInvisible(sender.title), TITLE_MAX), language);
  const page = isEvent(alert) ? eventPage(alert) : undefined;
  const texts = choicesOf(details, language).map((lines) =>
    chatText(heading, [location, ...lines.map(plainLine)], sender, language, page),
  );
  return chat.body(texts.find(chat.fits) ?? chatText(heading, [], sender, language, page));
}

/** Every heading begins with "Vivarium", so that a bot can have it as its keyword. */
function chatText(
  heading: string,
  lines: readonly string[],
  sender: Sender,
  language: TextLanguage,
  page = 'health',
): ChatText {
  const link = { text: localize((t) => t.open)[language], url: `${pageOf(sender)}/${page}` };
  return { heading: `[Vivarium] ${clipped(escapeInvisible(heading), HEADING_MAX)}`, lines, link, language };
}

function slackText(
  alert: AlertView,
  details: Details,
  title: string,
  url: string,
  language: TextLanguage,
): string {
  const { level, endedMs, isUnconfirmed } = alert;
  const sign =
    endedMs === null ? SLACK_SIGNS[level] : isUnconfirmed ? ':grey_question:' : ':white_check_mark:';
  const what = `${alertHeading(alert, language)} (${alertLocation(alert, title, language)})`;
  const first = `${sign} ${escaped(escapeInvisible(what))}. <${url}|${localize((t) => t.open)[language]}>`;
  const marked = (line: ReportLine): string => {
    const text = escaped(plainLine(line));
    return line.isCode && !text.includes('```') ? `\`\`\`${text}\`\`\`` : text;
  };
  const texts = choicesOf(details, language).map((lines) => [first, ...lines.map(marked)].join('\n'));
  return texts.find(({ length }) => length <= SLACK_CHARS_MAX) ?? first;
}

/** Shows control characters, so that a name cannot add lines of its own to a message. */
function plainLine({ text, isCode }: ReportLine): string {
  return isCode ? text.split('\n').map(escapeInvisible).join('\n') : escapeInvisible(text);
}

function clipped(text: string, charsMax: number): string {
  const chars = [...text];
  return chars.length <= charsMax ? text : `${chars.slice(0, charsMax - 1).join('')}…`;
}

function pageOf({ pageUrl, ensemble }: Sender): string {
  return `${pageUrl}/c/${encodeURIComponent(ensemble)}`;
}

/** Escapes `&`, `<` and `>`, which Slack would read as markup. */
function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Returns the query string that makes the Metrics page show the time range around `atMs`. */
function momentOf(atMs: number): string {
  return `from=${atMs - BEFORE_MS}&to=${atMs + AFTER_MS}&cursor=${atMs}`;
}

function iso(ms: number): string {
  return new Date(ms).toISOString();
}
