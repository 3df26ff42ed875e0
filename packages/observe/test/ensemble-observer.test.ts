import { type DataSourceState, EMPTY_VIEW, foldEvent } from '@vivarium/timeline';
import { describe, expect, it, vi } from 'vitest';
import { EnsembleObserver } from '../src/index.ts';
import { SRVR_STANDALONE } from './answers.ts';
import { ManualClock } from './manual-clock.ts';

function observer(historyCapacity = 100) {
  const clock = new ManualClock();
  const ensemble = new EnsembleObserver({
    members: [{ id: 1, name: 'zk-1', host: 'h1', port: 2181 }],
    pollIntervalMs: 1_000,
    historyCapacity,
    clock,
    ask: async (_, word) =>
      word === 'srvr'
        ? { outcome: 'text', text: SRVR_STANDALONE }
        : { outcome: 'not-whitelisted', reason: { code: 'quoted', text: '' } },
  });
  const polled = () =>
    new Promise<void>((resolve) => {
      const end = ensemble.subscribe(({ event }) => {
        if (event.type !== 'statusPolled') return;
        end();
        resolve();
      });
    });
  return { clock, ensemble, polled };
}

describe('EnsembleObserver', () => {
  it('applies polled events to its view and notifies subscribers', async () => {
    const { ensemble, polled } = observer();
    const seen: number[] = [];
    ensemble.subscribe(({ seq }, view) => {
      seen.push(seq);
      expect(view).toBe(ensemble.view);
    });
    ensemble.start();
    await polled();
    expect(ensemble.view).toMatchObject({
      verdict: { kind: 'standalone', name: 'zk-1' },
      members: [{ id: 1, address: 'h1:2181', mode: 'standalone', nodeCount: 23 }],
      dataSources: { 'status-poll': { name: 'on' }, 'observer-tap': { name: 'off' } },
    });
    expect(seen).toEqual([1, 2, 3, 4]);
    ensemble.stop();
    expect(ensemble.view.dataSources['status-poll']).toEqual({ name: 'off' });
  });

  it('combines events of an embedded member with those of the poll', async () => {
    const { ensemble, polled } = observer();
    ensemble.start();
    await polled();
    ensemble.accept({
      seq: 1,
      atMs: 5,
      wallMs: 6,
      member: 1,
      type: 'committed',
      zxid: 0x100000063,
      session: '0x1',
      cxid: 1,
      op: 'create',
      paths: ['/a'],
      bytes: 10,
    });
    expect(ensemble.view.members[0]?.zxid).toBe(0x100000063);
    ensemble.stop();
  });

  it('returns the missed events to a reader, or the whole view if they are no longer stored', async () => {
    const { clock, ensemble, polled } = observer(5);
    ensemble.start();
    await polled();
    const { seq, view } = ensemble;
    for (let round = 0; round < 3; round++) {
      const done = polled();
      clock.pass(1_000);
      await done;
    }
    const updates = ensemble.updates(seq);
    if (updates.type === 'reset') throw new Error('the history reaches back that far');
    expect(updates.entries.reduce((folded, { event }) => foldEvent(folded, event), view)).toEqual(
      ensemble.view,
    );
    expect(ensemble.updates(1)).toEqual({ type: 'reset', seq: ensemble.seq, view: ensemble.view });
    expect(ensemble.updates(null).type).toBe('reset');
    expect(ensemble.updates(ensemble.seq)).toEqual({ type: 'events', seq: ensemble.seq, entries: [] });
    ensemble.stop();
  });

  it('has an empty view before it starts', () => {
    expect(observer().ensemble.view).toEqual(EMPTY_VIEW);
  });
});

describe('a time in which the observer did not run', () => {
  it.each([
    ['a stopped process', 60_000, 60_000, false],
    ['a sleeping machine', 0, 60_000, true],
    ['a stopped process whose clock was set back', 60_000, -60_000, false],
  ])('is reported before the first event after it: %s', (_, monotonicMs, wallMs, hasSlept) => {
    const { clock, ensemble } = observer();
    ensemble.start();
    const types: string[] = [];
    ensemble.subscribe(({ event }) => types.push(event.type));
    clock.jump(monotonicMs, wallMs);
    ensemble.accept({
      seq: 1,
      atMs: clock.nowMs(),
      wallMs: clock.wallMs(),
      member: 1,
      type: 'zxidSeen',
      zxid: 1,
    });
    expect(types).toEqual([...(wallMs < 0 ? ['clockSetBack'] : []), 'suspended', 'zxidSeen']);
    expect(ensemble.view).toMatchObject({ suspension: { forMs: 60_000, hasSlept }, members: [{ id: 1 }] });
    ensemble.stop();
  });

  it('is reported without any other event, but not for a busy machine or a clock that is set back', () => {
    const { clock, ensemble } = observer();
    ensemble.start();
    clock.jump(25_000, 25_000);
    clock.pass(120_000);
    clock.jump(0, -3_600_000);
    clock.pass(1_000);
    expect(ensemble.view.suspension).toBeUndefined();
    clock.jump(0, 3_600_000);
    clock.pass(1_000);
    expect(ensemble.view.suspension?.forMs).toBe(3_601_000);
    ensemble.stop();
  });
});

it.each([
  ['observer-tap', 0],
  ['election-probe', 1],
] as const)(
  'polls at once when the %s loses the leader, but not when it fails to connect',
  async (dataSource, member) => {
    const text = SRVR_STANDALONE.replace('standalone', 'leader');
    const ask = vi.fn(async () => ({ outcome: 'text', text }) as const);
    const members = [{ id: 1, name: 'zk-1', host: 'h1', port: 2181 }];
    const ensemble = new EnsembleObserver({ members, busyIntervalMs: 50, clock: new ManualClock(), ask });
    const pollsAfter = (state: DataSourceState): number => {
      ask.mockClear();
      ensemble.accept({ seq: 0, atMs: 0, wallMs: 0, member, type: 'dataSourceChanged', dataSource, state });
      return ask.mock.calls.length;
    };
    ensemble.start();
    await new Promise(setImmediate);
    const failed = { name: 'failed', reason: { code: 'quoted', text: 'closed' } } as const;
    expect([pollsAfter(failed), pollsAfter({ name: 'on' }), pollsAfter(failed)]).toEqual([0, 0, 1]);
    ensemble.stop();
  },
);
