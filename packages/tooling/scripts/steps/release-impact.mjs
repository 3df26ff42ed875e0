// Decides which stages of the release check a changed file can affect, so that a fix repeats only those. A file affects
// every stage unless `IMPACTS` has a row for it. For example, a fix to a browser test repeats only the browser tests,
// and a fix to the server repeats everything. docs/development/contributing.md has the same table.
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { git } from './release-state.mjs';
import { root } from './run.mjs';

/** @import { Stage } from './release-types.ts' */

/** This file imports every suite, but a change to one suite does not affect the others. */
const CATALOG = 'e2e/interop/catalog.ts';

/** @type {(stage: Stage, pattern: RegExp) => boolean} */
const hasCommand = (stage, pattern) => pattern.test(stage.arguments(1).join(' ').replaceAll('\\', '/'));
/** @type {(stage: Stage) => boolean} */
const runsBrowserTests = (stage) => hasCommand(stage, /test-slow\.mjs release-browser$/);
/** @type {(stage: Stage) => boolean} */
const runsManyUnitTests = (stage) =>
  hasCommand(stage, /test-slow\.mjs release$|other-node\.mjs|--tagsFilter/);
/** @type {(stage: Stage) => boolean} */
const runsNamedUnitTests = (stage) => hasCommand(stage, /vitest\.mjs run (apps\/server|packages)\//);
/** @type {(stage: Stage) => boolean} */
const runsSimulator = (stage) => hasCommand(stage, /(^| )packages\/sim\//);
/** @type {(stage: Stage) => string | undefined} */
const getSuiteName = (stage) => (hasCommand(stage, /\/interop\.mjs /) ? stage.arguments(1)[1] : undefined);

/** @type {{ path: string, text: string, imports: string[] }[] | undefined} */
let sources;

/** Returns the TypeScript files in e2e/, with the files that each one names by a relative path. */
function readSources() {
  sources ??= git('ls-files', '--cached', '--others', '--exclude-standard', 'e2e/*.ts')
    .split('\n')
    .filter((path) => path !== '' && path !== CATALOG && existsSync(join(root, path)))
    .map((path) => {
      const text = readFileSync(join(root, path), 'utf8');
      const targets = text.match(/(?<=')\.\.?\/[^']+\.ts(?=')/g) ?? [];
      return { path, text, imports: targets.map((target) => posix.join(path, '..', target)) };
    });
  return sources;
}

/**
 * Whether the stage's interop suite imports the file, directly or not. A suite is found by its spec or by its quoted
 * name. If the suite or the file is not found, the answer is yes.
 * @param {Stage} stage
 * @param {string} file
 */
function importsFile(stage, file) {
  const suite = getSuiteName(stage);
  if (suite === undefined) return false;
  const all = readSources();
  const byPath = new Map(all.map((source) => [source.path, source]));
  const spec = `e2e/interop/browser/${suite.replaceAll(' ', '-')}.spec.ts`;
  const used = new Set(all.filter(({ path }) => path === spec));
  if (used.size === 0 && all.some(({ text }) => text.includes(`name: '${suite}'`)))
    for (const source of all) if (source.text.includes(`'${suite}'`)) used.add(source);
  if (used.size === 0 || !byPath.has(file)) return true;
  for (const { path, imports } of used) {
    if (path === file) return true;
    for (const target of imports) {
      const source = byPath.get(target);
      if (source !== undefined) used.add(source);
    }
  }
  return false;
}

/**
 * The first row that matches a path decides.
 * @type {[RegExp, (stage: Stage, path: string) => boolean][]}
 */
const IMPACTS = [
  [/^e2e\/browser\/.*\.spec\.ts$/, runsBrowserTests],
  [/^e2e\/interop\/(suites|browser)\/.*\.ts$/, importsFile],
  [
    /^(apps|packages)\/.*\.test\.tsx?$/,
    (stage, path) => runsManyUnitTests(stage) || stage.arguments(1).some((word) => path.startsWith(word)),
  ],
  [
    /^(\.github\/|docs\/development\/|docs\/(reference\/performance|changelog)\.md$)/,
    (stage) => runsManyUnitTests(stage) || runsBrowserTests(stage) || getSuiteName(stage) === 'workflow',
  ],
  [/^(apps\/web\/src\/|docs\/|README\.md$)/, (stage) => !runsSimulator(stage) && !runsNamedUnitTests(stage)],
];

/**
 * Whether a change to the file can change the result of the stage.
 * @param {Stage} stage
 * @param {string} path relative to the repository
 */
export function isAffected(stage, path) {
  const [, affects] = IMPACTS.find(([pattern]) => pattern.test(path)) ?? [];
  return affects?.(stage, path) ?? true;
}
