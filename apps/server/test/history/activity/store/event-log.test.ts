import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { EventLog } from '../../../../src/history/activity/store/event-log.ts';
import { storedFolder } from '../../../storage/files/stored-folder.ts';
import { disk } from '../../../writes/plans/failing-disk.ts';

it('drops the oldest addresses at its size limit, but neither other events nor newer lines', async () => {
  const { dir } = await storedFolder();
  const newer = '{"v":4,"kind":"client"}\n';
  await writeFile(join(dir, 'events.jsonl'), newer);
  const log = await EventLog.open(dir, () => 0);
  log.add({ kind: 'zxid', zxid: 1 });
  for (let index = 1; index <= 13; index += 1)
    log.add({ kind: 'client', session: `${index}`, address: 'x'.repeat(1e6) });
  await log.close();
  expect(log.events).toMatchObject([{ zxid: 1 }, { session: '12' }, { session: '13' }]);
  const text = await readFile(join(dir, 'events.jsonl'), 'utf8');
  expect(text.split('\n', 2)).toEqual([newer.trim(), '{"v":3,"atMs":0,"kind":"zxid","zxid":1}']);
});

it('holds old events as objects only while they are being read', async () => {
  let nowMs = 0;
  const log = await EventLog.open((await storedFolder()).dir, () => nowMs);
  const firstAfter = (ms: number) => {
    nowMs += ms;
    for (let zxid = 0; zxid < 300; zxid += 1) log.add({ kind: 'zxid', zxid });
    return log.events[0];
  };
  const [first, soon, later] = [0, 5_000, 60_000].map(firstAfter);
  await log.close();
  expect(soon).toBe(first);
  expect(later).not.toBe(first);
  expect([later, log.events.length]).toEqual([first, 900]);
});

it.each([0, 1, 2])('stores each line once if the disk fills up at call %i of a write', async (after) => {
  // The failing disk affects only folders with certain names.
  const dir = join((await storedFolder()).dir, 'jobs');
  const log = await EventLog.open(dir, () => 0);
  onTestFinished(disk.install());
  log.add({ kind: 'expiries', id: '1', fromMs: 0, atMs: 0, count: 1 });
  await log.close();
  for (const count of [2, 3, 4, 5, 6])
    log.add({ kind: 'expiries', id: String(count), fromMs: 0, atMs: 0, count });
  await disk.during({ after, lasts: true, code: 'ENOSPC' }, () => log.close());
  await log.close();
  const { events } = await EventLog.open(dir, () => 0);
  expect(events).toMatchObject([1, 2, 3, 4, 5, 6].map((count) => ({ count })));
});

it('lets no flood of addresses push out the records that wait for space on the disk', async () => {
  const { dir } = await storedFolder();
  const log = await EventLog.open(dir, () => 0);
  await mkdir(join(dir, 'events.jsonl'));
  log.add({ kind: 'notice', facts: { what: 'suspended', forMs: 1, hasSlept: true } });
  for (let index = 0; index < 6_000; index += 1)
    log.add({ kind: 'client', session: `${index}`, address: 'a' });
  await log.close();
  await rm(join(dir, 'events.jsonl'), { recursive: true });
  await log.close();
  const { events } = await EventLog.open(dir, () => 0);
  expect([events[0]?.kind, events.length]).toEqual(['notice', 5_001]);
});
