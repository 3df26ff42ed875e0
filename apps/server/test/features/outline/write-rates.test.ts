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
