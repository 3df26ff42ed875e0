import type { PlanValue } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { excerptOf } from '../../../src/shared/jobs/value-excerpt.ts';

const value = (text: string): PlanValue => ({
  bytes: text.length,
  text,
  isCutBefore: false,
  isCutAfter: false,
  isMasked: false,
});

it.each([
  ['host=db2\nport=1', 'host=db1\nport=1', ['host=db', '2', '↵port=1']],
  ['aaa', 'aa', ['aa', 'a', '']],
  ['aa', 'aaa', ['aa', '', '']],
  ['😀', '😁', ['', '😀', '']],
  ['a\u202eb', 'ab', ['a', '\\u{202e}', 'b']],
  [`${'x'.repeat(80)}1`, `${'x'.repeat(80)}2`, [`…${'x'.repeat(24)}`, '1', '']],
])('marks where %j differs from %j', (own, other, expected) => {
  expect(Object.values(excerptOf(value(own), value(other)))).toEqual(expected);
});

it('shows where the server has cut a value', () => {
  expect(excerptOf({ ...value('b'), isCutBefore: true, isCutAfter: true }, null).lead).toBe('…b…');
});

it('marks only the changed word of two long values that are cut at the same offset', () => {
  const rest = Array.from({ length: 50 }, (_, n) => `,k${n}`).join('');
  const cut = (word: string): PlanValue => ({ ...value(`a=${word}${rest}`.slice(0, 100)), isCutAfter: true });
  expect(excerptOf(cut('shard61'), cut('moved')).marked).toBe('shard61');
  expect(excerptOf(cut('moved'), cut('shard61')).marked).toBe('moved');
});
