import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AlertView, Finding } from '@vivarium/contract';
import { DAY_MS, MINUTE_MS } from '@vivarium/timeline';
import { expect, it, onTestFinished } from 'vitest';
import type { Author } from '../../../src/base/author.ts';
import { Notifier } from '../../../src/health/alerts/notifier.ts';
import type { Collector, Reading } from '../../../src/health/engine/collector.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import { MuteStore } from '../../../src/health/engine/mutes.ts';
import { sessionEnds } from '../../../src/health/facts/session-ends.ts';
import { status } from '../../../src/health/facts/status.ts';
import { sessionExpired } from '../../../src/health/rules/clients/session-expired.ts';
import { ComparedRunner } from '../compared-runner.ts';
import { settingOf, statusOf } from '../rule-bench.ts';

/** Judges expired sessions. A host is given by the end of its address. */
async function expiries(pendingMs = 0, seenMsOf: (host: number) => number = () => 0) {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-clients-'));
  const audit = { beginControl: async () => 1, end: async () => undefined };
  const mutes = await MuteStore.open({ dir, audit, connection: () => 'test', wallMs: () => 0 });
  onTestFinished(async () => {
    await mutes.close();
    await rm(dir, { recursive: true });
  });
  const checks = new ComparedRunner([
    { ...settingOf({ ...sessionExpired, pendingMs }), alertAfterMs: pendingMs },
  ]);
  const notifier = new Notifier();
  const alerts: AlertView[] = [];
  let nowMs = 0;
  const endOf = (silence: string) => (n: number) => ({
    alias: `s-${n}`,
    host: `10.1.0.${n}`,
    wasSilent: silence === 'open',
    reportedBy: 'tap',
    fromMs: nowMs + seenMsOf(n),
    atMs: nowMs + seenMsOf(n),
    timeoutMs: 30_000,
    ephemerals: 1,
  });
  function afterMinute(frozen: readonly number[], killed: readonly number[] = []) {
    nowMs += MINUTE_MS;
    const ends = [...frozen.map(endOf('open')), ...killed.map(endOf('closed'))];
    const facts = new Map<unknown, unknown>([
      [sessionEnds, { isObserved: true, expired: ends, unknown: [], counts: [], own: 0 }],
      [status, statusOf()],
    ]);
    const latest = <T>(each: Collector<T>): Reading<T> =>
      facts.has(each) ? { value: facts.get(each) as T } : {};
    const results = checks.step(latest, nowMs, mutes.ofUnit);
    const health = healthOf({ results, muteOf: mutes.of, isUnreachable: false });
    alerts.push(...notifier.step(results, { ...health, checkedAtMs: nowMs }).map(({ alert }) => alert));
    return health;
  }
  function mute(finding: Finding) {
    const { id, units = [] } = finding;
    return mutes.mute(finding, { id, units, reason: 'known', forMs: DAY_MS }, { who: 'ann' } as Author);
  }
  return { afterMinute, mute, alerts };
}

it('reports a client that breaks after the summary of other clients was muted, unless it is only advice', async () => {
  const { afterMinute, mute, alerts } = await expiries();
  await mute(afterMinute([1, 2]).findings[0]!);
  expect(afterMinute([1, 2], [9]).verdict.state).toBe('healthy');
  const { verdict, findings } = afterMinute([1, 2, 3], [9]);
  expect(verdict.state).toBe('soon');
  expect(findings[0]).toMatchObject({ id: 'session-expired many', mute: null, units: ['10.1.0.3'] });
  expect(alerts.at(-1)?.newUnits?.names).toEqual(['10.1.0.3']);
});

it('keeps the alert and the mute of a group of clients while other groups and its first host leave', async () => {
  const { afterMinute, mute, alerts } = await expiries(0, (host) => Math.floor(host / 10) * 5 * MINUTE_MS);
  const summaryOf = (hosts: number[]) =>
    afterMinute(hosts).findings.find(({ units }) => units?.includes('10.1.0.13'))!;
  const first = summaryOf([1, 2, 11, 12, 13]);
  await mute(first);
  for (const hosts of [
    [11, 12, 13],
    [12, 13],
    [12, 13],
    [12, 13, 21, 22],
    [12, 13, 21, 22],
  ])
    expect(summaryOf(hosts)).toMatchObject({ id: first.id, mute: { reason: 'known' } });
  expect(alerts.filter(({ endedMs }) => endedMs !== null).map(({ about }) => about)).toEqual(['many']);
});

it('doubles the pause between the messages about a changing crowd of clients', async () => {
  const { afterMinute, alerts } = await expiries();
  const minutes = Array.from({ length: 120 }, (_, minute) => minute).filter((minute) => {
    afterMinute([minute, minute + 1]);
    return alerts.splice(0).length > 0;
  });
  expect(minutes).toEqual([0, 1, 3, 7, 15, 31, 63]);
});

it('reports a crowd that has lasted, although none of its clients has', async () => {
  const { afterMinute } = await expiries(3 * MINUTE_MS);
  const states = [0, 2, 4, 6, 8].map((n) => afterMinute([n, n + 1]).verdict.state);
  expect(states).toEqual(['checking', 'checking', 'checking', 'soon', 'soon']);
});
