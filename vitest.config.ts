import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig, type Plugin } from 'vitest/config';
import { system } from './packages/tooling/scripts/steps/run.mjs';
import { SLOW_TESTS } from './packages/tooling/test-stages.ts';

const ALL = ['packages/*/test/**/*.test.ts', 'apps/*/test/**/*.test.{ts,tsx}', 'e2e/released/*.test.ts'];
/** Tests that start no server and no process; `npm test -- --quick` runs only these. */
const QUICK = [
  'packages/{contract,jute,shell,timeline,tooling}/test/**/*.test.ts',
  'packages/engine/test/!(fuzz)/**/*.test.ts',
  'apps/web/test/**/*.test.{ts,tsx}',
];
/** Tests that need a process of their own: the fuzz tests measure memory, and the others patch `node:fs`. */
const ISOLATED = [
  'packages/engine/test/fuzz/*.test.ts',
  'packages/platform/test/branches.test.ts',
  'apps/server/test/backups/failed-reads.test.ts',
];
const isQuick = process.env.VIVARIUM_QUICK === '1';
/** `main` for `npm test`, or a stage of `npm run test:slow`. Without it, all files can be selected. */
const stage = process.env.VIVARIUM_STAGE;
const slow = Object.entries(SLOW_TESTS);
const ofOtherStages =
  stage === undefined ? [] : slow.flatMap(([name, files]) => (name === stage ? [] : files));
const ofStage = slow.find(([name]) => name === stage)?.[1];
const isolated = ISOLATED.filter((files) => ofStage?.includes(files) ?? !ofOtherStages.includes(files));
/** `npm test` sets this after it has built everything. */
const isBuilt = process.env.VIVARIUM_BUILT === '1';
const conditions = [...(isBuilt ? [] : ['@vivarium/source']), 'module', 'node', 'default'];
const SOURCE = /\/(packages\/[^/]+|apps\/(?:cli|server))\/src\/(.+)\.ts$/;
const COMPILED = /\/(packages|apps)\/[^/]+\/dist\//;
/** Tags of tests that are skipped on some systems. `npm test` lists those that it skipped. */
const NEEDS = [
  // /proc, /dev/full, xdg-open, and the openssl command, which is LibreSSL on macOS.
  { name: 'needs-linux', skip: system() !== 'linux' },
  // Signals, file modes, symbolic links, sh, and paths without backslashes.
  { name: 'needs-posix', skip: system() === 'win32' },
];

/**
 * Redirects imports in tests to the compiled modules, which Node.js loads without vitest. In a module that vitest
 * transforms, every use of an import calls a getter, which slows the engine down.
 */
const compiledModules: Plugin = {
  name: 'compiled-modules',
  enforce: 'pre',
  async resolveId(name, importer, options) {
    const found = await this.resolve(name, importer, options);
    return found === null ? null : { ...found, id: found.id.replace(SOURCE, '/$1/dist/$2.js') };
  },
};

export default defineConfig({
  root: import.meta.dirname,
  plugins: isBuilt ? [compiledModules] : [],
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    // Use at least 5 workers, because the long tests spend half of their time waiting for servers and timeouts.
    maxWorkers: Math.max(5, availableParallelism()),
    // Long enough for a very busy machine; no test normally needs this time.
    testTimeout: 300_000,
    expect: { poll: { timeout: 60_000 } },
    hookTimeout: 300_000,
    passWithNoTests: false,
    // No test is repeated unless its file has this tag and a reason; see test/repetition.test.ts.
    tags: [{ name: 'may-repeat', retry: process.env.CI === undefined ? 0 : 1 }, ...NEEDS],
    // Share modules between test files, because reloading them for each file takes longer than its tests.
    isolate: false,
    setupFiles: ['packages/tooling/vitest.setup.ts'],
    server: { deps: { external: [COMPILED] } },
    projects: [
      {
        extends: true,
        test: {
          name: 'shared',
          execArgv: process.env.VIVARIUM_NODE_FLAGS?.match(/\S+/g) ?? [],
          include: isQuick ? QUICK : (ofStage ?? ALL),
          exclude: [...configDefaults.exclude, ...ISOLATED, ...ofOtherStages],
        },
      },
      ...(isQuick || isolated.length === 0
        ? []
        : [{ extends: true as const, test: { name: 'isolated', include: isolated, isolate: true } }]),
    ],
  },
});
