import type { Correction } from './differences.ts';

/**
 * The answers of b4e6905 that have changed. Only correcting a wrong result may change one. Copy the difference that the
 * test prints, name the wrong result, and add the case to docs/reference/upgrading.md.
 */
export const CORRECTIONS: readonly Correction[] = [
  {
    at: 'library: delete as the callback of map > error',
    released: { name: 'ZooKeeperError', code: -103, path: '/shop/b' },
    now: undefined,
    wrongResult:
      'The index of each path was taken for its version, so that only some of the znodes were deleted.',
  },
  ...['all members serve', 'a member is down', 'no quorum'].map((situation) => ({
    at: `metrics of up: ${situation} > vivarium_jobs{state=done} > 0`,
    released: 2,
    now: 4,
    wrongResult: 'A deleteall in Shell had no undo, because it ran without a plan and a job.',
  })),
];
