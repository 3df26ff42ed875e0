// Mutation tests of the main uses. e2e/README.md says how to install and run them.

/** The code of each area, and its nearest tests. They must import it by path, because packages are loaded as built. */
const AREAS = {
  saving: {
    mutate: ['apps/server/src/writes/execution/znode-writer.ts'],
    testFiles: ['apps/server/test/writes/znodes/*.test.ts'],
  },
  drafts: {
    mutate: ['apps/web/src/pages/tree/node/{draft,use-draft}.ts', 'apps/web/src/shared/stores/drafts.ts'],
    testFiles: ['apps/web/test/pages/tree/node/*draft.test.{ts,tsx}'],
  },
  search: {
    mutate: [
      'apps/server/src/{read-jobs/search-tree,writes/operations/replace-plan}.ts',
      'apps/web/src/pages/tree/search/{search-form,search-page,search-results,use-hits,use-matches}.{ts,tsx}',
      'packages/values/src/replace.ts',
    ],
    testFiles: [
      'apps/server/test/writes/jobs/{search,replace}.test.ts',
      'apps/web/test/pages/search/*.test.tsx',
      'packages/values/test/replace.test.ts',
    ],
  },
  fold: {
    mutate: ['packages/timeline/src/{facts,history}/*.ts'],
    testFiles: ['packages/timeline/test/*.test.ts'],
  },
  status: {
    mutate: ['apps/server/src/health/report/status-report.ts'],
    testFiles: ['apps/server/test/health/status-*.test.ts'],
  },
};

const area = process.env.VIVARIUM_MUTATE ?? 'status';
if (!Object.hasOwn(AREAS, area))
  throw new Error(`VIVARIUM_MUTATE=${area}: must be one of ${Object.keys(AREAS).join(', ')}`);

export default {
  ...AREAS[area],
  testRunner: 'vitest',
  vitest: { configFile: 'packages/tooling/vitest.mutation.ts', related: false },
  // Stryker rewrites this file with TypeScript's JavaScript API, which version 7 lacks.
  tsconfigFile: '',
  disableTypeChecks: false,
  ignorePatterns: ['dist', '/docs', '.cache', '.vivarium'],
  concurrency: 1,
  // A timeout counts as a caught bug, so a busy machine must not cause one.
  timeoutMS: 60_000,
  incremental: true,
  incrementalFile: `.cache/mutation/${area}.json`,
  tempDirName: '.cache/mutation/sandboxes',
  reporters: ['clear-text', 'progress', 'html'],
  clearTextReporter: { reportTests: false, logTests: false },
  htmlReporter: { fileName: `.cache/mutation/${area}.html` },
};
