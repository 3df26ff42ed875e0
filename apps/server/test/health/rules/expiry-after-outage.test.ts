import { outageTime } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { sessionExpired } from '../../../src/health/rules/clients/session-expired.ts';
import { judge, statusOf } from '../rule-bench.ts';

it.each([
  ['a warning soon after an outage', 10_000, 30_000, undefined, 'soon'],
  ['advice long after an outage', 10_000, 200_000, undefined, 'advice'],
  ['advice after a quick election', 300, 30_000, undefined, 'advice'],
  ['a warning after an outage in which Vivarium restarted', 10_000, 30_000, 3_000, 'soon'],
])('reports counted expiries as %s', (_title, lengthMs, atMs, suspendedMs, level) => {
  const counts = [{ id: 'a', fromMs: atMs - 24_000, atMs, count: 2 }];
  const times = { start: outageTime(0), end: outageTime(lengthMs) };
  const facts = {
    sessionEnds: { isObserved: true, expired: [], unknown: [], counts },
    status: statusOf(undefined, { failovers: [{ id: 1, suspendedMs }] }),
    outages: [{ kind: 'ensemble', ending: 'recovered', electionId: 1, ...times }],
  };
  expect(judge(sessionExpired, facts, atMs).findings).toMatchObject([{ level, value: 2 }]);
});

it.each([
  [90_000, 102_000, 'soon'],
  [90_000, 102_001, 'advice'],
  [6_000, 18_000, 'soon'],
  [6_000, 18_001, 'advice'],
])('with a timeout of %i ms, reports expiries at %i ms as %s', (longestTimeoutMs, atMs, level) => {
  const counts = [{ id: 'a', fromMs: atMs, atMs, count: 2 }];
  const facts = {
    sessionEnds: { isObserved: true, expired: [], unknown: [], counts },
    sessionCoverage: [{ sinceMs: 0, atMs, longestTimeoutMs }],
    status: statusOf(),
    outages: [{ kind: 'ensemble', ending: 'recovered', start: outageTime(0), end: outageTime(10_000) }],
  };
  expect(judge(sessionExpired, facts, atMs).findings).toMatchObject([{ level }]);
});
