import { parseObject } from '@vivarium/base';
import { jsonRecordOf } from './json-line.ts';

/** A time in a log. */
export interface LogTime {
  /** Milliseconds since 1970. Without a zone, the written time is read as UTC. */
  readonly ms: number;
  readonly hasZone: boolean;
}

/** A line of a server, without what a container runtime or syslog put in front of it. */
export interface LogLine {
  /** The container, pod or host that the prefix names; '' if there is none. */
  readonly origin: string;
  /** The time in the prefix. */
  readonly time: LogTime | null;
  readonly text: string;
}

/** Longer lines are cut, which also bounds the time that patterns take. */
const LINE_MAX = 2_000;
/** A record in JSON has its whole stack trace on one line. */
const RECORD_MAX = 100_000;
const TIME =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,9}))?(?:(Z)| ?([+-]\d\d):?(\d\d)\b)?/;
const ZONED = String.raw`\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d)`;
const LEVEL = String.raw`(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b`;
// biome-ignore lint/suspicious/noControlCharactersInRegex: colours start with an escape character
const COLOUR = /\u001b\[[\d;]*m/g;
/** Lines that were copied from a web page or a chat have such characters. */
const SPECIAL_SPACE = /\p{Zs}/gu;
const ZERO_WIDTH = /[\u200b\u2060\ufeff]/g;

/** Prefixes in the order in which they can be stacked. */
const PREFIXES: readonly RegExp[] = [
  // journalctl and syslog. Their short form has no year, so it is no time, and its month is localized: `Dec`, `12月`.
  new RegExp(
    String.raw`^(?:\d{0,2}\p{L}{1,5}\.? +\d+ [\d:.]{8,}|(?<time>${ZONED})) (?!${LEVEL})(?<origin>[\w.-]+) [\w.@/-]+(?:\[\d+\])?:(?: |$)`,
    'u',
  ),
  // kubectl logs --prefix
  /^\[pod\/(?<origin>[^/\]]+)[^\]]*\] ?/,
  // docker compose logs
  new RegExp(String.raw`^(?!${LEVEL})(?<origin>[a-zA-Z][\w.@-]*) +\| ?`),
  // --timestamps, and the files of containerd and CRI-O. Our own server writes such a time before the level.
  new RegExp(`^(?<time>${ZONED})(?! ${LEVEL})(?: std(?:out|err) [FP])?(?: |$)`),
];

/** Lines that journalctl adds to the entries. They have no prefix, so they would count as another origin. */
const JOURNAL_REMARK = /^-- (?:Logs begin|Journal begins|Boot|Reboot|No entries) .*--$/;

const ANY_LEVEL = new RegExp(String.raw`\b${LEVEL}`);

/** Returns the first word such as WARN in a text, as the layouts of all servers print it; null if there is none. */
export function levelIn(text: string): string | null {
  return ANY_LEVEL.exec(text)?.[0] ?? null;
}

/** Returns the first date and time in a text. */
export function timeIn(text: string): LogTime | null {
  const match = TIME.exec(text);
  if (match === null) return null;
  const [, year, month, day, clock, fraction = '', utc, hours, minutes] = match;
  const zone = hours === undefined ? 'Z' : `${hours}:${minutes}`;
  const ms = Date.parse(`${year}-${month}-${day}T${clock}.${fraction.padEnd(3, '0').slice(0, 3)}${zone}`);
  return Number.isNaN(ms) ? null : { ms, hasZone: utc !== undefined || hours !== undefined };
}

/**
 * Removes colours and the prefixes of Docker, Kubernetes and journald from a line. A record in JSON becomes several
 * lines if it has a stack trace.
 */
export function unwrapLine(raw: string): LogLine[] {
  const docker = fromDockerJson(raw);
  let { time } = docker;
  let text = cleaned(docker.text.slice(0, RECORD_MAX));
  if (JOURNAL_REMARK.test(text)) return [];
  let origin = '';
  for (const prefix of PREFIXES) {
    const match = prefix.exec(text.slice(0, LINE_MAX));
    if (match === null) continue;
    origin = match.groups?.origin ?? origin;
    time = timeIn(match.groups?.time ?? '') ?? time;
    text = text.slice(match[0].length).trimStart();
  }
  const record = jsonRecordOf(text);
  const wrapping = { origin: origin || (record?.origin ?? ''), time: time ?? timeIn(record?.time ?? '') };
  return (record?.lines.map(cleaned) ?? [text]).map((line) => ({
    ...wrapping,
    text: line.slice(0, LINE_MAX),
  }));
}

function cleaned(text: string): string {
  return text.replace(COLOUR, '').replace(SPECIAL_SPACE, ' ').replace(ZERO_WIDTH, '').trim();
}

/** Unpacks a line of Docker's json-file driver; returns any other line as it is. */
function fromDockerJson(raw: string): { text: string; time: LogTime | null } {
  const fields = raw.startsWith('{"log":"') ? parseObject(raw) : null;
  if (fields === null) return { text: raw, time: null };
  return { text: String(fields.log), time: timeIn(String(fields.time)) };
}
