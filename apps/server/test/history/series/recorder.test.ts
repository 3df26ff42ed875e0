// @module-tag ci
import { mkdir, mkdtemp, readdir, rm, stat, symlink, truncate, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { openFilesBelow } from '../../../../../e2e/harness/open-files.ts';
import { SERIES } from '../../../src/history/series/member-sample.ts';
import { dropUnused, Recorder } from '../../../src/history/series/recorder.ts';
import { onFileProblem } from '../../../src/storage/files/data-file.ts';

const START_MS = Date.UTC(2026, 0, 1);
const ZK = [{ id: 1, name: 'zk-1' }];
/** Size that a member's metrics file must never exceed, bytes. */
const FILE_MAX = 7_000_000;
const AT_ONCE = 200;

let root: string;
let dir: string;
let nowMs: number;
let logged: string[];
let recorder: Recorder;

const openRecorder = (): Recorder =>
  new Recorder({ dir, wallMs: () => nowMs, log: (text) => logged.push(text) });

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'vivarium-series-'));
  dir = join(root, 'metrics');
  nowMs = START_MS;
  logged = [];
  recorder = openRecorder();
});
afterEach(async () => {
  await recorder.close();
  await rm(root, { recursive: true });
});

/** Writes samples until `toMs`, with values derived from their time. */
async function record(toMs: number, everyMs: number): Promise<void> {
  while (nowMs < toMs) {
    const writes: Promise<void>[] = [];
    for (; nowMs < toMs && writes.length < AT_ONCE; nowMs += everyMs) {
      const values = Object.fromEntries(SERIES.map((name, index) => [name, valueAt(nowMs) + index]));
      writes.push(recorder.write('zk-1', nowMs, values));
    }
    await Promise.all(writes);
  }
}

/** Returns the sample value for a time; it rises by one every ten seconds. */
const valueAt = (ms: number): number => (ms - START_MS) / 10_000;

