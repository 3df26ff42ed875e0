// @module-tag ci
import { expect, it } from 'vitest';
import { ALL_THERE, runOwnCheck } from './archive.ts';

it('opens all data of 7c90ea3, salvages what it set aside and undoes its jobs', {
  tags: ['needs-posix'],
}, async () => {
  expect(await runOwnCheck('7c90ea3')).toMatch(ALL_THERE);
});
