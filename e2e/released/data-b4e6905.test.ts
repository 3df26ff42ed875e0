// @module-tag ci
import { expect, it } from 'vitest';
import { ALL_THERE, runOwnCheck } from './archive.ts';

it('opens all data of b4e6905, reaches its saved members and shows the History of its writes', {
  tags: ['needs-posix'],
}, async () => {
  expect(await runOwnCheck('b4e6905')).toMatch(ALL_THERE);
});
