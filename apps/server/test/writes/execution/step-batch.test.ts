import { expect, it } from 'vitest';
import { StepBatch } from '../../../src/writes/execution/step-batch.ts';
import type { DeleteStep } from '../../../src/writes/plans/step.ts';

function sizesOf(facts: Partial<DeleteStep>, batch = new StepBatch()): number[] {
  const sizes = new Set<number>();
  for (let index = 0; index < 2_000; index += 1) {
    batch.add({ op: 'delete', path: `/${index}`, expects: {}, ...facts });
    if (batch.isFull) sizes.add(batch.take().length);
  }
  return [...sizes];
}

it('lets batches of small values grow to 256 steps', () => {
  expect(sizesOf({ bytes: 200 })).toEqual([64, 128, 256]);
});

it.each<[string, Partial<DeleteStep>]>([
  ['values are large', { bytes: 100_000 }],
  ['the plan has no sizes', {}],
  ['a hard quota is exceeded', { bytes: 200, warnings: ['overHardQuota'] }],
])('keeps batches at 64 steps if %s', (_, facts) => {
  expect(sizesOf(facts)).toEqual([64]);
});

it('limits a batch to a tenth of the steps per second', () => {
  expect(sizesOf({ bytes: 200 }, new StepBatch(50))).toEqual([5]);
});

it('keeps batches at 64 steps once the reads are rate-limited', () => {
  const batch = new StepBatch();
  batch.keepSmall();
  expect(sizesOf({ bytes: 200 }, batch)).toEqual([64]);
});
