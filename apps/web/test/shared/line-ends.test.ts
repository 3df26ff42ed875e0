import { expect, it } from 'vitest';
import { withoutLineEnds } from '../../src/shared/ui/text/line-ends.ts';

it('hides line ends that stay, and never hides a change of them', () => {
  const ends = ['', '\n', '\r\n', '\r', '\r\r\n'];
  const texts = ends.flatMap((first) => ends.map((second) => `a${first}b${second}`));
  for (const a of texts)
    for (const b of texts) {
      const { before, after, change } = withoutLineEnds(a, b);
      expect(before !== after || change !== null, JSON.stringify([a, b])).toBe(a !== b);
    }
  expect(withoutLineEnds('a\r\n', 'b\r\n')).toEqual({ before: 'a\n', after: 'b\n', change: null });
  expect(withoutLineEnds('a\r\n', 'a\n').change).toEqual({ from: 'CRLF', to: 'LF' });
});
