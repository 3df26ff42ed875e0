import type { JobView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { wroteNothing } from '../../../src/shared/guard/write-outcome.ts';

const failedJob = (counts: JobView['counts']): JobView =>
  ({ state: 'failed', undo: null, fault: null, counts }) as JobView;

it('rules out a write only if no znode has an unknown outcome', () => {
  expect(wroteNothing(failedJob([['failed', 1]]))).toBe(true);
  expect(wroteNothing(failedJob([['inDoubt', 1]]))).toBe(false);
});
