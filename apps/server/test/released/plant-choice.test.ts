import { describe, expect, it } from 'vitest';
import { RecencyTracker } from '../../src/features/outline/recency.ts';
import { chooseChildren } from '../../src/released/plant-choice.ts';

const names = (count: number) =>
  Array.from({ length: count }, (_, index) => `n${String(index).padStart(2, '0')}`);

describe('children drawn in the background', () => {
  it('are all of them, by name, if there are few', () => {
    expect(chooseChildren('/a', ['c', 'b'], new RecencyTracker(), new Set())).toEqual(['b', 'c']);
  });

  it('are the most recently changed ones if there are many', () => {
    const recency = new RecencyTracker();
    recency.touch('/a/n40', 10);
    recency.touch('/a/n30', 20);
    const chosen = chooseChildren('/a', names(50), recency, new Set());
    expect(chosen).toEqual(['n00', 'n01', 'n02', 'n03', 'n04', 'n30', 'n40']);
  });

  it('include those with recent changes below them', () => {
    const chosen = chooseChildren('/', names(50), new RecencyTracker(), new Set(['/n49']));
    expect(chosen).toContain('n49');
  });

  it('include /zookeeper only if there is room', () => {
    expect(chooseChildren('/', ['zookeeper', ...names(7)], new RecencyTracker(), new Set())).toEqual(
      names(7),
    );
  });
});
