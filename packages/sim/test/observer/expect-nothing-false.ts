import { expect } from 'vitest';
import { simulateObserver } from './simulate-observer.ts';

export async function expectNothingFalse(seed: number): Promise<void> {
  const { violations, faults } = await simulateObserver(seed);
  expect([...violations]).toEqual([]);
  expect(faults).toBeGreaterThan(0);
}
