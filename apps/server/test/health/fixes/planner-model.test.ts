import { describe, expect, it } from 'vitest';
import { diagnose } from './model-doctor.ts';
import { acts, casesOf, FULL_VIEW, failureOf, repair, SIZES, staged, VIEWS } from './model-repair.ts';

/** Each view gets one of this many pairs. The release check sets it to 1. */
const STRIDE = Number(process.env.VIVARIUM_MODEL_STRIDE ?? 41);

describe.each(SIZES)('the planner on a model of %i members', { timeout: 600_000 }, (size) => {
  const cases = casesOf(size);

  it.each(VIEWS)('loses no write after any two faults, without $withheld, from the $begin', async (view) => {
    const failures: (string | null)[] = [];
    const sample = cases.filter(
      (faults, at) => faults.length === 1 || (at + VIEWS.indexOf(view)) % STRIDE === 0,
    );
    for (const faults of sample) failures.push(await failureOf(size, faults, view));
    expect(failures.filter((each) => each !== null)).toEqual([]);
  });
});

it('starts a stopped member before it changes the limit of another', async () => {
  const ensemble = staged(3, [
    ['cannot read the leader', 1],
    ['stopped', 2],
  ]);
  const steps = diagnose(ensemble, []).find(acts)?.steps ?? [];
  expect(steps.map(({ action }) => action.kind).join(' ')).toBe('look run run stop start run look');
  expect(await repair(ensemble, FULL_VIEW)).toBe(true);
});

it('ends at the files, and names the members, if too few intact ones are left', () => {
  const findings = diagnose(
    staged(3, [
      ['damaged log', 1],
      ['damaged log', 2],
      ['full disk', 3],
    ]),
    [],
  );
  expect(findings.filter(acts)).toEqual([]);
  expect(findings[0]?.fix.en).toMatch(/may be only on zk-1, zk-2.*vivarium open/);
});
