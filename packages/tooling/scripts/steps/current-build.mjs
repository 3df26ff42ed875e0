import { ensureServerBuilt } from './build.mjs';

/** Global setup of vitest: renews the build from which member threads and commands run, unless a script just did. */
export async function setup() {
  if (process.env.VIVARIUM_BUILT !== '1') await ensureServerBuilt();
}
