import { describe, expect, it } from 'vitest';
import {
  describeStage,
  dropOutdated,
  failuresOf,
  getVerdict,
  isComplete,
  openUnits,
} from '../scripts/steps/release-progress.mjs';
import type { Result, Stage } from '../scripts/steps/release-types.ts';

const [FIRST, SECOND] = ['a'.repeat(40), 'b'.repeat(40)];

const stageOf = (name: string, units: number): Stage => ({
  name,
  units,
  half: 'server',
  isGate: false,
  arguments: () => ['interop.mjs', 'damaged folders'],
  environment: (seed) => ({ SEED: `${seed}` }),
});
const [long, short] = [stageOf('long', 4), stageOf('short', 2)];

const run = ({ name, isGate }: Stage, seed: number, code = 0, commit = FIRST): Result => ({
  stage: name,
  isGate,
  seed,
  commit,
  seconds: 10,
  code,
});

describe('the release check', () => {
  it('runs the least complete stage next, and ends when each has all its units', () => {
    const results = openUnits([long, short], []).map(({ stage, seed }) => run(stage, seed));
    expect(openUnits([long, short], results)).toEqual([]);
    expect(results.map(({ stage }) => stage)).toEqual(['long', 'short', 'long', 'long', 'short', 'long']);
    expect([isComplete(long, results), isComplete(short, results)]).toEqual([true, true]);
  });

  it('does not replace a failed unit by one with other seeds', () => {
    const results = [run(short, 1, 2), run(short, 2)];
    expect(openUnits([short], results)).toEqual([{ stage: short, seed: 1 }]);
    expect(isComplete(short, results)).toBe(false);
    expect(failuresOf(short, results)).toEqual([results[0]]);
  });

  it('prints the command that repeats a failed unit', () => {
    expect(describeStage(short, [run(short, 7, 2), run(short, 8), run(long, 9)])).toEqual([
      '- short: 1 of 2 units passed, 1 failed, in 20 s at aaaaaaaa',
      "    exit code 2: SEED=7 node interop.mjs 'damaged folders'",
    ]);
  });

  it('names both commits of a unit that passes after a mend', () => {
    const results = [run(short, 1, 2), run(short, 2), run(short, 1, 0, SECOND)];
    expect(isComplete(short, results)).toBe(true);
    expect(describeStage(short, results)).toEqual([
      '- short: 2 of 2 units passed, 0 failed, in 20 s at bbbbbbbb, aaaaaaaa',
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

describe('the gate', () => {
  const kills = { ...stageOf('kills', 1), isGate: true };
  const pods = { ...stageOf('pods', 1), isGate: true, runsAlone: true };
  const gate = [kills, pods];
  const open = (results: Result[]): string[] => openUnits(gate, results).map(({ stage }) => stage.name);

  it('has the same seeds at each call, unlike the long forms', () => {
    expect(openUnits(gate, [])).toEqual(openUnits(gate, []));
    expect(openUnits([long], [])).not.toEqual(openUnits([long], []));
  });

  it('resumes with the failed stages, then those that run alone, and skips those that passed', () => {
    expect(open([])).toEqual(['pods', 'kills']);
    expect(open([run(kills, 1, 1)])).toEqual(['kills', 'pods']);
    expect(open([run(pods, 1)])).toEqual(['kills']);
  });

  it('keeps its results apart from those of the long form of a stage', () => {
    const longKills = stageOf('kills', 1);
    expect(isComplete(kills, [run(longKills, 1)])).toBe(false);
    expect(isComplete(longKills, [run(kills, 1)])).toBe(false);
  });

  it('names the stages that passed only when repeated, in each verdict', () => {
    const repeated = [run(kills, 1, 1), run(kills, 1)];
    for (const others of [[], [run(pods, 1)], [run(pods, 1, 1), run(pods, 1, 0, SECOND)]])
      expect(getVerdict(gate, [...repeated, ...others], FIRST).text).toMatch(
        /\. Passed only when repeated: "kills"\.$/,
      );
  });

  it('passes only if every stage has passed and all changes are committed', () => {
    const verdict = (...more: Result[]) => getVerdict(gate, [run(kills, 1), ...more], FIRST);
    expect(verdict(run(pods, 1))).toEqual({ code: 0, text: 'The gate has passed at aaaaaaaa.' });
    expect(verdict()).toEqual({
      code: 3,
      text: 'The gate has not passed: 1 of its 2 stages must still run.',
    });
    expect(verdict(run(pods, 1, 1))).toEqual({
      code: 1,
      text: 'The gate has not passed: 1 of its 2 stages failed.',
    });
    const modified = `${FIRST} with changes`;
    const results = gate.map((stage) => run(stage, 1, 0, modified));
    expect(getVerdict(gate, results, modified)).toEqual({
      code: 3,
      text: expect.stringContaining('has not passed: commit'),
    });
  });

  it('keeps an earlier failure until its stage passes, and does not revive it when that pass is outdated', () => {
    const keep = (...results: Result[]) => dropOutdated(gate, results, (_, { commit }) => commit === SECOND);
    const failure = run(kills, 1, 1);
    expect(keep(failure, run(pods, 1))).toEqual([failure]);
    expect(keep(failure, run(kills, 1))).toEqual([]);
    expect(keep(failure, run(kills, 1), run(kills, 1, 0, SECOND))).toHaveLength(3);
  });
});
