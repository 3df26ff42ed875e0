import { describe, expect, it } from 'vitest';
import { readBudget } from '../../../src/source/connection/read-budget.ts';

describe('a budget of 100 reads a second', () => {
  it('lets the reads of one second pass at once, and delays the next ones', async () => {
    let nowMs = 0;
    const beforeRead = readBudget(100, () => nowMs);
    const waits = Array.from({ length: 103 }, beforeRead);
    expect(waits.findIndex((wait) => wait !== undefined)).toBe(100);
    await Promise.all(waits);
    nowMs = 2_000;
    expect(beforeRead()).toBeUndefined();
  });
});
