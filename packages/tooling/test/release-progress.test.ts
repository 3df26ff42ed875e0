import { describe, expect, it } from 'vitest';
import {
  describeStage,
  failuresOf,
  isComplete,
  nextStage,
  type Result,
  type Stage,
} from '../scripts/steps/release-progress.mjs';

const [FIRST, SECOND] = ['a'.repeat(40), 'b'.repeat(40)];

const stageOf = (name: string, units: number): Stage => ({
  name,
  units,
  counts: { runs: 20 },
  arguments: () => ['interop.mjs', 'damaged folders'],
  environment: (seed) => ({ SEED: `${seed}` }),
});
const [long, short] = [stageOf('long', 4), stageOf('short', 2)];

const run = ({ name }: Stage, seed: number, code = 0, commit = FIRST): Result => ({
  stage: name,
  seed,
  commit,
  seconds: 10,
  code,
});

describe('the release check', () => {
  it('runs the least complete stage next, and ends when each has all its units', () => {
    const results: Result[] = [];
    for (let seed = 0; seed < 10; seed++) {
      const stage = nextStage([long, short], results);
      if (stage !== undefined) results.push(run(stage, seed));
    }
    expect(results.map(({ stage }) => stage)).toEqual(['long', 'short', 'long', 'long', 'short', 'long']);
    expect([isComplete(long, results), isComplete(short, results)]).toEqual([true, true]);
  });

  it('does not replace a failed unit by one with other seeds', () => {
    const results = [run(short, 1, 2), run(short, 2)];
    expect(nextStage([short], results)).toBeUndefined();
    expect(isComplete(short, results)).toBe(false);
    expect(failuresOf(short, results)).toEqual([results[0]]);
  });

  it('prints the command that repeats a failed unit, and does not count what that unit tests', () => {
    expect(describeStage(short, [run(short, 7, 2), run(short, 8), run(long, 9)])).toEqual([
      '- short: 1 of 2 units passed, 1 failed, in 20 s at aaaaaaaa; runs: 20',
      "    exit code 2: SEED=7 node interop.mjs 'damaged folders'",
    ]);
  });

  it('names both commits of a unit that passes after a mend', () => {
    const results = [run(short, 1, 2), run(short, 2), run(short, 1, 0, SECOND)];
    expect(isComplete(short, results)).toBe(true);
    expect(describeStage(short, results)).toEqual([
      '- short: 2 of 2 units passed, 0 failed, in 20 s at bbbbbbbb, aaaaaaaa; runs: 40',
      '    failed at aaaaaaaa, passed at bbbbbbbb',
    ]);
  });

  it('calls a unit flaky that fails and passes at the same commit', () => {
    expect(describeStage(short, [run(short, 1, 1), run(short, 1)])[1]).toBe(
      '    FLAKY: passed only when repeated at aaaaaaaa',
    );
  });

  it('does not call a unit flaky in a modified tree, which may hold the mend', () => {
    const results = [1, 0].map((code) => run(short, 1, code, `${FIRST} with changes`));
    expect(describeStage(short, results)[1]).toBe(
      '    failed at aaaaaaaa with changes, passed at aaaaaaaa with changes',
    );
  });
});
