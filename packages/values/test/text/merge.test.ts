import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { merge, mergeVersions } from '../../src/text/merge.ts';

describe('three-way merge', () => {
  it('applies changes that only one side made', () => {
    expect(merge('a\nb\nc\nd', 'a\nB\nc\nd', 'a\nb\nc\nD')).toEqual({ text: 'a\nB\nc\nD', overlaps: 0 });
    expect(merge('a\nb', 'a\nb\nmine', 'theirs\na\nb')).toEqual({ text: 'theirs\na\nb\nmine', overlaps: 0 });
  });

  it('marks lines that both sides changed, and keeps both versions', () => {
    const { text, overlaps } = merge('a\nb\nc', 'a\nmine\nc', 'a\ntheirs\nc');
    expect(overlaps).toBe(1);
    expect(text).toBe('a\n<<<<<<< mine\nmine\n=======\ntheirs\n>>>>>>> theirs\nc');
  });

  const texts = fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 8 }).map((lines) => lines.join('\n'));

  it('returns the changed side if the other is unchanged, and either if both are equal', () => {
    fc.assert(
      fc.property(texts, texts, (base, other) => {
        expect(merge(base, base, other)).toEqual({ text: other, overlaps: 0 });
        expect(merge(base, other, base)).toEqual({ text: other, overlaps: 0 });
        expect(merge(base, other, other)).toEqual({ text: other, overlaps: 0 });
      }),
    );
  });

  it('loses no line that either side added', () => {
    const added = fc.subarray(['x', 'y']);
    fc.assert(
      fc.property(added, added, (mine, theirs) => {
        const around = (lines: string[]): string => ['a', ...lines, 'c'].join('\n');
        const { text } = merge(around(['b']), around(mine), around(theirs));
        expect(text.split('\n')).toEqual(expect.arrayContaining([...mine, ...theirs]));
      }),
      { examples: [[[], ['x']]] },
    );
  });

  it('merges an edit that lies between two others, which are thousands of lines apart', () => {
    const base = Array.from({ length: 50_000 }, (_, at) => (at % 2 === 0 ? `line ${at}` : '},'));
    const mine = base.with(10, 'first').with(40_000, 'second');
    const { text, overlaps } = merge(base.join('\n'), mine.join('\n'), base.with(2_000, 'theirs').join('\n'));
    expect(overlaps).toBe(0);
    expect(text === mine.with(2_000, 'theirs').join('\n')).toBe(true);
  });

  // An unbounded search is quadratic on so few kinds of lines. Each half has more lines than a call can have arguments.
  it('keeps both versions of a text that one side rewrote completely', () => {
    const half = (line: string): string => `${line}\n`.repeat(Math.max(130_000, runs(250_000)));
    const [base, mine] = [`${half('a')}${half('b')}`, `${half('b')}${half('a')}`];
    const theirs = `${half('a')}c\n${half('b')}`;
    const { text, overlaps } = merge(base, mine, theirs);
    expect(overlaps).toBe(1);
    expect(text === `<<<<<<< mine\n${mine}=======\n${theirs}>>>>>>> theirs\n`).toBe(true);
  });
});

describe('the merge of JSON that is shown formatted', () => {
  it('keeps both edits, in the layout that is stored', () => {
    fc.assert(
      fc.property(fc.nat(), fc.nat(), fc.constantFrom('', '  ', '\t'), (mine, theirs, indent) => {
        const json = (first: number, last: number) => JSON.stringify({ first, kept: 1, last }, null, indent);
        const { merged } = mergeVersions([json(-1, -1), json(mine, -1), json(-1, theirs)], true);
        expect(merged).toEqual({ text: json(mine, theirs), overlaps: 0 });
      }),
    );
  });

  it('marks only the key that both sides changed', () => {
    const { merged } = mergeVersions(['{"a":0,"b":0}', '{"a":1,"b":0}', '{"a":2,"b":0}'], true);
    expect(merged).toEqual({
      text: '{\n<<<<<<< mine\n  "a": 1,\n=======\n  "a": 2,\n>>>>>>> theirs\n  "b": 0\n}',
      overlaps: 1,
    });
  });
});
