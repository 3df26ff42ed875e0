import { boundsText, lastedText } from '@vivarium/base';
import { expect, it } from 'vitest';
import { liveChart, recordedChart } from '../../../src/pages/failover/chart.ts';
import { timeAxis } from '../../../src/pages/failover/time-axis.ts';
import { candidateAt } from '../../../src/pages/failover/votes.ts';
import { english } from '../../english.ts';
import { ensemble, lost } from '../ensemble/members.ts';
import { summary, whole } from './failovers.ts';

it('a replay blocks writes for exactly the outage, also if that began before the election', () => {
  const view = { ...whole, summary: { ...summary, gapSinceMs: 8_000, gapMs: 2_412 } };
  const axis = timeAxis([view], false, 0);
  const input = { ensemble: ensemble(), view, axis, showsPhases: false };
  const states = [-2_001, -2_000, 411, 412].map((tMs) => recordedChart(input, tMs).writeState);
  expect(states).toEqual(['writable', 'blocked', 'blocked', 'writable']);
  expect([axis.fromTMs, axis.toTMs]).toEqual([-2_000, 412]);
  expect(axis.timeAt(axis.placeOf(100))).toBeCloseTo(100);
});

it('the axis of a running election reaches the present', () => {
  const running = { ...summary, state: 'running', endedAtMs: null, gapMs: null } as const;
  expect(timeAxis([{ ...whole, summary: running }], false, 17_000).toTMs).toBe(7_000);
});

it('the live chart blocks writes without a quorum and during an outage, and knows nothing without news', () => {
  const stalled = ensemble({ standing: { ...ensemble().standing, gapSinceMs: 5 } });
  for (const shown of [lost(), stalled]) {
    expect([null, 7].map((lostAtMs) => liveChart(shown, 9, lostAtMs).writeState)).toEqual([
      'blocked',
      'unknown',
    ]);
  }
});

it('a replay shows the last vote that a member has sent until then', () => {
  const vote = { leader: 3, zxid: '0x600001a00', epoch: 6 };
  const later = { n: 6, tMs: 20, member: 2, kind: 'voteSent', to: 3, round: 12, vote } as const;
  const view = { ...whole, marks: [...whole.marks, later] };
  expect([11, 12, 19, 20].map((tMs) => candidateAt(view, 2, tMs))).toEqual([null, 2, 2, 3]);
  expect(candidateAt(view, 3, 20)).toBeNull();
});

it('rounds the bounds of an outage outwards, and its length so far down', () => {
  expect(boundsText({ min: 1_290, max: 2_310 }, english)).toContain('1.2 s and 2.4 s');
  expect(boundsText({ min: 61_900, max: 62_100 }, english)).toContain('1 min 1 s and 1 min 3 s');
  expect(boundsText({ min: 631_000, max: 633_000 }, english)).toContain('10 min and 11 min');
  expect(lastedText(7_900, english)).toBe('7 s');
});

it('the axis of an election marks the time of the clients’ return as compressed', () => {
  const clientCounts = [{ sinceMs: summary.startedAtMs + 20_000, count: 5 }];
  const view = { ...whole, lanes: whole.lanes.map((lane) => ({ ...lane, clientCounts })) };
  const { compressed, toTMs } = timeAxis([view], false, 0);
  expect(compressed).toEqual([{ fromTMs: toTMs, toTMs: 20_000 }]);
  expect(timeAxis([whole], false, 0).compressed).toEqual([]);
});
