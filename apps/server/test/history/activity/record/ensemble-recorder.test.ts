import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EMPTY_VIEW, type EnsembleView, type FailoverRecord, type Outage } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { outageOf } from '../../../../../../packages/timeline/test/outage-records.ts';
import { listedEvents } from '../../../../src/history/activity/format/events/listed-events.ts';
import { EnsembleRecorder } from '../../../../src/history/activity/record/ensemble-recorder.ts';
import { earlierRunsOf } from '../../../../src/history/activity/record/state-log.ts';
import { EventLog, type LoggedEvent } from '../../../../src/history/activity/store/event-log.ts';
import { missedElections } from '../../../../src/history/notices/election-notices.ts';
import { NoticeList } from '../../../../src/history/notices/notice-list.ts';
import { FailoverLog } from '../../../../src/source/ensemble/past/failover-log.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'vivarium-recorder-'));
});
afterEach(() => rm(directory, { recursive: true, force: true }));

const election = (more: Partial<FailoverRecord>) =>
  ({
    ...{
      id: 1,
      cause: { kind: 'leaderLost' },
      state: 'ended',
      startedMs: 300,
      endedMs: 900,
      lanes: [],
      marks: [],
    },
    ...{ fromLeader: 3, toLeader: 2, toEpoch: 2, gapSinceMs: 300, gapMs: 178, gapResolutionMs: null },
    ...more,
  }) as unknown as FailoverRecord;

/** Records these views in one run. Returns the entries that Activity lists, and the lines of the list of notices. */
async function record(...views: Partial<EnsembleView>[]) {
  const log = await EventLog.open(directory, () => 1_000);
  const recorder = new EnsembleRecorder(log);
  const notices = new NoticeList();
  recorder.listen((notice) => notice && notices.add(notice.facts, notice.atMs));
  for (const view of views) recorder.update({ ...EMPTY_VIEW, ...view });
  recorder.close();
  await log.close();
  const request = { log, actions: [], fromMs: 0, toMs: Number.POSITIVE_INFINITY, filters: {} };
  return { log, listed: listedEvents(request as never).map(({ told }) => told), notices: notices.all };
}

it('lists no election if the leader only stopped responding for a while', async () => {
  const stall = election({ toLeader: 3, toEpoch: null });
  expect((await record({ failovers: [stall] })).listed).toEqual([]);
});

it('lists an election once, with the latest correction of its record', async () => {
  const steps = [{ toLeader: null, toEpoch: null }, { toLeader: null }, {}, { gapMs: 250 }, { gapMs: 250 }];
  const { listed, notices } = await record(...steps.map((more) => ({ failovers: [election(more)] })));
  expect(listed).toMatchObject([{ atMs: 550, failover: 1, facts: { name: '2', from: '3', gapMs: 250 } }]);
  expect(notices).toMatchObject([{ count: 1, facts: { name: '2' } }]);
  const kept = election({ isKept: true, gapMs: 250 });
  expect((await record({ failovers: [kept] })).listed).toEqual(listed);
});

it('lists an election that has a leader but is not over if Vivarium stops then', async () => {
  const running = election({ state: 'running', endedMs: null, gapMs: null });
  expect((await record({ failovers: [running] })).listed).toMatchObject([{ atMs: 300, facts: { epoch: 2 } }]);
});

it('stores an outage without waiting for the write timer, so that a crash does not lose it', async () => {
  const log = await EventLog.open(directory, () => 1_000);
  const outage = outageOf('zk3', 300, null);
  // The write timer never fires, as if the process were killed first.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  new EnsembleRecorder(log).update({ ...EMPTY_VIEW, outages: [outage] });
  vi.useRealTimers();
  const readOutages = async (): Promise<Outage[]> => [
    ...(await EventLog.open(directory, () => 1_000)).outages.values(),
  ];
  await expect.poll(readOutages).toEqual([outage]);
  await log.close();
});

it('gives no length for an outage that ended in a long time without sight', async () => {
  const vague = election({ gapMs: 1_800_000, gapBoundsMs: { min: 200, max: 3_600_000 } });
  expect((await record({ failovers: [vague] })).listed).toMatchObject([{ facts: { gapMs: null } }]);
});

