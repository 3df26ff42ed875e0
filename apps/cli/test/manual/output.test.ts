import { expect, it } from 'vitest';
import { isOutputShown } from './output.ts';

it.each([
  ['at zxid 0x2f, 2027-01-10 06:25:37 UTC\n', 'at zxid 0x100000001, 2026-12-18 02:13:06 UTC\n'],
  ['1   zk1:2181     leader    4\n', '1   zk1:2181  follower  4\n'],
  ['one\ntwo\nthree\nfour\n', '…\ntwo\n…\n'],
])('accepts the output %j for the example %j', (printed, shown) => {
  expect(isOutputShown(printed, shown)).toBe(true);
});

it.each([
  ['Exported 4 znodes.\n', 'Exported 5 znodes.\n'],
  ['one\ntwo\n', 'one\n'],
  ['one\n', 'one\ntwo\n'],
  ['two\none\n', '…\none\n…\ntwo\n'],
  ['not one\n', '…\none\n'],
  ['1   zk1:2181  down  -\n', '1   zk1:2181  leader  -\n'],
])('rejects the output %j for the example %j', (printed, shown) => {
  expect(isOutputShown(printed, shown)).toBe(false);
});
