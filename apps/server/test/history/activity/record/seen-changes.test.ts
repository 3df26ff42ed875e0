import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EventLevel } from '@vivarium/contract';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { runs } from '../../../../../../e2e/harness/runs.ts';
import { gapEntries, gapsOf } from '../../../../src/history/activity/format/events/gaps.ts';
import { latestEvents } from '../../../../src/history/activity/format/events/latest-events.ts';
import { seenEntries } from '../../../../src/history/activity/format/events/seen-entries.ts';
import { SeenChanges } from '../../../../src/history/activity/record/seen-changes.ts';
import { watchChanges } from '../../../../src/history/activity/record/watch-changes.ts';
import { EventLog, type LoggedEvent } from '../../../../src/history/activity/store/event-log.ts';
import { LATE_MS } from '../../../../src/history/activity/store/person-actions.ts';
import { EnsembleViewModel } from '../../../../src/source/ensemble/views/view-model.ts';
import type { AuditLog } from '../../../../src/storage/audit/audit-log.ts';
import { StreamHub } from '../../../../src/stream/hub.ts';

type Op = 'create' | 'setData' | 'delete';
const numbered = (n: number): string => String(n).padStart(10, '0');

function recording() {
  const events: LoggedEvent[] = [];
  const add = (facts: object, atMs: number) => void events.push({ ...facts, atMs } as LoggedEvent);
  const seen = new SeenChanges({ add } as EventLog, (path) => /^\/(brokers|collections)\//.test(path));
  return {
    events,
    seen,
    list: (level: EventLevel, path?: string) => listOf([...events, ...seen.open], level, path),
  };
}

function listOf(events: readonly LoggedEvent[], level: EventLevel, path?: string): string[] {
  const { entries } = latestEvents(
    seenEntries({ events, actions: [], path, masksBelow: () => false }),
    level,
  );
  return entries.map((each) =>
    each.kind === 'znode' ? `${each.count} ${each.op} ${each.isBelow ? 'in ' : ''}${each.path}` : each.kind,
  );
}

it('counts every change in a bounded number of lines, and lists a changed configuration in any churn', async () => {
  const churn = fc.record({
    op: fc.constantFrom<Op>('create', 'delete'),
    path: fc.constantFrom(
      (n: number) => `/queue/item-${numbered(n)}`,
      (n: number) => `/app/locks/order-${n}/_c_x-lock-${numbered(n)}`,
      (n: number) => `/app/locks/order-${n}`,
      (n: number) => `/jobs/${n}/result`,
    ),
    times: fc.integer({ min: 1, max: 600 }),
  });
  const property = fc.property(fc.array(churn, { maxLength: 4 }), fc.nat(4), (bursts, position) => {
    const { events, seen, list } = recording();
    const changes = bursts.map(({ op, path, times }) =>
      Array.from({ length: times }, (_, n) => [op, path(n)] as const),
    );
    changes.splice(position, 0, [['setData', '/config/db']]);
    for (const [op, path] of changes.flat()) seen.add(op, path, 1);
    seen.flush();
    expect(events.length).toBeLessThanOrEqual(501);
    expect(events.reduce((sum, each) => sum + (each.kind === 'znode' ? each.count : 0), 0)).toBe(
      changes.flat().length,
    );
    expect(list('important')).toEqual(['1 setData /config/db']);
    expect(list('routine', '/config')).toContain('1 setData /config/db');
  });
  await fc.assert(property, { seed: 1, numRuns: runs(40) });
});

it.each<[Op, string, EventLevel]>([
  ['setData', '/shop/db/url', 'important'],
  ['create', '/configs/books/schema.xml', 'important'],
  ['setData', '/collections/books/state.json', 'notable'],
  ['create', '/dubbo/Api/providers/dubbo%3A%2F%2Fhost%3Fconfig%3D1', 'notable'],
  ['create', `/config/changes/config_change_${numbered(1)}`, 'routine'],
  ['delete', '/shop/locks/order-1', 'routine'],
])('gives %s of %s the level %s', (op, path, level) => {
  const { seen } = recording();
  seen.add(op, path, 1);
  expect(seen.open).toMatchObject([{ level }]);
});

it('stops calling a value important once it changes every minute, and folds its repeats', () => {
  const { seen, list } = recording();
  for (let minute = 0; minute < 20; minute += 1) {
    seen.add('setData', '/heartbeat', minute * 60_000);
    seen.flush();
  }
  expect([list('important'), list('routine')]).toEqual([['4 setData /heartbeat'], ['20 setData /heartbeat']]);
});

it('folds an uploaded folder of configuration into one important entry', () => {
  const { seen, list } = recording();
  for (const name of ['a', 'b', 'lang/c', 'lang/d']) seen.add('create', `/configs/books/${name}`, 1);
  expect([list('important'), list('routine').length]).toEqual([['4 create in /configs/books'], 4]);
});

it('keeps the changes of other clients across a restart, with the time between as a gap', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-seen-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  let nowMs = 1_000;
  let onWrite: Parameters<AuditLog['followWrites']>[0] = () => {};
  const run = async (action: (hub: StreamHub) => void): Promise<readonly LoggedEvent[]> => {
    const [hub, log] = [new StreamHub(() => nowMs), await EventLog.open(dir, () => nowMs)];
    const viewModel = new EnsembleViewModel({ label: '', embedded: false, pollIntervalMs: 1 }, nowMs);
    viewModel.client('connected', null, nowMs);
    const followWrites = (listener: typeof onWrite) => {
      onWrite = listener;
      return () => {};
    };
    const watch = watchChanges(
      { hub, status: { viewModel }, audit: { followWrites }, applications: { lastOwned: [] } },
      log,
    );
    action(hub);
    watch.close();
    hub.close();
    await log.close();
    return log.events;
  };
  await run((hub) => {
    const own = (path: string, hasFailed: boolean) =>
      onWrite({ op: 'setData', path } as Parameters<typeof onWrite>[0], hasFailed);
    own('/mine', false);
    own('/conflict', false);
    own('/conflict', true);
    for (const path of ['/mine', '/conflict'])
      hub.publish({ kind: 'znode', change: 'changed', path, stat: null });
  });
  nowMs = 500_000;
  const events = await run(() => {});
  const listed = seenEntries({ events, actions: [], path: '/', masksBelow: () => false });
  expect(listed.map(({ told }) => told)).toEqual([
    {
      kind: 'znode',
      op: 'setData',
      path: '/conflict',
      isBelow: false,
      count: 1,
      firstAtMs: 1_000,
      atMs: 1_000,
    },
  ]);
  expect(gapEntries(gapsOf(events), 2_000, 3_000)).toMatchObject([
    { told: { fromMs: 1_000, atMs: 500_000 } },
  ]);
});

