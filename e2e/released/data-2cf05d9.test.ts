// @module-tag ci
import { expect, it } from 'vitest';
import { ALL_THERE, runOwnCheck } from './archive.ts';

it('opens all data of 2cf05d9, with its outages, elections, session ends, alerts and mutes', {
  tags: ['needs-posix'],
}, async () => {
  expect(await runOwnCheck('2cf05d9')).toMatch(ALL_THERE);
});
