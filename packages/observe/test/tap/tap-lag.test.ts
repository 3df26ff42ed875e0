import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { makeZxid } from '@vivarium/jute';
import type { TimelineEvent } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { QuorumTap, TreeHistory, TreeReplica } from '../../src/index.ts';
import { Entries } from '../entries.ts';
import { ManualClock } from '../manual-clock.ts';
import { slowLeader } from './slow-leader.ts';

let directory: string;
let history: TreeHistory;
let replica: TreeReplica;
let leader: Awaited<ReturnType<typeof slowLeader>>;
let clock: ManualClock;
let events: TimelineEvent[];
let lagsAtEnd: number[];
let tap: QuorumTap;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'tap-lag-'));
  history = await TreeHistory.open({
    directory,
    hashSeed: 1,
    wallMs: Date.now,
    onFault: (reason) => expect.fail(JSON.stringify(reason)),
  });
  replica = new TreeReplica(history.recovered);
  leader = await slowLeader();
  clock = new ManualClock();
  events = [];
  lagsAtEnd = [];
  tap = new QuorumTap({
    sid: 2 ** 40,
    targets: () => [{ id: 1, host: leader.host, port: leader.port }],
    replica,
    history,
    hashSeed: 1,
    clock,
    onEvent: (event) => events.push(event),
    onStreaming: (isStreaming, lagMs) => isStreaming || lagsAtEnd.push(lagMs),
  });
  expect(tap.lag).toBeNull();
  tap.start();
  await expect.poll(() => tap.leader).toBe(1);
});
afterEach(async () => {
  await tap.stop();
  await history.close();
  rmSync(directory, { recursive: true });
});

it('is behind by the age of the oldest reported transaction that it lacks, until it has nearly caught up', async () => {
  const entries = new Entries();
  const [first, second] = [entries.create('/a'), entries.create('/b')];
  tap.noteCommitted(first.zxid);
  clock.pass(900);
  expect(tap.lag).toEqual({ ms: 900, isBehind: false });
  tap.noteCommitted(second.zxid);
  clock.pass(500);
  expect(tap.lag).toEqual({ ms: 1_400, isBehind: true });
  leader.inform(first);
  await expect.poll(() => replica.zxid).toBe(first.zxid);
  expect(tap.lag).toEqual({ ms: 500, isBehind: true });
  leader.inform(second);
  await expect.poll(() => tap.lag).toEqual({ ms: 0, isBehind: false });
});

it('does not wait for the start of an epoch, or for a transaction of another epoch', () => {
  tap.noteCommitted(makeZxid(1, 0));
  tap.noteCommitted(makeZxid(2, 7));
  clock.pass(5_000);
  expect(tap.lag).toEqual({ ms: 0, isBehind: false });
});

it('disconnects when it is 30 s behind, so that the leader can free what it has queued', async () => {
  tap.noteCommitted(makeZxid(1, 1));
  clock.pass(30_000);
  await expect.poll(() => [leader.isConnected(), lagsAtEnd]).toEqual([false, [30_000]]);
  const states = events.flatMap((event) => (event.type === 'dataSourceChanged' ? [event.state] : []));
  expect(states[1]).toMatchObject({ name: 'failed', reason: { code: 'tapTooSlow', seconds: 30 } });
});

it('disconnects sooner when 40,000 transactions wait for it, and does not come back at once', async () => {
  tap.noteCommitted(makeZxid(1, 1));
  clock.pass(4_000);
  tap.noteCommitted(makeZxid(1, 40_001));
  await expect.poll(() => [leader.isConnected(), lagsAtEnd]).toEqual([false, [4_000]]);
  // The mock leader refuses a second connection, which would change the state.
  await delay(200);
  expect(tap.state).toMatchObject({ name: 'failed', reason: { code: 'tapTooSlow', seconds: 4 } });
});

it('gives up a full sync behind which 40,000 transactions wait, and says so until the next attempt', async () => {
  await tap.stop();
  leader = await slowLeader('snap');
  tap.start();
  await expect.poll(() => history.lastCopyMs).toBeGreaterThan(0);
  tap.noteCommitted(makeZxid(1, 1));
  tap.noteCommitted(makeZxid(1, 40_001));
  await expect.poll(() => leader.isConnected()).toBe(false);
  expect(tap.state).toMatchObject({ name: 'waiting', reason: { code: 'copyTooSlow', minutes: 10 } });
});
