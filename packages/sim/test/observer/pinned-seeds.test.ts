// @module-tag ci
import { it } from 'vitest';
import { expectNothingFalse } from './expect-nothing-false.ts';

/** Seeds that once found a bug. */
const PINNED = [
  11, 30, 44, 81, 90, 111, 164, 187, 189, 280, 312, 465, 562, 599, 600, 672, 717, 767, 881, 893, 998, 1097,
  1777, 1922, 808700131, 808700178, 1030647098, 1030647200, 1058670896, 1058670927,
];

it.each(PINNED)('the observer says nothing false in the pinned run %i', expectNothingFalse);
