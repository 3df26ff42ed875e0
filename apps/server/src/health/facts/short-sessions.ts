import { setTimeout as delay } from 'node:timers/promises';
import { hostOf } from '@vivarium/contract';
import { isOwnTimeout } from '../../source/connection/own-sessions.ts';
import type { ConnectionLine } from '../../source/four-letter/parse-cons.ts';
import { CONNECTIONS } from '../../source/sessions/session-sources.ts';
import type { LiveSource } from '../../source/source.ts';
import type { Collector } from '../engine/collector.ts';
import { cons } from './commands.ts';
import { type ConnectStep, connects, sustainedRate } from './connects.ts';

/** Below this many sessions a minute, `cons` would hardly ever list one. */
const SAMPLED_FROM = 120;
const SAMPLES = 8;
const APART_MS = 40;
/** With more connections than this, repeating `cons` would burden the members. */
const CONNECTIONS_MAX = 2_000;
/** Time until the next samples while no host is known, and after one is, ms. */
const AGAIN_MS = { hurried: 3_000, watched: 60_000, rest: 300_000, known: 600_000 };
/** A host is named once this many of its sessions were seen to come and go. */
const SEEN_MIN = 2;

export interface ShortSessions {
  /** Sessions that were opened and closed; null while the time is too short for a rate. */
  readonly rate: ReturnType<typeof sustainedRate>;
  /** The hosts whose short sessions were seen, most first. */
  readonly hosts: readonly string[];
}

/**
 * The rate at which sessions come and go. A session of a few milliseconds is rarely in one answer to `cons`, so at a high
 * rate the command is repeated until it shows the hosts.
 */
export const shortSessions: Collector<ShortSessions> = {
  name: 'short-sessions',
  cost: 'commands',
  open({ source }, follow) {
    const [attempts, listed] = [follow(connects), follow(cons)];
    let seen: readonly string[] = [];
    let sampledMs = Number.NEGATIVE_INFINITY;
    return {
      everyMs: 0,
      read({ nowMs, pace }) {
        const { value: steps, gaps = [] } = attempts();
        if (steps === undefined) return { gaps };
        const rate = sustainedRate(steps, shortIn);
        const isHigh = rate !== null && rate.perMinute >= SAMPLED_FROM;
        if (!isHigh && nowMs - sampledMs > AGAIN_MS.known) seen = [];
        const hosts = hostsOf(seen);
        const lines = listed().value?.flatMap(({ value }) => value);
        const isDue = nowMs - sampledMs >= AGAIN_MS[hosts.length > 0 ? 'known' : pace];
        if (!isHigh || !isDue || lines === undefined || lines.length > CONNECTIONS_MAX)
          return { value: { rate, hosts }, gaps };
        sampledMs = nowMs;
        return sample(source, lines).then((more) => {
          seen = hosts.length > 0 && hostsOf(more).length > 0 ? more : [...seen, ...more].slice(-100);
          return { value: { rate, hosts: hostsOf(seen) }, gaps };
        });
      },
    };
  },
};

function shortIn(steps: readonly ConnectStep[]): number {
  const sum = (of: (step: ConnectStep) => number): number => steps.reduce((all, step) => all + of(step), 0);
  const requested = sum(({ requests, resumed }) => requests - resumed);
  const isCounted = steps.some(({ closed }) => closed !== null);
  // Opening and closing a session are two writes.
  return Math.min(
    requested,
    isCounted ? sum(({ closed }) => closed ?? 0) : sum(({ updates }) => updates) >> 1,
  );
}

/** Returns the host of each session that is neither in `earlier` nor in the last sample. */
async function sample(
  { sessions, writer }: LiveSource,
  earlier: readonly ConnectionLine[],
): Promise<string[]> {
  const passing = new Map<bigint, ConnectionLine>();
  let last: ConnectionLine[] = [];
  for (let index = 0; index < SAMPLES; index++) {
    const { replies, blind } = await sessions.fourLetter.askAll(CONNECTIONS);
    if (blind.some(({ line }) => line === null)) return [];
    last = replies.flatMap(({ list }) => list);
    for (const line of last) passing.set(line.session, line);
    await delay(APART_MS);
  }
  for (const { session } of [...earlier, ...last]) passing.delete(session);
  return [...passing.values()]
    .filter(({ session, timeoutMs }) => !isOwnTimeout(timeoutMs) && !writer.clients.hasOpened(session))
    .map(({ address }) => hostOf(address));
}

function hostsOf(seen: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const host of seen) counts.set(host, (counts.get(host) ?? 0) + 1);
  return [...counts]
    .sort(([, a], [, b]) => b - a)
    .flatMap(([host, count]) => (count >= SEEN_MIN ? host : []));
}
