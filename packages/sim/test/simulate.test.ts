import { describe, expect, it } from 'vitest';
import { simulate } from '../src/index.ts';

/** Long test timeout, because other test files run at the same time. */
const TIMEOUT_MS = 300_000;

describe('a simulated run', () => {
  it.each([1, 3])(
    'with %i members has the same result for the same seed and another for another seed',
    (members) => {
      const options = { members, observers: 0, minutes: 1 };
      const first = simulate({ ...options, seed: 3 });
      const second = simulate({ ...options, seed: 3 });
      const other = simulate({ ...options, seed: 4 });
      expect(second).toEqual(first);
      expect(other.traceHash).not.toBe(first.traceHash);
    },
    TIMEOUT_MS,
  );

  it.each([
    { members: 1, observers: 0 },
    { members: 3, observers: 1 },
    { members: 5, observers: 0 },
  ])(
    'with $members members and $observers observers has no violations and tests many operations and faults',
    (shape) => {
      const { violations, faults } = simulate({ ...shape, seed: 1, minutes: 2 });
      expect(violations).toEqual([]);
      expect(Object.keys(faults).length).toBeGreaterThan(3);
    },
    TIMEOUT_MS,
  );

  it(
    'accepts two events for a path that a client restores both as a data watch and as a creation watch',
    () => {
      expect(simulate({ members: 1, observers: 0, minutes: 10, seed: 320_395_454 }).violations).toEqual([]);
    },
    TIMEOUT_MS,
  );

  it.each([
    ['elects a leader although a voter of a proposed change is in a later round', 2_612_250_026],
    ['wipes no disk while only two members vote', 2_612_250_010],
  ])(
    '%s',
    (_, seed) => {
      expect(simulate({ members: 3, observers: 2, reconfig: true, minutes: 3, seed }).violations).toEqual([]);
    },
    TIMEOUT_MS,
  );

  // With these seeds, the leader failed while a reconfig was proposed but not yet committed. With seed 920_042, the
  // crash also lost the reconfig's log entry but kept its configuration file. The next leader then activated that
  // configuration.
  it.each([910_254, 910_301, 910_549, 910_660, 920_042])(
    'leaves no ensemble stuck between two configurations: seed %i',
    (seed) => {
      const shape = { members: 3, observers: 2, reconfig: true, minutes: 10 };
      expect(simulate({ ...shape, seed }).violations).toEqual([]);
    },
    TIMEOUT_MS,
  );
});
