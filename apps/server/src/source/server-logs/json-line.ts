import { parseObject } from '@vivarium/base';

/** A record of a log in JSON, as the lines that a plain layout would have printed. */
export interface JsonRecord {
  /** The host that journald names; '' for other formats. */
  readonly origin: string;
  /** In ISO 8601, or as the layout prints it; '' if there is none. */
  readonly time: string;
  readonly lines: readonly string[];
}

type Fields = Readonly<Record<string, unknown>>;

/** The names that Logstash's encoder, ECS, Log4j's and Logback's JSON layouts, and journald use. */
const NAMES = {
  message: ['formattedMessage', 'message', 'msg', 'MESSAGE'],
  level: ['level', 'log.level', 'severity'],
  thread: ['thread_name', 'threadName', 'thread', 'process.thread.name'],
  time: ['@timestamp', 'timestamp', 'time', 'timeMillis', 'ts'],
  myid: ['myid', 'mdc.myid', 'contextMap.myid'],
  thrown: ['stack_trace', 'stacktrace', 'error.stack_trace', 'exception', 'thrown', 'throwable'],
};
const CAUSES_MAX = 10;

/** Reads a line that is one JSON object with a message; null for any other line. */
export function jsonRecordOf(text: string): JsonRecord | null {
  if (!text.startsWith('{') || !text.endsWith('}')) return null;
  const fields = parseObject(text);
  const message = first(fields, NAMES.message);
  if (fields === null || typeof message !== 'string') return null;
  const [level, thread, myid] = [NAMES.level, NAMES.thread, NAMES.myid].map((names) => scalar(fields, names));
  const head = [myid && `[myid:${myid}]`, level?.toUpperCase(), thread && `[${thread}]`, level && '-'];
  const lines = [[...head.filter(Boolean), filled(message, fields.arguments)].join(' ')];
  lines.push(...traceOf(first(fields, NAMES.thrown), 0));
  return {
    origin: scalar(fields, ['_HOSTNAME']) ?? '',
    time: timeOf(fields),
    lines: lines.flatMap((line) => line.split(/[\r\n]+/)),
  };
}

/** Returns the first of the fields that exists. A name with dots may also stand for nested objects. */
function first(fields: unknown, names: readonly string[]): unknown {
  const field = (within: unknown, name: string): unknown => (within as Fields | null | undefined)?.[name];
  for (const name of names) {
    const value = field(fields, name) ?? name.split('.').reduce(field, fields);
    if (value !== undefined && value !== null) return value;
  }
  return undefined;
}

function scalar(fields: unknown, names: readonly string[]): string | undefined {
  const value = first(fields, names);
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}

/** Logback's own encoder prints the message's pattern and its arguments apart. */
function filled(message: string, values: unknown): string {
  if (!Array.isArray(values)) return message;
  let at = 0;
  return message.replaceAll('{}', () => {
    const value: unknown = values[at++];
    return typeof value === 'string' || typeof value === 'number' ? String(value) : '{}';
  });
}

function timeOf(fields: Fields): string {
  const text = scalar(fields, NAMES.time) ?? '';
  const seconds = scalar(fields, ['instant.epochSecond']);
  const micros = scalar(fields, ['__REALTIME_TIMESTAMP']);
  const ms = seconds ? Number(seconds) * 1_000 : micros ? Number(micros) / 1_000 : Number(text || Number.NaN);
  return Number.isNaN(ms) ? text : (new Date(ms).toJSON() ?? '');
}

/** Returns a stack trace as Java prints it. It is text, an object with the text, or an object for each exception. */
function traceOf(thrown: unknown, depth: number): string[] {
  if (typeof thrown === 'string') return [thrown];
  const text = scalar(thrown, ['stacktrace', 'stack_trace']);
  if (text !== undefined) return [text];
  const name = scalar(thrown, ['name', 'className', 'exception_class']);
  if (name === undefined || depth === CAUSES_MAX) return [];
  const message = scalar(thrown, ['message', 'exception_message']);
  const steps = first(thrown, ['extendedStackTrace', 'stepArray']);
  const frames = Array.isArray(steps)
    ? steps.map(
        (step) => `at ${scalar(step, ['class', 'className'])}.${scalar(step, ['method', 'methodName'])}()`,
      )
    : [typeof steps === 'string' ? steps : ''];
  return [
    `${depth === 0 ? '' : 'Caused by: '}${name}${message === undefined ? '' : `: ${message}`}`,
    ...frames,
    ...traceOf(first(thrown, ['cause']), depth + 1),
  ];
}
