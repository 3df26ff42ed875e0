import assert from 'node:assert/strict';
import type { ActivityPage, HealthView, OutageList, SessionEndEntry } from '@vivarium/contract';
import type { DashboardClient } from '../../../harness/dashboard-client.ts';
import { type Stage, WAVE_HOST } from './stage.ts';

/** The test's own clock reads a change this late at most, because it polls too, ms. */
const TRUTH_MS = 1_000;

/** What Failover, Activity and Health say about the past. */
export async function readPages(api: DashboardClient) {
  const feed = (query: Readonly<Record<string, string>>) =>
    api.get<ActivityPage>('/api/activity', { from: '0', to: '99999999999999', grouped: 'true', ...query });
  const [outages, members, sessions, health] = await Promise.all([
    api.get<OutageList>('/api/activity/outages'),
    feed({ kind: 'members' }),
    feed({ kind: 'sessions', client: `127.0.0.${WAVE_HOST}` }),
    api.get<HealthView>('/api/health'),
  ]);
  const events = members.entries.flatMap((entry) => (entry.kind === 'event' ? entry.facts : []));
  const valuesOf = (rule: string) =>
    health.findings.flatMap((each) =>
      each.rule === rule ? { name: each.subject.name, value: each.value ?? 0 } : [],
    );
  return {
    outages: outages.members,
    stops: events.filter((facts) => facts.what === 'memberDown'),
    elections: events.filter(({ what }) => what === 'elected').length,
    ends: sessions.entries.filter((entry): entry is SessionEndEntry => entry.kind === 'sessionEnd'),
    endCount: sessions.counts.sessions,
    health: {
      restarts: valuesOf('restarts'),
      elections: valuesOf('leader-changes'),
      expired: valuesOf('session-expired'),
    },
  };
}

export type Pages = Awaited<ReturnType<typeof readPages>>;

export function checkOutages({ stops }: Stage, pages: Pages): void {
  assert.deepEqual(
    pages.outages.map(({ name }) => name),
    stops.map(({ name }) => name),
  );
  for (const [at, stop] of stops.entries()) {
    const { startBoundsMs: start, endBoundsMs: end } = pages.outages[at] ?? assert.fail();
    const detail = JSON.stringify({ stop, start, end });
    assert.ok(start.min <= stop.stoppedMs && stop.askedMs <= start.max, detail);
    assert.ok(end !== null && end.min <= stop.servingMs + TRUTH_MS && stop.launchedMs <= end.max, detail);
  }
  assert.deepEqual(
    pages.stops.map(({ name, awayMs }) => ({ name, awayMs })),
    pages.outages.map(({ name, awayMs }) => ({ name, awayMs })),
  );
  const elections = stops.filter(({ wasLeader }) => wasLeader).length;
  assert.equal(pages.elections, elections);
  // Health looks back ten minutes.
  if (Date.now() - (stops[0]?.askedMs ?? 0) > 590_000) return;
  for (const { value } of pages.health.elections) assert.equal(value, elections);
  for (const { name, value } of pages.health.restarts)
    assert.equal(value, stops.filter((stop) => stop.name === name).length);
}

export function checkSessions({ ends: { expired, closed } }: Stage, pages: Pages): void {
  const sum = (values: readonly (number | undefined)[]): number =>
    values.reduce((all: number, n = 1) => all + n, 0);
  assert.equal(sum(pages.ends.map(({ count }) => count)), expired + closed);
  assert.equal(pages.endCount, expired + closed);
  // No client was silent while it was connected, so nothing shows how one of them ended.
  assert.deepEqual([...new Set(pages.ends.map(({ how }) => how))], ['unknown']);
  // A leader that is killed takes its unread count with it.
  const counted = sum(pages.health.expired.map(({ value }) => value));
  assert.ok(counted <= expired, `Health counts ${counted} of ${expired} expiries`);
}
