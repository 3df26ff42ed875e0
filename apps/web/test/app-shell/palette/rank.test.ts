import { describe, expect, it } from 'vitest';
import { fitOf, rankMatches } from '../../../src/app-shell/palette/rank.ts';

describe('match of a palette entry', () => {
  it.each([
    ['Tree', 'tree', 0],
    ['Tree', 'tr', 1],
    ['Go to Tree', 'tr', 2],
    ['Kill zk-2', 'kz2', 3],
    ['节点树', '节点', 1],
    ['Tree', 'x', null],
  ])('ranks “%s” for the input “%s”', (text, typed, fit) => {
    expect(fitOf(text, typed)).toBe(fit);
  });
});

describe('order of palette entries', () => {
  const rows = ['Restart zk-1', 'Restart zk-2', 'Start', 'Go to the start'].map((text) => ({
    id: text,
    text,
  }));

  it('is exact match, prefix, word start, scattered letters', () => {
    expect(rankMatches(rows, 'start', []).map(({ text }) => text)).toEqual([
      'Start',
      'Go to the start',
      'Restart zk-1',
      'Restart zk-2',
    ]);
  });

  it('prefers recently used entries only among equal matches', () => {
    expect(rankMatches(rows, 'start', ['Restart zk-2']).map(({ text }) => text)).toEqual([
      'Start',
      'Go to the start',
      'Restart zk-2',
      'Restart zk-1',
    ]);
  });
});
