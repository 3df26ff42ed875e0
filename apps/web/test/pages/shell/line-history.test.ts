import { describe, expect, it } from 'vitest';
import {
  addToHistory,
  emptyHistory,
  isKeepable,
  moveInHistory,
} from '../../../src/pages/shell/line-history.ts';

const of = (...lines: string[]) => lines.reduce(addToHistory, emptyHistory);

describe('shell history', () => {
  it('returns lines one by one, and then the unfinished input', () => {
    let history = of('ls /', 'get /a');
    let text = 'half a li';
    const seen: string[] = [];
    for (const by of [1, 1, 1, -1, -1, -1] as const) {
      [history, text] = moveInHistory(history, by, text);
      seen.push(text);
    }
    expect(seen).toEqual(['get /a', 'ls /', 'ls /', 'get /a', 'half a li', 'half a li']);
  });

  it('has no repeated neighbours, and at most 200 lines', () => {
    expect(of('ls /', 'ls /', 'get /', 'ls /').lines).toEqual(['ls /', 'get /', 'ls /']);
    const many = of(...Array.from({ length: 300 }, (_, index) => `get /${index}`));
    expect(many.lines).toHaveLength(200);
    expect(many.lines.at(-1)).toBe('get /299');
  });

  it('stores no credentials in the browser', () => {
    expect(['addauth digest a:b', '  addauth x', 'get /addauth'].filter(isKeepable)).toEqual([
      'get /addauth',
    ]);
  });
});
