import { join } from 'node:path';
import { HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import type { SampleValues } from '../../apps/server/src/history/series/member-sample.ts';
import { Recorder } from '../../apps/server/src/history/series/recorder.ts';

const MEMBERS = ['zk-1', 'zk-2', 'zk-3', 'zk-4'];

/**
 * Times of a simulated incident, in hours before the end of the recorded day. The disk of zk-2 becomes slow, then zk-2
 * stops and zk-3 becomes the leader, then zk-2 returns. The last two are far enough apart for both labels to
 * fit on the time axis, wherever the steps of the chart begin.
 */
export const INCIDENT = { slowFrom: 11, stops: 7.5, returns: 6.4 } as const;

/**
 * Writes a day of synthetic metrics for the embedded ensemble before it starts: one sample a minute, and one every
 * ten seconds in the last hour.
 */
export async function recordDay(dataDir: string, nowMs: number): Promise<void> {
  const dir = join(dataDir, 'ensembles', 'local', 'metrics');
  let atMs = nowMs - 24 * HOUR_MS;
  const recorder = new Recorder({
    dir,
    wallMs: () => atMs,
    log: (text) => {
      throw new Error(text);
    },
  });
  for (; atMs < nowMs; atMs += nowMs - atMs > HOUR_MS ? MINUTE_MS : 10_000) {
    const hoursAgo = (nowMs - atMs) / HOUR_MS;
    await Promise.all(MEMBERS.map((name, at) => recorder.write(name, atMs, figures(at, hoursAgo))));
  }
  await recorder.close();
}

function figures(member: number, hoursAgo: number): SampleValues {
  const { slowFrom, stops, returns } = INCIDENT;
  const isAway = member === 1 && hoursAgo <= stops && hoursAgo > returns;
  if (isAway) return {};
  const leader = hoursAgo > stops ? 1 : 2;
  const day = 1 + Math.cos((hoursAgo / 12) * Math.PI);
  const noise = Math.abs(Math.sin(hoursAgo * 977 + member * 13));
  const isSlow = member === 1 && hoursAgo <= slowFrom && hoursAgo > stops;
  const slow = isSlow ? ((slowFrom - hoursAgo) / (slowFrom - stops)) ** 1.3 * (0.8 + 0.3 * noise) : 0;
  const hours = 24 - hoursAgo;
  const since = member === 1 && hoursAgo <= returns ? returns - hoursAgo : 100 + hours;
  return {
    latencyMs: 0.8 + 0.5 * day + 0.4 * noise + 46 * slow,
    answerMs: 1 + noise,
    outstanding: Math.round(day * noise + 18 * slow),
    connections: Math.round(40 + 10 * day + member),
    fsyncMs: 3.8 + day + noise + 134 * slow,
    openFiles: Math.round(780 + 110 * member + 120 * day),
    openFilesMax: 4_096,
    lag: member === leader ? 0 : Math.round(2 * noise),
    jvmPauseMs: 9 + 7 * day + (noise > 0.98 ? 36 : 6 * noise),
    busiestHost: Math.round(27 + 8 * day + 3 * noise),
    busiestHostMax: 60,
    znodes: Math.round(43_180 + 80 * hours + 60 * day),
    dataBytes: Math.round(61_200_000 + 100_000 * hours),
    watches: Math.round(3_000 + 170 * day + 20 * noise),
    ephemerals: Math.round(160 + 10 * day),
    sessions: Math.round(140 + 10 * day),
    writesPerSecond: 22 + 17 * day + 3 * noise,
    leads: member === leader ? 1 : 0,
    uptimeMs: HOUR_MS * since,
    largestZnodeBytes: 398_000,
  };
}
