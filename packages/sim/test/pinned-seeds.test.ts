// @module-tag ci
import { expect, it } from 'vitest';
import { REGRESSIONS } from '../bin/swarm-seeds.mjs';
import { simulate } from '../src/index.ts';

it.each(REGRESSIONS)('the server keeps its invariants in the pinned run %j', (run) => {
  const { status, violations } = simulate(run);
  expect({ status, violations }).toEqual({ status: 'passed', violations: [] });
});
