import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { InvariantChecker } from '../../src/checkers/invariant-checker.ts';
import { PLACES } from '../../src/checkers/places.ts';
import { INVARIANTS, type InvariantId, simulate } from '../../src/index.ts';
import { BAD_RUNS, RAISED_FLAGS, soundLink } from './bad-runs.ts';

const ROOT = new URL('../../../../', import.meta.url);
const IDS = Object.keys(INVARIANTS) as InvariantId[];
/**
 * Invariants whose checks this test does not expect to count in a normal run. I29 applies only to damaged files. I31
 * (liveness) is checked only once, at the end of the run.
 */
const UNCOUNTED: readonly InvariantId[] = ['I29', 'I31'];

/** Start with a seed in which a client accesses another client's private node, because few runs cover that case. */
const FIRST_SEED = 7;
const RUNS_MAX = 20;

describe('the 32 invariants', () => {
  it('are each checked in the files that the table names', () => {
    expect(IDS).toHaveLength(32);
    for (const id of IDS) {
      for (const { file } of PLACES[id]) expect(existsSync(new URL(file, ROOT)), `${id}: ${file}`).toBe(true);
    }
  });

  it.each(IDS)(
    'include %s, which is reported in a run that breaks it',
    (id) => {
      const found = new Set<InvariantId>();
      BAD_RUNS[id](new InvariantChecker((invariant) => found.add(invariant)));
      expect([...found]).toContain(id);
    },
    300_000,
  );

  it.each(Object.keys(RAISED_FLAGS))('include I10, which reports %s in a run that raises it', (flag) => {
    const found: string[] = [];
    RAISED_FLAGS[flag]?.(new InvariantChecker((invariant, message) => found.push(`${invariant} ${message}`)));
    expect(found.join()).toContain(`I10 ${flag}`);
  });

  it('are not reported for a valid sequence of packets', () => {
    const found: string[] = [];
    soundLink(new InvariantChecker((invariant, message) => found.push(`${invariant} ${message}`)));
    expect(found).toEqual([]);
  });

  it('are each checked in a few normal runs', () => {
    const looks = new Map<string, number>();
    const missing = (): InvariantId[] => IDS.filter((id) => !UNCOUNTED.includes(id) && !looks.has(id));
    for (let run = 0; run < RUNS_MAX && missing().length > 0; run++) {
      const seed = FIRST_SEED + run;
      const result = simulate({ seed, members: 5, observers: 1, minutes: 1 });
      for (const [id, times] of Object.entries(result.looks)) if (times > 0) looks.set(id, times);
    }
    expect(missing()).toEqual([]);
  }, 300_000);
});
