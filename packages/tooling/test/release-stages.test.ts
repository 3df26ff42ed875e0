import { expect, it } from 'vitest';
import { GATE_STAGES, LONG_STAGES, stagesNamed } from '../scripts/steps/release-stages.mjs';

it('the gate runs each of its commands once, and has no soak', () => {
  const commands = GATE_STAGES.map((stage) => JSON.stringify([stage.arguments(1), stage.environment?.(1)]));
  expect(new Set(commands).size).toBe(commands.length);
  expect(GATE_STAGES.filter(({ units }) => units !== 1)).toEqual([]);
  expect(commands.filter((command) => /"(soak|memory|recipes)"/.test(command))).toEqual([]);
});

it.each([false, true])('--only finds each stage once by its name, with --long: %s', (isLong) => {
  for (const { name } of [...GATE_STAGES, ...LONG_STAGES])
    expect(
      stagesNamed(name, isLong).filter((each) => each.name === name),
      name,
    ).toHaveLength(1);
});

it('a part of a name selects long forms without --long only if the gate has no such stage', () => {
  const forms = (text: string): boolean[] => [
    ...new Set(stagesNamed(text, false).map(({ isGate }) => isGate)),
  ];
  expect([forms('simulator'), forms('no false alarm'), forms('no such stage')]).toEqual([
    [true],
    [false],
    [],
  ]);
  expect([stagesNamed('', false), stagesNamed('', true)]).toEqual([GATE_STAGES, LONG_STAGES]);
});
