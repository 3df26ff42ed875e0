import { appendFile, mkdtemp, readFile, readlink, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EMPTY_VIEW, FAILOVERS_KEPT, type FailoverRecord } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { FailoverLog } from '../../../src/source/ensemble/past/failover-log.ts';
import { failoverSummaryOf } from '../../../src/source/ensemble/views/failover-views.ts';
import { openServerLog } from '../../../src/storage/files/server-log.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'vivarium-failovers-'));
});
afterEach(() => rm(directory, { recursive: true }));

function ended(id: number, state: FailoverRecord['state'] = 'ended') {
  return {
    id,
    state,
    toEpoch: null,
    startedMs: 1_000 * id,
    startedAtMs: id,
    marks: [],
    lanes: [],
  } as unknown as FailoverRecord;
}

/** Simulates one run of the dashboard that stores `records`. Returns the failovers that earlier runs stored. */
async function run(...records: readonly FailoverRecord[]): Promise<readonly FailoverRecord[]> {
  const log = await FailoverLog.open(directory, Date.now);
  log.update({ ...EMPTY_VIEW, failovers: [...log.earlier, ...records] });
  await log.close();
  return log.earlier;
}

it('reports a verdict on clients as interrupted only if an earlier run was still observing it', () => {
  const recoveryOf = (isKept: boolean, isFinal: boolean) =>
    failoverSummaryOf({ ...ended(1), isKept, clients: { recovery: { isFinal } } } as FailoverRecord)
      .clientRecovery;
  expect(recoveryOf(true, false)).toEqual({ isFinal: true, isInterrupted: true });
  expect(recoveryOf(true, true)).toEqual({ isFinal: true });
  expect(recoveryOf(false, false)).toEqual({ isFinal: false });
});

it('keeps the records of elections that have ended over restarts, each once', async () => {
  expect(await run(ended(1), ended(2))).toEqual([]);
  expect((await run(ended(3), ended(4, 'running'))).map(({ id }) => id)).toEqual([1, 2]);
  await appendFile(join(directory, 'elections.jsonl'), '{"v":1,"rec');
  expect((await run()).map(({ id, isKept }) => [id, isKept])).toEqual([
    [1, true],
    [2, true],
    [3, true],
  ]);
});

it('keeps an election that already has a leader when the dashboard stops', async () => {
  await run({ ...ended(1, 'running'), toEpoch: 2 }, ended(2, 'running'));
  expect((await run()).map(({ id, state, endedMs }) => [id, state, endedMs !== null])).toEqual([
    [1, 'ended', true],
  ]);
});

it('replaces a stored record that is corrected when sight returns', async () => {
  const log = await FailoverLog.open(directory, Date.now);
  const first = ended(1);
  for (const toLeader of [null, 3]) {
    log.update({ ...EMPTY_VIEW, failovers: [first, { ...ended(2), toLeader }] });
    await log.close();
  }
  expect(await run()).toMatchObject([{ id: 1 }, { id: 2, toLeader: 3 }]);
  expect((await readFile(join(directory, 'elections.jsonl'), 'utf8')).match(/"id":2/g)).toHaveLength(1);
});

it('summarises a stored record with the names that its ids had then', async () => {
  await run({ ...ended(1), lanes: [{ member: 1, name: 'zk-3:2181', bands: [] }] });
  expect((await run()).map(failoverSummaryOf)).toMatchObject([{ members: [{ id: 1, name: 'zk-3:2181' }] }]);
});

it('keeps as many as the page shows', async () => {
  for (let id = 1; id <= 3 * FAILOVERS_KEPT; id += 1) await run(ended(id));
  const ids = (await run()).map(({ id }) => id);
  const lines = (await readFile(join(directory, 'elections.jsonl'), 'utf8')).split('\n');
  expect(lines.length).toBeLessThanOrEqual(2 * FAILOVERS_KEPT + 1);
  expect([ids.length, ids.at(-1)]).toEqual([FAILOVERS_KEPT, 3 * FAILOVERS_KEPT]);
});

it('keeps lines of a newer version when it shortens the file', async () => {
  const newer = '{"v":3,"election":{"id":1}}\n';
  await appendFile(join(directory, 'elections.jsonl'), newer);
  for (let id = 1; id <= 3 * FAILOVERS_KEPT; id += 1) await run(ended(id));
  const text = await readFile(join(directory, 'elections.jsonl'), 'utf8');
  expect(text).toContain(newer);
  expect(text).not.toContain('"record":{"id":1,');
});

it('keeps the first record after a line that a crash cut off', async () => {
  await appendFile(join(directory, 'elections.jsonl'), '{"v":1,"rec');
  await run(ended(1));
  expect((await run()).map(({ id }) => id)).toEqual([1]);
});

it('logs that it can neither read nor write its file, and does not replace it', {
  tags: ['needs-posix'],
}, async () => {
  const file = join(directory, 'elections.jsonl');
  // Not even root can read a link to itself, but a write could still replace it.
  await symlink(file, file);
  const serverLog = openServerLog(directory);
  await run(...Array.from({ length: 3 * FAILOVERS_KEPT }, (_, index) => ended(index + 1)));
  await serverLog.close();
  expect(await readlink(file)).toBe(file);
  expect((await readFile(join(directory, 'vivarium.log'), 'utf8')).split('\n')).toEqual([
    expect.stringContaining(`${file} cannot be read (ELOOP)`),
    `${file} cannot be written (ELOOP)`,
    '',
  ]);
});
