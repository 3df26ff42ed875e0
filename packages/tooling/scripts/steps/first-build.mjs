import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt, packed } from './build.mjs';

/** Global setup of vitest: builds a checkout that was never built. `npm test` also renews an outdated build. */
export async function setup() {
  if (!existsSync(join(packed, 'types'))) await ensureBuilt();
}
