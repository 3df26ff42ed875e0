import {
  type Change,
  type EnsembleView,
  EVENTS_KEPT,
  type EventView,
  type MemberView,
  type ServerMessage,
} from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { foldMessage, type StreamState, treeAsOfMs } from '../../../src/shared/stores/stream-store.ts';
import * as samples from '../../pages/ensemble/members.ts';
import { summary } from '../../pages/failover/failovers.ts';
import { heldJob } from '../jobs/held-job.ts';

const member = { id: 1, name: 'zk-1', mode: 'standalone', connections: 1 } as MemberView;
const ensemble = { label: 'local', members: [member], client: { state: 'connecting' } } as EnsembleView;
const event = (id: number, count = 1): EventView => ({
  id,
  atMs: 0,
  what: 'znodeChanged',
  path: '/a',
  member: null,
  count,
});

const before: StreamState = {
  link: { state: 'connecting' },
  heardAtMs: null,
  skewMs: 0,
  ensemble: null,
  events: [],
  txnBuckets: [],
  jobs: [],
  guard: null,
  health: null,
  fileProblems: [],
};
const reset: ServerMessage = {
  type: 'reset',
  stream: 's',
  seq: 3,
  nowMs: 10_500,
  ensemble,
  events: [event(1), event(2)],
  txnBuckets: [],
  jobs: [],
  guard: { connection: 'local', mode: 'open', unlockedUntilMs: null, prefixes: ['/zookeeper'] },
};

describe('state of the page', () => {
  it('starts with a reset, newest event first, and computes the clock difference', () => {
    const now = foldMessage(before, reset, 10_000);
    expect([now.link.state, now.heardAtMs, now.skewMs]).toEqual(['live', 10_000, 500]);
    expect(now.events.map((each) => each.id)).toEqual([2, 1]);
  });

  it('adjusts the clock difference when a clock was set, but not for a delayed message', () => {
    const first = foldMessage(before, reset, 10_000);
    const late = foldMessage(first, { type: 'alive', seq: 3, nowMs: 11_500 }, 11_030);
    expect([late.skewMs, late.heardAtMs, late.link === first.link]).toEqual([500, 11_030, true]);
    const set = foldMessage(late, { type: 'alive', seq: 3, nowMs: 12_500 }, 72_000);
    expect(set.skewMs).toBe(-59_500);
  });

  it('applies changes in order', () => {
    const now = foldMessage(
      foldMessage(before, reset, 0),
      {
        type: 'batch',
        seq: 5,
        nowMs: 0,
        changes: [
          { kind: 'member', member: { ...member, connections: 9 } },
          { kind: 'event', event: event(3) },
          { kind: 'event', event: event(3, 2) },
          { kind: 'txnBucket', txnBucket: { atMs: 1, spanMs: 250, txns: 4, zxid: '0x4' } },
        ],
      },
      0,
    );
    expect(now.ensemble?.members[0]?.connections).toBe(9);
    expect(now.events.map((each) => [each.id, each.count])).toEqual([
      [3, 2],
      [2, 1],
      [1, 1],
    ]);
    expect(now.txnBuckets.length).toBe(1);
  });

  it('keeps events of members, however many znodes are written', () => {
    const led: EventView = { ...event(1), what: 'modeChanged', path: null, member: 'zk-1' };
    const changes = Array.from({ length: 3 * EVENTS_KEPT }, (_, index) => ({
      kind: 'event' as const,
      event: index === 0 ? led : event(index + 1),
    }));
    const now = foldMessage({ ...before, ensemble }, { type: 'batch', seq: 1, nowMs: 0, changes }, 0);
    expect([now.events.length, now.events.at(-1), now.events[0]?.id]).toEqual([
      EVENTS_KEPT,
      led,
      3 * EVENTS_KEPT,
    ]);
  });

  it('lists a new write when the list is full of events of members', () => {
    const events = Array.from(
      { length: EVENTS_KEPT },
      (_, index): EventView => ({ ...event(EVENTS_KEPT - index), what: 'memberUp', path: null }),
    );
    const write = event(EVENTS_KEPT + 1);
    const changes = [{ kind: 'event' as const, event: write }];
    const now = foldMessage({ ...before, events }, { type: 'batch', seq: 1, nowMs: 0, changes }, 0);
    expect(now.events).toEqual([write, ...events.slice(0, -1)]);
  });

  it('replaces the ensemble’s state, and a failover record that is still running', () => {
    const standing = { epoch: 7 } as EnsembleView['standing'];
    const failover = (id: number, gapMs: number | null) =>
      ({ id, gapMs }) as EnsembleView['failovers'][number];
    const whole = { ...reset, ensemble: { ...ensemble, failovers: [] } } as ServerMessage;
    const now = foldMessage(
      foldMessage(before, whole, 0),
      {
        type: 'batch',
        seq: 6,
        nowMs: 0,
        changes: [
          { kind: 'standing', standing },
          { kind: 'failover', failover: failover(1, null) },
          { kind: 'failover', failover: failover(2, null) },
          { kind: 'failover', failover: failover(1, 412) },
        ],
      },
      0,
    );
    expect(now.ensemble?.standing.epoch).toBe(7);
    expect(now.ensemble?.failovers.map(({ id, gapMs }) => [id, gapMs])).toEqual([
      [1, 412],
      [2, null],
    ]);
  });

  it('keeps its data when the server refuses the connection', () => {
    const fault = { code: 'NO_SESSION', meaning: 'm', next: 'n' };
    const now = foldMessage(foldMessage(before, reset, 0), { type: 'refused', fault }, 1);
    expect([now.link.state, now.ensemble?.label, now.heardAtMs]).toEqual(['refused', 'local', 0]);
  });
});

describe('a change from the stream', () => {
  const other = { ...heldJob, id: 'j2' };
  const first = foldMessage(
    before,
    { ...reset, ensemble: samples.ensemble({ failovers: [summary] }), jobs: [heldJob, other] },
    10_000,
  );
  const after = (...changes: Change[]): StreamState =>
    foldMessage(first, { type: 'batch', seq: 4, nowMs: 10_500, changes }, 10_000);

  it('replaces only the member or the job that it names', () => {
    const ended = { ...heldJob, state: 'done' } as const;
    const now = after(
      { kind: 'member', member: samples.member(3, { mode: 'looking' }) },
      { kind: 'job', job: ended },
    );
    expect(now.ensemble?.members.map(({ mode }) => mode)).toEqual([
      'follower',
      'leader',
      'looking',
      'observer',
    ]);
    expect(now.jobs).toEqual([ended, other]);
  });

  it('replaces the safe mode and the state of the session', () => {
    const guard = { ...reset.guard, mode: 'locked' } as const;
    const client = { ...samples.ensemble().client, behindSinceMs: 7 };
    const now = after({ kind: 'guard', guard }, { kind: 'client', client });
    expect([first.guard, now.guard, now.ensemble?.client]).toEqual([reset.guard, guard, client]);
    expect([first, now, { ...first, link: { state: 'stale' } as const }].map(treeAsOfMs)).toEqual([
      null,
      7,
      10_500,
    ]);
  });

  it('removes a failover that was withdrawn', () => {
    expect(
      after({ kind: 'failover', failover: { ...summary, isWithdrawn: true } }).ensemble?.failovers,
    ).toEqual([]);
  });
});