it('lists a suspension and a period without sight once, when they have ended', async () => {
  const suspension = { sinceMs: 100, untilAtMs: 0, forMs: 600, hasSlept: true };
  const span = { sinceMs: 100, untilMs: 800, hadElection: false, hadWrites: true };
  const views = [null, 800, 800].map((untilMs) => ({ suspension, unobserved: [{ ...span, untilMs }] }));
  expect((await record(...views)).listed).toMatchObject([
    { atMs: 700, facts: { what: 'suspended' } },
    { atMs: 800, facts: { what: 'unobserved', forMs: 700, hadWrites: true } },
  ]);
});

it('stores each revision of an outage once, and lists only the last', async () => {
  const [open, ended] = [outageOf('zk1', 100, null), outageOf('zk1', 100, 600, { revision: 2 })];
  await record({ outages: [open] }, { outages: [open] });
  const { log, listed } = await record({ outages: [open] }, { outages: [ended] });
  expect(log.events.filter(({ kind }) => kind === 'outage')).toHaveLength(2);
  expect(listed).toMatchObject([{ atMs: 100, facts: { what: 'memberDown', awayMs: 500 } }]);
});

it('writes outages and elections once the disk accepts them again', async () => {
  const [log, elections] = [
    await EventLog.open(directory, () => 1_000),
    await FailoverLog.open(directory, Date.now),
  ];
  const files = ['events.jsonl', 'elections.jsonl'].map((name) => join(directory, name));
  for (const file of files) await mkdir(file);
  const view = { ...EMPTY_VIEW, failovers: [election({})], outages: [outageOf('zk1', 100, 600)] };
  new EnsembleRecorder(log).update(view);
  elections.update(view);
  await Promise.all([log.close(), elections.close()]);
  for (const file of files) await rm(file, { recursive: true });
  await Promise.all([log.close(), elections.close()]);
  expect((await record()).listed).toMatchObject([{ facts: { what: 'memberDown' } }, { failover: 1 }]);
  expect((await FailoverLog.open(directory, Date.now)).earlier).toMatchObject([{ id: 1 }]);
});

it('does not reuse the ID of an election whose record was lost', async () => {
  const { log } = await record({ failovers: [election({ id: 7 })] });
  const elections = await FailoverLog.open(directory, Date.now);
  expect(elections.restore(log.earlierRecords())).toMatchObject({ failovers: [], lastFailoverId: 7 });
});

const leader = (atMs: number, name: string, epoch: number): LoggedEvent => ({
  kind: 'leader',
  atMs,
  name,
  epoch,
});
const stop = (atMs: number): LoggedEvent => ({ kind: 'statesEnd', atMs });
const leads = (atMs: number): LoggedEvent => ({
  kind: 'state',
  atMs,
  name: 'zk3',
  state: 'serving',
  reason: 'answers',
  mode: 'leader',
});

it('dates a missed election from the end of the last run that saw a leader', () => {
  expect(
    missedElections([leader(1, 'zk3', 1), stop(3), leads(4), stop(5), stop(7), leader(9, 'zk2', 2)]),
  ).toMatchObject([
    { atMs: 9, facts: { name: 'zk2', epoch: 2, isUnobserved: true, startBoundsMs: { min: 5, max: 9 } } },
  ]);
});

it('calls neither the first leader nor a listed election missed', () => {
  const facts = { what: 'elected', name: 'zk2', epoch: 2, from: 'zk3', gapMs: 300 } as const;
  expect(missedElections([stop(5), leader(9, 'zk2', 2)])).toEqual([]);
  expect(
    missedElections([leader(1, 'zk3', 1), stop(5), leader(9, 'zk2', 2), { kind: 'notice', atMs: 10, facts }]),
  ).toEqual([]);
});

it('knows from when to when earlier runs watched the ensemble', () => {
  expect(earlierRunsOf([leads(1)])).toBeUndefined();
  expect(earlierRunsOf([leads(1), stop(5), stop(5), leads(9), stop(20), leads(30)])).toEqual({
    fromMs: 1,
    untilMs: 20,
    unobserved: [{ sinceMs: 5, untilMs: 9 }],
  });
});
