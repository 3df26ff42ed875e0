// The configuration of vitest for stryker.config.mjs. Each mutant loads its tests anew, so Node.js loads the packages as built.
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    isolate: false,
    testTimeout: 60_000,
    hookTimeout: 60_000,
    setupFiles: ['packages/tooling/vitest.setup.ts'],
    server: { deps: { external: [/\/(packages|apps)\/[^/]+\/dist\//] } },
  },
});