it('credits a job with all creates and deletes of the multi that raises a sequence counter', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-seen-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  let nowMs = 1_000;
  let onWrite: Parameters<AuditLog['followWrites']>[0] = () => {};
  const [hub, log] = [new StreamHub(() => nowMs), await EventLog.open(dir, () => nowMs)];
  const viewModel = new EnsembleViewModel({ label: '', embedded: false, pollIntervalMs: 1 }, nowMs);
  viewModel.client('connected', null, nowMs);
  const followWrites = (listener: typeof onWrite) => {
    onWrite = listener;
    return () => {};
  };
  const watch = watchChanges(
    { hub, status: { viewModel }, audit: { followWrites }, applications: { lastOwned: [] } },
    log,
  );
  const send = (path: string, hasFailed = false) =>
    onWrite({ op: 'multi', path, job: 'undo', who: 'ann' } as Parameters<typeof onWrite>[0], hasFailed);
  const step = (path: string) => {
    for (const change of ['created', 'deleted'] as const)
      hub.publish({ kind: 'znode', change, path, stat: null });
  };
  send('/a/step');
  send('/refused/step');
  send('/refused/step', true);
  send('/late/step');
  for (const path of ['/a/step', '/a/step', '/a/step', '/refused/step']) step(path);
  nowMs += LATE_MS + 1;
  step('/late/step');
  const lines = watch.unlogged().map(({ op, path, count, job }) => `${count} ${op} ${path} ${job?.id}`);
  watch.close();
  hub.close();
  await log.close();
  expect(lines).toEqual([
    '1 create /refused/step undefined',
    '1 delete /refused/step undefined',
    '1 create /late/step undefined',
    '1 delete /late/step undefined',
    '3 create /a/step undo',
    '3 delete /a/step undo',
  ]);
});
