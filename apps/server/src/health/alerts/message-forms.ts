import type { AlertDestinationKind, AlertView } from '@vivarium/contract';
import { alertText } from './alert-text.ts';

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

/** Returns the JSON of a message about a problem in the form that the destination expects. */
export function messageFor(
  kind: AlertDestinationKind,
  alert: AlertView,
  sender: Sender,
  nowMs: number,
): unknown {
  const text = alertText(alert);
  const url = `${sender.pageUrl}/c/${encodeURIComponent(sender.ensemble)}/metrics?${momentOf(alert.sinceMs)}`;
  const { rule, about, value, sinceMs, endedMs } = alert;
  if (kind === 'slack') return { text: slackText(text, alert, sender.title, url) };
  if (kind === 'alertmanager')
    return [
      {
        labels: {
          alertname: `vivarium-${rule}`,
          ensemble: sender.ensemble,
          ...(about === null ? {} : { member: about }),
        },
        annotations: { summary: text, ensemble: sender.title },
        startsAt: iso(sinceMs),
        endsAt: iso(endedMs ?? nowMs + ALERTMANAGER_KEEPS_MS),
        generatorURL: url,
      },
    ];
  return {
    version: 1,
    state: endedMs === null ? 'firing' : 'resolved',
    rule,
    ensemble: sender.ensemble,
    title: sender.title,
    about,
    value,
    text,
    since: iso(sinceMs),
    ended: endedMs === null ? null : iso(endedMs),
    url,
  };
}

/** Returns the JSON of a test message. */
export function testMessageFor(kind: AlertDestinationKind, sender: Sender, nowMs: number): unknown {
  const text = `Test message from Vivarium for ${sender.title}`;
  if (kind === 'slack') return { text: escaped(text) };
  if (kind === 'alertmanager')
    return [
      {
        labels: { alertname: 'vivarium-test', ensemble: sender.ensemble },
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

function slackText(text: string, { sinceMs, endedMs }: AlertView, title: string, url: string): string {
  const minutes = endedMs === null ? 0 : Math.max(1, Math.round((endedMs - sinceMs) / 60_000));
  const what =
    endedMs === null ? `:red_circle: ${escaped(text)}` : `:white_check_mark: Resolved: ${escaped(text)}`;
  const lasted = endedMs === null ? `since ${iso(sinceMs)}` : `after ${minutes} min`;
  return `${what} (${escaped(title)}, ${lasted}). <${url}|Open Vivarium>`;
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
