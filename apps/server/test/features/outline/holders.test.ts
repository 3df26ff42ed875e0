import { describe, expect, it } from 'vitest';
import { holders } from '../../../src/features/outline/holders.ts';

describe('first node of a line', () => {
  it('is found by its number, whichever client created it', () => {
    const one = '_c_0b9f3c1e-1111-4222-8333-444455556666-lock-0000000012';
    const two = '_c_ffffffff-1111-4222-8333-444455556666-lock-0000000009';
    expect(holders([one, two, 'master-0000000004', 'master-0000000003', 'plain'])).toEqual(
      new Set([two, 'master-0000000003']),
    );
  });

  it('is found when the counter has overflowed to negative numbers', () => {
    expect(holders(['x-0000000001', 'x--2147483648'])).toEqual(new Set(['x--2147483648']));
  });
});
