import { EMPTY_VIEW, MINUTE_MS, type Outage, type SessionRecords } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { type IncidentRecords, IncidentTotals } from '../../../src/history/series/incident-totals.ts';

const START_MS = 1_000_000;
const LED = { kind: 'led', leader: 1 };
const exactly = (atMs: number) => ({ atMs, min: atMs, max: atMs });

function outage(id: string, fromMs: number, lengthMs: number | null): Outage {
  const end = lengthMs === null ? null : exactly(fromMs + lengthMs);
  return {
    id,
    revision: 1,
    kind: 'ensemble',
    member: '',
    start: exactly(fromMs),
    end,
    lengthMs,
    electionId: 1,
  };
}

function open(initial: object = {}) {
  const state = {
    nowMs: START_MS,
    view: { verdict: LED, ...initial } as object,
    sessions: { ends: [], expiries: [] } as SessionRecords,
    seesExpiries: true,
    missed: [] as ReturnType<IncidentRecords['missedElections']>,
  };
  const totals = new IncidentTotals({
    view: () => ({ ...EMPTY_VIEW, ...state.view }),
    sessions: () => state.sessions,
    seesExpiries: () => state.seesExpiries,
    missedElections: () => state.missed,
    wallMs: () => state.nowMs,
  });
  const after = (ms: number, view: object = {}) => {
    state.nowMs += ms;
    state.view = { ...state.view, ...view };
    return totals.update();
  };
  return { state, after };
}

it('reports no totals for an ensemble that has never been seen', () => {
  const { state, after } = open({ verdict: EMPTY_VIEW.verdict });
  state.seesExpiries = false;
  expect(after(1_000)).toEqual({ downtimeMs: null, expiredSessions: null, lastFailoverMs: null });
});

it('never lowers the downtime when an outage is corrected or dropped', () => {
  const { after } = open();
  expect(after(20_000, { outages: [outage('a', START_MS, 12_000)] }).downtimeMs).toBe(12_000);
  expect(after(1_000, { outages: [outage('a', START_MS, 11_000)] }).downtimeMs).toBe(12_000);
  expect(after(9_000, { outages: [outage('b', START_MS + 22_000, 5_000)] }).downtimeMs).toBe(16_000);
  expect(after(1_000, { outages: [] }).downtimeMs).toBe(16_000);
});

it('counts only the part of an outage that lies in this run', () => {
  const [old, continued] = [outage('old', 0, 9_000), outage('open', START_MS - 60_000, null)];
  const { after } = open({ outages: [old, continued] });
  expect(after(9_000, { outages: [old, outage('open', START_MS - 60_000, 65_000)] }).downtimeMs).toBe(5_000);
});

it('adds only the lower bound of an outage that Failover tells by that bound', () => {
  const { after } = open();
  const record = {
    id: 1,
    cause: { kind: 'leaderLost' },
    state: 'ended',
    lanes: [],
    marks: [],
    gapMs: 18_800,
  };
  const failovers = [{ ...record, gapBoundsMs: { min: 7_100, max: 19_400 } }];
  expect(after(30_000, { failovers, outages: [outage('a', START_MS, 18_800)] }).downtimeMs).toBe(7_100);
});

it('counts an open outage only while the ensemble is known to have no quorum', () => {
  const { after } = open();
  const verdict = { kind: 'noQuorum', voters: 3, needed: 2, reachable: 1 };
  expect(after(8_000, { verdict, outages: [outage('a', START_MS, null)] }).downtimeMs).toBe(8_000);
  expect(after(60_000, { verdict: EMPTY_VIEW.verdict }).downtimeMs).toBe(8_000);
});

it("counts each expiry once, without Vivarium's own and withdrawn ones, also after its record is dropped", () => {
  const { state, after } = open();
  const period = { fromMs: START_MS, atMs: START_MS + 5_000 };
  const end = { ...period, revision: 1, evidence: [], clients: [] };
  const counted = { ...period, id: 'count', count: 5 };
  state.sessions = { ends: [], expiries: [counted, { ...period, id: 'uncommitted', count: 38 }] };
  expect(after(10_000).expiredSessions).toBe(0);
  state.sessions = {
    expiries: [counted],
    ends: [
      { ...end, id: 'named', how: 'expired', isOwn: false, count: 3 },
      { ...end, id: 'own', how: 'unknown', isOwn: true, lostId: '0x1', count: 1 },
    ],
  };
  expect(after(30_000).expiredSessions).toBe(4);
  expect(after(40 * MINUTE_MS).expiredSessions).toBe(4);
  state.sessions = {
    ends: [],
    expiries: [{ id: 'later', fromMs: state.nowMs, atMs: state.nowMs, count: 2 }],
  };
  expect(after(MINUTE_MS).expiredSessions).toBe(6);
});

it('dates the last failover by the latest election, also one that Vivarium did not see', () => {
  const record = { cause: { kind: 'leaderLost' }, fromLeader: 1, toLeader: 2, toEpoch: 2, startedMs: 5_000 };
  const pause = {
    ...record,
    cause: { kind: 'silent' },
    toLeader: 2,
    fromLeader: 2,
    toEpoch: null,
    startedMs: 6_000,
  };
  const { state, after } = open({ failovers: [{ ...record, cause: { kind: 'started' } }] });
  expect(after(0).lastFailoverMs).toBeNull();
  expect(after(0, { failovers: [record, pause] }).lastFailoverMs).toBe(5_000);
  state.missed = [{ leader: 'zk3', epoch: 3, sinceMs: 7_000, untilMs: 9_000 }];
  expect(after(0).lastFailoverMs).toBe(9_000);
});
