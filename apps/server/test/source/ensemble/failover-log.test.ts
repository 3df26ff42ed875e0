import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EMPTY_VIEW, FAILOVERS_KEPT, type FailoverRecord } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { FailoverLog } from '../../../src/source/ensemble/failover-log.ts';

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
  const kept = new FailoverLog(directory, Date.now);
  kept.look({ ...EMPTY_VIEW, failovers: [...kept.earlier, ...records] });
  await kept.close();
  return kept.earlier;
}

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

it('keeps as many as the page shows', async () => {
  for (let id = 1; id <= 3 * FAILOVERS_KEPT; id += 1) await run(ended(id));
  const ids = (await run()).map(({ id }) => id);
  const lines = (await readFile(join(directory, 'elections.jsonl'), 'utf8')).split('\n');
  expect(lines.length).toBeLessThanOrEqual(2 * FAILOVERS_KEPT + 1);
  expect([ids.length, ids.at(-1)]).toEqual([FAILOVERS_KEPT, 3 * FAILOVERS_KEPT]);
});
