// @module-tag ci
import { it } from 'vitest';
import { seeds } from '../../../../e2e/harness/runs.ts';
import { expectNothingFalse } from './expect-nothing-false.ts';

it.each(seeds(3))('the observer says nothing false in the run of seed %i', expectNothingFalse);
