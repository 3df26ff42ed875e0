// @module-tag ci
import { expect, it } from 'vitest';
import { ALL_THERE, runOwnCheck } from './archive.ts';

it('opens all data of cb1d5ac, carries out its plans and restores its encrypted backups', {
  tags: ['needs-posix'],
  timeout: 300_000,
}, async () => {
  expect(await runOwnCheck('cb1d5ac')).toMatch(ALL_THERE);
});
