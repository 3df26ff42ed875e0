import { causeSentence, outageRow, outageText } from '@vivarium/base';
import type { ActivityEntry, FailoverView, MemberOutage, OutageClients } from '@vivarium/contract';
import { timeOf } from '../../shared/activity/entry-key.ts';
import { type FeedTexts, feedLine } from '../../shared/activity/feed/feed-line.ts';
import { namesOf } from '../../shared/failover/mark-sentence.ts';
import { formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { clientNotes, periodText } from './clients-text.ts';
import type { FailoverTranslate } from './en.ts';
import type { ElectionStep } from './explanation.ts';

/** The parts of the Markdown that describe an election or a member's outage. */
export interface IncidentDescription {
  readonly summary: string;
  readonly timeline: readonly string[];
  /** When a later outage began that this record does not describe; null if there is none. */
  readonly laterOutageMs: number | null;
}

export interface Incident extends IncidentDescription {
  /** The name of the ensemble. */
  readonly label: string;
  readonly clients: OutageClients;
  readonly link: string;
}

export function describeElection(
  view: FailoverView,
  steps: readonly ElectionStep[],
  laterOutageMs: number | null,
  planned: string,
  t: FeedTexts['t'],
  tFailover: FailoverTranslate,
): IncidentDescription {
  const { summary } = view;
  const took = outageText(summary, t);
  const what = t('failover.heading', { what: causeSentence(summary, namesOf(view), t) });
  const timeline = steps
    .filter(({ about }) => about !== 'later')
    .map(({ tMs, text }) => {
      const time = tMs === undefined ? '' : `${formatTime(summary.startedAtMs + tMs)} · `;
      return time + text;
    });
  return {
    summary: what + (took === null ? '' : tFailover('heading.outage', { took })) + planned,
    timeline,
    laterOutageMs,
  };
}

export function describeOutage(
  outage: MemberOutage,
  planned: string,
  t: FeedTexts['t'],
  tFailover: FailoverTranslate,
): IncidentDescription {
  const { text, detail } = outageRow(outage, { t, tFailover });
  return {
    summary: (detail === '' ? text : `${text} · ${detail}`) + planned,
    timeline: [],
    laterOutageMs: null,
  };
}

/** Writes an incident for a ticket or a chat: the summary, the timeline, what happened to the clients, and a link. */
export function incidentMarkdown(incident: Incident, texts: FeedTexts, tFailover: FailoverTranslate): string {
  const { label, summary, timeline, laterOutageMs, clients, link } = incident;
  const { t, feed } = texts;
  const blocks = [
    `## ${literal(tFailover('markdown.title', { label, time: formatTimestamp(clients.fromMs) }))}`,
    laterOutageMs === null ? '' : tFailover('earlier', { time: formatTimestamp(laterOutageMs) }),
    literal(summary),
    timeline.length === 0 ? '' : `### ${t('failover.marks')}`,
    timeline.map((line, index) => `${index + 1}. ${literal(line)}`).join('\n'),
    `### ${tFailover('period')}`,
    periodText(clients, tFailover, formatTimestamp),
    clientNotes(clients, tFailover).join(t('between.sentences')),
    clients.entries.map((entry) => `- ${formatTime(timeOf(entry))} · ${rowOf(entry, texts)}`).join('\n'),
    `${literal(feed('export.zone', { zone: Intl.DateTimeFormat().resolvedOptions().timeZone }))} [${tFailover('markdown.link')}](<${link}>)`,
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function rowOf(entry: ActivityEntry, texts: FeedTexts): string {
  const { text, name, detail, origin } = feedLine(entry, texts);
  const sentence = text.split('\0').map(literal).join(codeSpan(name));
  return [sentence, literal(detail), literal(origin)].filter((part) => part !== '').join(' · ');
}

/** Keeps names that clients have chosen from becoming markup, links or mentions. */
function literal(text: string): string {
  return escapeInvisible(text).replace(/[\\`*_[\]<>|~&#@$]|:(?=\/\/)|(?<=\bwww)\./g, '\\$&');
}

function codeSpan(text: string): string {
  const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  const padding = longest > 0 ? ' ' : '';
  return `${fence}${padding}${escapeInvisible(text)}${padding}${fence}`;
}
