// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { Change, ControlResult, FailoverView, Fault } from '@vivarium/contract';
import { askFourLetterWord } from '@vivarium/observe';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Dashboard, startDashboard } from '../../../src/index.ts';
import { firstBrokenLine } from '../../../src/storage/audit/audit-log.ts';
import { auditText } from '../../audit-text.ts';
import { PageClient } from '../../page-client.ts';
import { SteadyWriter } from '../../steady-writer.ts';

/** Allowed difference between the outage duration on the page and the one that an independent client measures, ms. */
const GAP_TOLERANCE_MS = 50;
/** Tolerance for comparing timestamps, ms: members and clients read separate clocks at slightly different times. */
const CLOCKS_MS = 10;
/**
 * Whether to compare the outage duration on the page with the one that a client measures. Only `npm run release-check`
 * does so, because load on the machine lengthens the two by different amounts.
 */
const isMachineIdle = process.env.VIVARIUM_COMPARE_OUTAGE === '1';

let dataDir: string;
let dashboard: Dashboard;
let page: PageClient;
const lines: string[] = [];

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-ensemble-'));
  dashboard = await startDashboard({ port: 0, dataDir, print: (line) => lines.push(line) });
  page = await PageClient.enter(dashboard);
});
afterAll(async () => {
  await page.close();
  await dashboard.close();
  await rm(dataDir, { recursive: true });
});

const isFailoverEnd = (change: Change): boolean =>
  change.kind === 'failover' && change.failover.state === 'ended' && change.failover.cause.kind === 'killed';
const recordOf = async (id: number): Promise<FailoverView> =>
  (await page.get(`/api/ensemble/failover?id=${id}`)).json<FailoverView>();

/** Asks the member itself for the mode that `zkServer.sh status` would print. */
async function modeByStatus(address: string): Promise<string | null> {
  const [host, port] = address.split(':') as [string, string];
  const answer = await askFourLetterWord({ host, port: Number(port) }, 'srvr');
  return answer.outcome === 'text' ? (/^Mode: (.*)$/m.exec(answer.text)?.[1] ?? null) : null;
}

