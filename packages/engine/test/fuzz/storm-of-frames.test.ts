// @module-tag ci
// @module-tag fuzz
import { it } from 'vitest';
import { STORM_FRAMES, STORM_SEED, STORM_TIMEOUT_MS, weather } from './storm.ts';

it(
  `a member survives ${STORM_FRAMES} valid and damaged frames, and another client is not affected`,
  { timeout: STORM_TIMEOUT_MS },
  () => weather(STORM_SEED),
);