function heapUsed(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

describe('Recorder', () => {
  it('keeps 24 hours and 90 days in a file of limited size, and reads them back', async () => {
    await record(START_MS + 90 * DAY_MS, 15 * MINUTE_MS);
    const heapBefore = heapUsed();
    await record(START_MS + 91 * DAY_MS, 10_000);
    expect(heapUsed() - heapBefore).toBeLessThan(2_000_000);
    const { size } = await stat(join(dir, 'zk-1.ring'));
    expect(size).toBeGreaterThan(6_000_000);
    expect(size).toBeLessThan(FILE_MAX);

    const hour = await recorder.page(ZK, { from: nowMs - HOUR_MS, to: nowMs - 1 });
    expect([hour.stepMs, hour.count, hour.sinceMs]).toEqual([10_000, 360, START_MS]);
    const values = hour.members[0]?.averages.latencyMs ?? [];
    expect(values).toEqual(values.map((_, step) => valueAt(hour.fromMs + step * 10_000)));

    const day = await recorder.page(ZK, { from: nowMs - DAY_MS, to: nowMs - 1 });
    expect([day.stepMs, day.count]).toEqual([300_000, 288]);
    // Each 5-minute step averages 30 samples that rise by 1 each. Its peak is the last of these samples.
    const first = valueAt(day.fromMs) + SERIES.indexOf('znodes');
    expect(day.members[0]?.averages.znodes?.[0]).toBe(first + 14.5);
    expect(day.members[0]?.peaks.znodes?.[0]).toBe(first + 29);
    expect(day.members[0]?.averages.znodes).not.toContain(null);

    const all = await recorder.page(ZK, { from: nowMs - 89 * DAY_MS, to: nowMs - 1 });
    expect(all.members[0]?.averages.outstanding).not.toContain(null);
    // The ring buffer has wrapped around, so the samples of the first day have been overwritten.
    const old = await recorder.page(ZK, { from: START_MS, to: START_MS + DAY_MS - 1 });
    expect(old.members[0]?.averages).toEqual({});
  });

  it('leaves gaps where nothing was recorded, and distinguishes a silent member from a gap', async () => {
    await record(START_MS + 5 * MINUTE_MS, 10_000);
    for (; nowMs < START_MS + 6 * MINUTE_MS; nowMs += 10_000) await recorder.write('zk-1', nowMs, {});
    await recorder.close();
    nowMs += 10 * MINUTE_MS;
    recorder = openRecorder();
    const restartMs = nowMs;
    await record(nowMs + 2 * MINUTE_MS, 10_000);
    const { members, fromMs, stepMs } = await recorder.page(ZK, {
      from: START_MS,
      to: nowMs - 1,
      points: 20,
    });
    expect([fromMs, stepMs]).toEqual([START_MS, MINUTE_MS]);
    const known = members[0]?.averages.outstanding?.map((value) => value !== null);
    expect(known).toEqual([...Array(5).fill(true), ...Array(11).fill(false), true, true]);
    expect(members[0]?.silent).toEqual([5]);
    expect((restartMs - fromMs) / stepMs).toBe(16);
  });

  it('shows no stale value after a ring file wraps around', async () => {
    await record(START_MS + HOUR_MS, 10_000);
    nowMs = START_MS + 6 * HOUR_MS;
    await record(nowMs + MINUTE_MS, 10_000);
    const { members } = await recorder.page(ZK, { from: nowMs - HOUR_MS, to: nowMs - 1 });
    expect(members[0]?.averages.outstanding?.filter((value) => value !== null)).toHaveLength(6);
  });

  it.each([
    ['a file of another program', async (file: string) => writeFile(file, 'no metrics')],
    ['an empty file', async (file: string) => truncate(file)],
  ])('moves %s aside and starts a new recording', async (_, damage) => {
    await record(START_MS + MINUTE_MS, 10_000);
    await recorder.close();
    await damage(join(dir, 'zk-1.ring'));
    onTestFinished(onFileProblem(dir, ({ message }) => logged.push(message)));
    recorder = openRecorder();
    await record(nowMs + MINUTE_MS, 10_000);
    expect(logged).toEqual([expect.stringContaining('zk-1.ring.unreadable')]);
    expect((await readdir(dir)).sort()).toEqual(['zk-1.ring', 'zk-1.ring.unreadable']);
    const { members } = await recorder.page(ZK, { from: START_MS, to: nowMs - 1 });
    expect(members[0]?.averages.outstanding?.filter((value) => value !== null)).toHaveLength(6);
  });

  it('reports a folder that cannot be written once, and records as soon as it can', async () => {
    await writeFile(dir, '');
    await record(START_MS + MINUTE_MS, 10_000);
    expect(logged).toEqual([expect.stringContaining('Metrics are not being recorded')]);
    expect((await recorder.page(ZK, { from: START_MS, to: nowMs })).sinceMs).toBeNull();
    await rm(dir);
    await record(nowMs + MINUTE_MS, 10_000);
    expect((await recorder.page(ZK, { from: START_MS, to: nowMs })).sinceMs).not.toBeNull();
  });

  it('keeps the names of members apart, whatever they contain', async () => {
    const names = ['10.0.0.7:2181', '[::1]:2181', 'zk/../1'];
    for (const name of names) await recorder.write(name, nowMs, { outstanding: names.indexOf(name) });
    const members = names.map((name, id) => ({ id, name }));
    const page = await recorder.page(members, { from: nowMs, to: nowMs });
    expect(page.members.map(({ averages }) => averages.outstanding)).toEqual([[0], [1], [2]]);
    expect(await readdir(dir)).toHaveLength(3);
  });

  it('deletes files that were not written for 90 days', async () => {
    await mkdir(dir);
    for (const name of ['old.ring', 'new.ring']) await writeFile(join(dir, name), '');
    await utimes(join(dir, 'old.ring'), 0, 0);
    await utimes(join(dir, 'new.ring'), START_MS / 1_000, START_MS / 1_000);
    await dropUnused(dir, START_MS + DAY_MS);
    expect(await readdir(dir)).toEqual(['new.ring']);
  });
});

// Node.js ends the process when it collects an open file.
describe('open files', { tags: ['needs-linux'] }, () => {
  it('opens none for a query that arrives after the recorder was closed', async () => {
    await record(START_MS + MINUTE_MS, 10_000);
    await recorder.close();
    await recorder.page(ZK, { from: START_MS, to: nowMs });
    expect(openFilesBelow(dir)).toEqual([]);
  });

  it('closes one that cannot be read', async () => {
    await record(START_MS + MINUTE_MS, 10_000);
    await recorder.close();
    const file = join(dir, ...(await readdir(dir)));
    await rm(file);
    // Reading the start of this file fails with EIO.
    await symlink('/proc/self/mem', file);
    recorder = openRecorder();
    await record(nowMs + MINUTE_MS, 10_000);
    expect(logged).toEqual([expect.stringContaining('EIO')]);
    expect(openFilesBelow(`/proc/${process.pid}/mem`)).toEqual([]);
  });
});