describe('embedded ensemble', () => {
  it('has every capability but reconfig', () => {
    expect(page.ensemble?.capabilities).toEqual([
      'controls',
      'closeSessions',
      'sandbox',
      'memberEvents',
      'freeQueries',
    ]);
  });

  it('is shown with the mode that each member reports', async () => {
    const leader = await page.settled();
    const members = page.ensemble?.members ?? [];
    expect(members.map(({ role }) => role)).toEqual(['voter', 'voter', 'voter', 'observer']);
    for (const { address, mode } of members) expect(await modeByStatus(address)).toBe(mode);
    expect(page.ensemble?.standing).toMatchObject({
      verdict: { kind: 'led', leader, inStep: 3, voters: 3, needed: 2, silent: [] },
      reasons: [],
      gapSinceMs: null,
      canary: { enabled: true, path: '/vivarium/canary' },
    });
    expect(lines.join()).toContain(
      `ZooKeeper clients connect to ${members.map(({ address }) => address).join(',')}`,
    );
  });

  it('records the failover after the leader is killed, with the write gap that a client measures', async () => {
    const leader = await page.settled();
    const writer = new SteadyWriter(dashboard.member);
    await writer.more(50);
    const beforeKillMs = Date.now();
    const result = (await page.control({ action: 'kill', member: leader })).json<ControlResult>();
    const afterKillMs = Date.now();
    expect(result.consequence).toMatchObject({ outcome: 'newElection', before: 3, after: 2, needed: 2 });
    const change = await page.change(isFailoverEnd);
    await writer.more(50);
    await writer.stop();
    const { summary, lanes, marks } = await recordOf(change.kind === 'failover' ? change.failover.id : 0);
    expect(summary).toMatchObject({
      cause: { kind: 'killed', member: leader },
      fromLeader: leader,
      state: 'ended',
      toEpoch: (summary.fromEpoch ?? 0) + 1,
    });
    expect(summary.toLeader).not.toBe(leader);
    const { gapSinceMs, gapMs } = summary;
    if (gapSinceMs === null || gapMs === null) throw new Error('no outage was recorded');
    expect(gapSinceMs).toBeLessThanOrEqual(afterKillMs + CLOCKS_MS);
    expect(gapSinceMs + gapMs).toBeGreaterThanOrEqual(beforeKillMs - CLOCKS_MS);
    const measured = writer.longestGaps;
    if (isMachineIdle)
      expect(Math.abs(gapMs - measured.gapMs), JSON.stringify({ gapMs, measured })).toBeLessThan(
        GAP_TOLERANCE_MS + 2 * measured.blurMs,
      );
    expect(summary.electionMs).toBeGreaterThan(0);
    expect(summary.electionMs).toBeLessThanOrEqual(gapMs + CLOCKS_MS);
    expect(lanes).toHaveLength(4);
    const kinds = new Set(marks.map(({ kind }) => kind));
    for (const kind of [
      'looking',
      'voteReceived',
      'elected',
      'syncing',
      'synced',
      'established',
      'gapClosed',
    ])
      expect(kinds).toContain(kind);
  });

  it('hands over the leadership, and shows this as the cause of the change', async () => {
    const leader = await page.settled();
    await page.until(() => page.ensemble?.client.state === 'connected');
    const answer = await page.control({ action: 'handOver', member: leader, to: null });
    const { consequence, gapMs } = answer.json<ControlResult>();
    expect([answer.status, consequence.outcome]).toEqual([200, 'nothing']);
    expect(gapMs).toBeGreaterThan(0);
    const change = await page.change(
      (each) =>
        each.kind === 'failover' && each.failover.toLeader !== null && each.failover.fromLeader === leader,
    );
    expect(change).toMatchObject({ failover: { cause: { kind: 'handedOver', member: leader } } });
  });

  it('shows a killed member as down, and as running after its restart', async () => {
    const dead = page.ensemble?.members.find(({ thread }) => thread === 'killed');
    expect(dead).toMatchObject({ condition: { state: 'down' }, reason: { code: 'threadEnded' } });
    const member = dead?.id as number;
    expect((await page.control({ action: 'pause', member, forMs: 5_000 })).json<Fault>().code).toBe(
      'MEMBER_NOT_RUNNING',
    );
    await page.control({ action: 'restart', member });
    await page.settled();
    const found = () => page.ensemble?.members.find(({ id }) => id === member);
    // A member starts serving shortly before it reports that its synchronization is done, so wait for that report.
    await page.until(() => found()?.sync?.done === true);
    const back = found();
    expect(back).toMatchObject({
      condition: { state: 'serving' },
      mode: 'follower',
      thread: 'running',
      sync: { done: true },
    });
    expect(await modeByStatus(back?.address as string)).toBe('follower');
  });

  it('loses its quorum with the second voter, shows for how long, and regains it', async () => {
    const leader = await page.settled();
    const [one, other] = [1, 2, 3].filter((id) => id !== leader) as [number, number];
    await page.control({ action: 'kill', member: one });
    await page.until(() => page.ensemble?.standing.verdict.kind === 'led');
    const { consequence } = (await page.control({ action: 'kill', member: other })).json<ControlResult>();
    expect(consequence).toMatchObject({ outcome: 'quorumLost', after: 1, needed: 2 });
    await page.until(() => page.ensemble?.standing.verdict.kind === 'noQuorum');
    expect(page.ensemble?.standing.gapSinceMs).not.toBeNull();
    const regained = (await page.control({ action: 'restart', member: one })).json<ControlResult>();
    expect(regained.consequence.outcome).toBe('quorumRegained');
    await page.until(() => page.ensemble?.standing.gapSinceMs === null);
    await page.control({ action: 'restart', member: other });
    await page.settled();
  });

  it('holds no election when a follower is paused or isolated, and counts its messages', async () => {
    const leader = await page.settled();
    const member = [1, 2, 3].find((id) => id !== leader) as number;
    await page.control({ action: 'pause', member, forMs: 60_000 });
    await page.change((change) => change.kind === 'member' && change.member.thread === 'paused');
    // A short pause could begin and end between two updates of the page.
    await page.control({ action: 'resume', member });
    await page.change(
      (change) =>
        change.kind === 'member' && change.member.id === member && change.member.thread === 'running',
    );
    await page.control({ action: 'isolate', member });
    await page.until(() => page.ensemble?.members.find(({ id }) => id === member)?.isolated === true);
    expect(page.ensemble?.standing.cuts).toHaveLength(3);
    expect(page.ensemble?.standing.verdict).toMatchObject({ kind: 'led', leader });
    await page.control({ action: 'rejoin', member });
    await page.settled();
    const links = await page.change(
      (change) => change.kind === 'links' && change.links.pairs.some(({ informs }) => informs > 0),
    );
    const pairs = links.kind === 'links' ? links.links.pairs : [];
    expect(pairs.find(({ to }) => to === 4)).toMatchObject({ from: leader, proposals: 0 });
  });

  it('records the author of each action before it is carried out', async () => {
    const text = await auditText(dataDir);
    const records = text
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line));
    const controls = records.filter(({ kind }) => kind === 'control');
    expect(controls.map(({ op }) => op)).toEqual([
      ...[
        'kill',
        'handOver',
        'pause',
        'restart',
        'kill',
        'kill',
        'restart',
        'restart',
        'pause',
        'resume',
        'isolate',
        'rejoin',
      ],
    ]);
    for (const { seq } of controls)
      expect(records.some(({ kind, of }) => kind === 'outcome' && of === seq)).toBe(true);
    expect(firstBrokenLine(text)).toBeNull();
  });

  it('writes no canary while it is switched off', async () => {
    expect((await page.post('/api/ensemble/canary', { enabled: false })).status).toBe(200);
    await page.until(() => page.ensemble?.standing.canary?.enabled === false);
    const other = new ZooKeeper(dashboard.member);
    await other.connect();
    // The canary (the dashboard's test writer) may have left a session on a member that went down. That session owns
    // the znode until it expires, so poll.
    await expect.poll(() => other.exists('/vivarium/canary')).toBeNull();
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    await other.sync('/');
    expect(await other.exists('/vivarium/canary')).toBeNull();
    await other.close();
    await page.post('/api/ensemble/canary', { enabled: true });
    await page.until(() => page.ensemble?.standing.canary?.lastAckAtMs !== null);
  });

  it.each([
    [{ action: 'kill', member: 9 }, 404, 'NO_SUCH_MEMBER'],
    [{ action: 'resume', member: 1 }, 409, 'MEMBER_NOT_RUNNING'],
    [{ action: 'cut', a: 1, b: 1 }, 400, 'BAD_REQUEST'],
    [{ action: 'handOver', member: 4, to: null }, 409, 'NOT_HANDED_OVER'],
    [{ action: 'explode', member: 1 }, 400, 'BAD_REQUEST'],
    [{ action: 'pause', member: 1, forMs: -1 }, 400, 'BAD_REQUEST'],
    [{ action: 'kill', member: 1, force: true }, 400, 'BAD_REQUEST'],
  ])('refuses the action %j', async (body, status, code) => {
    const sent = await page.post('/api/ensemble/control', body);
    expect([sent.status, sent.json<Fault>().code]).toEqual([status, code]);
  });

  it('returns an error for the record of a failover that never happened', async () => {
    expect((await page.get('/api/ensemble/failover?id=999')).status).toBe(404);
    expect((await page.get('/api/ensemble/failover?id=x')).status).toBe(400);
  });
});
