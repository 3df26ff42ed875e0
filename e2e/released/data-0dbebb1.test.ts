// @module-tag ci
import { expect, it } from 'vitest';
import { ALL_THERE, runOwnCheck } from './archive.ts';

it('opens all data of 0dbebb1, logs in with its saved connections and undoes its writes', {
  tags: ['needs-posix'],
}, async () => {
  expect(await runOwnCheck('0dbebb1')).toMatch(ALL_THERE);
});
