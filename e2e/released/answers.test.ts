// @module-tag ci
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { CORRECTIONS } from './answers/corrections.ts';
import { differencesOf, judge } from './answers/differences.ts';
import { recordAnswers } from './answers/record.ts';
// Written by answers/run.ts from a build of that commit. Never edit it; list a change in answers/corrections.ts.
import released from './answers-b4e6905.json' with { type: 'json' };

it('answers as b4e6905 did, except where a wrong result is corrected', {
  tags: ['needs-posix'],
}, async () => {
  const answers = await recordAnswers(fileURLToPath(new URL('../..', import.meta.url)));
  expect(Object.keys(answers)).toEqual(Object.keys(released));
  expect(judge(differencesOf(released, answers), CORRECTIONS)).toEqual({ broken: [], unneeded: [] });
});

describe('the comparison of answers', () => {
  const then = { code: 2, rows: [{ mode: null }] };

  it('allows further fields', () => {
    expect(differencesOf(then, { code: 2, rows: [{ mode: null, id: 1 }], more: true })).toEqual([]);
  });

  it.each([
    ['code', { ...then, code: '2' }],
    ['rows', { ...then, rows: [{ mode: null }, { mode: null }] }],
    ['rows', { ...then, rows: { 0: { mode: null } } }],
    ['rows > 0 > mode', { ...then, rows: [{}] }],
  ])('finds a difference at %s in %j', (at, now) => {
    expect(differencesOf(then, now)).toMatchObject([{ at }]);
  });

  it('allows only the difference that a correction names, and reports a correction that is not needed', () => {
    const difference = { at: 'code', released: 2, now: 3 };
    const correction = { ...difference, wrongResult: 'It reported an outage of an ensemble that served.' };
    expect(judge([difference], [correction])).toEqual({ broken: [], unneeded: [] });
    expect(judge([{ ...difference, now: 1 }], [correction]).broken).toHaveLength(1);
    expect(judge([difference], [{ ...correction, wrongResult: '' }]).broken).toHaveLength(1);
    expect(judge([], [correction]).unneeded).toEqual([correction]);
  });
});
