import { expect, it } from 'vitest';
import { candidateAt, winningField } from '../../../src/pages/failover/votes.ts';
import { keyMarks, listedMarks } from '../../../src/shared/failover/key-marks.ts';
import { ofApache, probed } from './failovers.ts';

it('does not show the result of the previous election as a vote, and lists the new epoch once', () => {
  for (const marks of [listedMarks(ofApache), keyMarks(ofApache)])
    expect(marks.map(({ kind }) => kind)).toEqual(['established']);
  expect([2, 3].map((member) => candidateAt(ofApache, member, 25))).toEqual([null, null]);
});

it('gives no reason that rests on the former leader’s old vote for itself', () => {
  expect(winningField(probed([1, 'looking', 1, '0x5'], [2, 'looking', 2, '0x9']), [])).toBeNull();
});

it('lists the votes for members that were seen standing, and takes the reason from them', () => {
  const view = probed([2, 'looking', 2, '0x9'], [3, 'looking', 3, '0x8'], [3, 'looking', 2, '0x9']);
  expect(keyMarks(view).map(({ n }) => n)).toEqual([0, 1, 2, 3]);
  expect([candidateAt(view, 3, 25), winningField(view, [2, 3])]).toEqual([2, 'zxid']);
});

it('gives no reason unless the votes of all the named members were compared', () => {
  const view = probed([2, 'looking', 2, '0x9'], [3, 'looking', 3, '0x8']);
  expect([winningField(view, [2, 3]), winningField(view, [2, 3, 4])]).toEqual(['zxid', null]);
});
