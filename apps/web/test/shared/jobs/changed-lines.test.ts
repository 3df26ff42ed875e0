import type { PlanRow } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { changedLines, textsOf } from '../../../src/shared/jobs/changed-lines.ts';

it('lists only the changed lines of a value, with their numbers and changed words', () => {
  const value = (host: string) => `a=${host}\n${'same\n'.repeat(200)}b=${host}`;
  expect(
    changedLines(value('db1'), value('db2')).map(({ kind, number, pieces }) => [kind, number, pieces]),
  ).toEqual([
    ['removed', 1, ['a=', 'db1']],
    ['added', 1, ['a=', 'db2']],
    ['removed', 202, ['b=', 'db1']],
    ['added', 202, ['b=', 'db2']],
  ]);
});

it('shortens a long line around each change, without splitting a character', () => {
  const [long, kept] = ['😀'.repeat(300), '😀'.repeat(40)];
  const [, added] = changedLines([long, long, long].join('old'), [long, long, long].join('new'));
  expect(added?.pieces).toEqual([`…${kept}`, 'new', `${kept}…${kept}`, 'new', `${kept}…`]);
});

it('compares whole values, or the excerpts of a plan that has none, but no binary ones', () => {
  const cut = (text: string) => ({ bytes: 900, text, isCutBefore: true, isCutAfter: false, isMasked: false });
  const row: PlanRow = {
    op: 'change',
    path: '/a',
    warnings: [],
    data: { before: cut('1'), after: cut('2') },
  };
  expect(textsOf(row)).toEqual({ before: '…1', after: '…2' });
  expect(textsOf({ ...row, whole: { before: '', after: btoa('a\r\n2') } })).toEqual({
    before: '',
    after: 'a\r\n2',
  });
  expect(textsOf({ ...row, whole: { before: btoa('\0\x01'), after: btoa('2') } })).toBeNull();
});
