import { expect, it } from 'vitest';
import { WriteRates } from '../../../src/features/outline/write-rates.ts';

it('counts the writes of the last minute for each node above them', () => {
  const pace = new WriteRates();
  for (let atMs = 0; atMs < 30_000; atMs += 3_000) pace.note('/app/queue/item', 'created', atMs);
  pace.note('/app/queue/item', 'deleted', 30_000);
  pace.note('/app/other/item', 'changed', 30_000);
  expect(pace.of('/app/queue', 30_000)).toMatchObject({
    created: 10,
    deleted: 1,
    changed: 0,
    writtenAtMs: 30_000,
  });
  expect(pace.of('/app', 30_000)?.pace.slice(-4)).toEqual([1, 1, 1, 2]);
  // At 75 s only the newer writes are still in the one-minute window; at 150 s none are.
  expect(pace.of('/app/queue', 75_000)).toMatchObject({ created: 4, deleted: 1 });
  expect(pace.of('/app/queue', 150_000)).toMatchObject({ created: 0, deleted: 0 });
  expect(pace.of('/elsewhere', 0)).toBeNull();
});

it('gives the current rate a few seconds after a burst at the start', () => {
  const rates = new WriteRates();
  for (let n = 0; n < 5_000; n += 1) rates.note('/app/seeded', 'created', 500);
  for (let atMs = 0; atMs < 60_000; atMs += 100) {
    rates.note('/app/state', 'changed', atMs);
    if (atMs >= 7_000) expect(rates.perMinute('/app', atMs, atMs) / 60).toBeCloseTo(10, 0);
  }
});

it('measures a low rate over the whole minute, but not over time that was not watched', () => {
  const rates = new WriteRates();
  for (const atMs of [1_000, 11_000]) rates.note('/app/state', 'changed', atMs);
  expect(rates.perMinute('/app', 20_000, 20_000)).toBe(6);
  expect(rates.perMinute('/app', 59_000, 59_000)).toBe(2);
  expect(rates.perMinute('/other', 59_000, 59_000)).toBe(0);
});

it('counts a multi once in the rate of each subtree that it changes', () => {
  const rates = new WriteRates();
  for (let zxid = 0; zxid < 30; zxid += 1)
    for (let n = 0; n < 100; n += 1) rates.note(`/app/${n % 2}/${n}`, 'created', zxid * 1_000, zxid);
  expect(['/app', '/app/0', '/app/1'].map((path) => rates.perMinute(path, 30_000, 30_000))).toEqual([
    60, 60, 60,
  ]);
  expect(rates.of('/app', 30_000)?.created).toBe(3_000);
});

it('forgets a deleted subtree after a minute, but not one that is idle or exists again', () => {
  const rates = new WriteRates();
  for (const name of ['idle', 'gone', 'back', 'missed']) rates.note(`/a/b/${name}/x`, 'deleted', 0);
  for (const name of ['gone', 'back', 'missed']) rates.note(`/a/b/${name}`, 'deleted', 0);
  rates.note('/a/b/back', 'created', 0);
  rates.note('/a/b/missed/x', 'changed', 50_000);
  expect(rates.of('/a/b/gone', 50_000)?.deleted).toBe(1);
  rates.note('/other', 'changed', 60_000);
  expect(rates.below('/a/b')).toEqual(['/a/b/idle', '/a/b/back', '/a/b/missed']);
});

it('counts further paths once those of a bulk write have been idle for a minute', () => {
  const rates = new WriteRates();
  for (let n = 0; n < 5_100; n += 1) rates.note(`/bulk/${n}`, 'created', 1_000);
  expect([rates.of('/bulk', 1_000)?.created, rates.of('/bulk/5099', 1_000)]).toEqual([5_100, null]);
  rates.note('/later', 'created', 70_000);
  expect(rates.of('/later', 70_000)?.created).toBe(1);
});
