import { describe, expect, it } from 'vitest';
import { Recency } from '../../src/features/outline/recency.ts';
import { chooseChildren, holders } from '../../src/released/plant-choice.ts';

const names = (count: number) => Array.from({ length: count }, (_, at) => `n${String(at).padStart(2, '0')}`);

describe('children drawn in the background', () => {
  it('are all of them, by name, if there are few', () => {
    expect(chooseChildren('/a', ['c', 'b'], new Recency(), new Set())).toEqual(['b', 'c']);
  });

  it('are the most recently changed ones if there are many', () => {
    const recency = new Recency();
    recency.touch('/a/n40', 10);
    recency.touch('/a/n30', 20);
    const chosen = chooseChildren('/a', names(50), recency, new Set());
    expect(chosen).toEqual(['n00', 'n01', 'n02', 'n03', 'n04', 'n30', 'n40']);
  });

  it('include those with recent changes below them', () => {
    const chosen = chooseChildren('/', names(50), new Recency(), new Set(['/n49']));
    expect(chosen).toContain('n49');
  });

  it('include /zookeeper only if there is room', () => {
    expect(chooseChildren('/', ['zookeeper', ...names(7)], new Recency(), new Set())).toEqual(names(7));
  });
});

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
