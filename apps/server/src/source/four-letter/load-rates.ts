import { readNumber } from '@vivarium/observe';
import type { ConnectionLine } from './parse-cons.ts';

/** An answer of one member, and when it arrived. */
interface TimedReply<T> {
  readonly atMs: number;
  readonly value: T;
}

export interface ConnectionRate {
  /** The connection in the later answer. */
  readonly line: ConnectionLine;
  /** Requests a second, pings included. Null if the connection is new or its counters were reset. */
  readonly perSecond: number | null;
}

export interface NamespaceRate {
  readonly reads: number;
  readonly writes: number;
}

/** Requests a second, by top-level path such as `/shop`. */
export type NamespaceRates = ReadonlyMap<string, NamespaceRate>;

type Metrics = ReadonlyMap<string, string>;

/** The names of the default metrics provider, and those of the Prometheus provider. */
const DEFAULT_NAME = /^zk_cnt_(?<top>.+)_(?<kind>read|write)_per_namespace$/;
const PROMETHEUS_NAME = /^zk_(?<kind>read|write)_per_namespace_count\{key="(?<top>.+)",?\}$/;
/** Servers that count by namespace have this summary, even before their first read. */
const READ_SUMMARIES = ['zk_cnt_readlatency', 'zk_readlatency_count'];

/** Returns the rate of each connection in `after`, from two answers of the same member to `cons`. */
export function connectionRates(
  before: TimedReply<readonly ConnectionLine[]>,
  after: TimedReply<readonly ConnectionLine[]>,
): ConnectionRate[] {
  const seconds = (after.atMs - before.atMs) / 1_000;
  const earlier = new Map(before.value.map((line) => [line.session, line]));
  return after.value.map((line) => {
    const old = earlier.get(line.session);
    // `crst` sets `est` to the present, so this also detects a reset after which the counter has passed its old value.
    const isSame = old?.address === line.address && old.establishedMs === line.establishedMs;
    const rise =
      isSame && old.received !== null && line.received !== null ? line.received - old.received : -1;
    return { line, perSecond: rise < 0 || seconds <= 0 ? null : rise / seconds };
  });
}

/** Whether the member counts requests by top-level znode, as ZooKeeper does from 3.6 on. */
export function countsNamespaces(metrics: Metrics): boolean {
  return READ_SUMMARIES.some((name) => metrics.has(name)) || namespaceCounts(metrics).size > 0;
}

/**
 * Returns the reads that one member served and the writes that it applied, from two of its answers to `mntr`. Null if
 * it does not count them, or was restarted in between. Failed writes count in no namespace.
 */
export function namespaceRates(
  before: TimedReply<Metrics>,
  after: TimedReply<Metrics>,
): NamespaceRates | null {
  const seconds = (after.atMs - before.atMs) / 1_000;
  if (seconds <= 0 || !countsNamespaces(before.value) || !countsNamespaces(after.value)) return null;
  const uptime = ({ value }: TimedReply<Metrics>): number => readNumber(value.get('zk_uptime')) ?? 0;
  const [earlier, later] = [namespaceCounts(before.value), namespaceCounts(after.value)];
  if (uptime(after) < uptime(before)) return null;
  const rates = new Map<string, NamespaceRate>();
  for (const [path, counts] of later) {
    // A metric appears with its first request.
    const old = earlier.get(path) ?? { reads: 0, writes: 0 };
    const [reads, writes] = [counts.reads - old.reads, counts.writes - old.writes];
    if (reads < 0 || writes < 0) return null;
    rates.set(path, { reads: reads / seconds, writes: writes / seconds });
  }
  return rates;
}

/**
 * Combines the rates of members. Reads add up. Every member applies every write, so writes are the median, which one
 * member that is behind or catching up does not change.
 */
export function ensembleRates(members: readonly NamespaceRates[]): NamespaceRates {
  const paths = new Set(members.flatMap((rates) => [...rates.keys()]));
  return new Map(
    [...paths].map((path) => {
      const reads = members.reduce((sum, rates) => sum + (rates.get(path)?.reads ?? 0), 0);
      const writes = members.map((rates) => rates.get(path)?.writes ?? 0).sort((a, b) => a - b);
      return [path, { reads, writes: writes[writes.length >> 1] ?? 0 }];
    }),
  );
}

function namespaceCounts(metrics: Metrics): Map<string, NamespaceRate> {
  const counts = new Map<string, NamespaceRate>();
  for (const [name, text] of metrics) {
    if (!name.includes('_per_namespace')) continue;
    const { top, kind } = (DEFAULT_NAME.exec(name) ?? PROMETHEUS_NAME.exec(name))?.groups ?? {};
    const count = readNumber(text);
    if (top === undefined || count === null) continue;
    const path = `/${top}`;
    counts.set(path, {
      reads: 0,
      writes: 0,
      ...counts.get(path),
      [kind === 'read' ? 'reads' : 'writes']: count,
    });
  }
  return counts;
}
