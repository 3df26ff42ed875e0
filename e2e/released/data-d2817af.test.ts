// @module-tag ci
import { expect, it } from 'vitest';
import { ALL_THERE, runOwnCheck } from './archive.ts';

it('opens all data of d2817af, with its tunnels, saves of several rows and removed parents', {
  tags: ['needs-posix'],
}, async () => {
  expect(await runOwnCheck('d2817af')).toMatch(ALL_THERE);
});
