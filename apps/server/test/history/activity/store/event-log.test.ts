import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EventLog } from '../../../../src/history/activity/store/event-log.ts';
import { storedFolder } from '../../../storage/files/stored-folder.ts';

it('drops the oldest addresses at its size limit, but neither other events nor newer lines', async () => {
  const { dir } = await storedFolder();
  const newer = '{"v":3,"kind":"client"}\n';
  await writeFile(join(dir, 'events.jsonl'), newer);
  const log = await EventLog.open(dir, () => 0);
  log.add({ kind: 'zxid', zxid: 1 });
  for (let index = 1; index <= 13; index += 1)
    log.add({ kind: 'client', session: `${index}`, address: 'x'.repeat(1e6) });
  await log.close();
  expect(log.events).toMatchObject([{ zxid: 1 }, { session: '12' }, { session: '13' }]);
  const text = await readFile(join(dir, 'events.jsonl'), 'utf8');
  expect(text.split('\n', 2)).toEqual([newer.trim(), '{"v":2,"atMs":0,"kind":"zxid","zxid":1}']);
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
