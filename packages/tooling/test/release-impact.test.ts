import { expect, it } from 'vitest';
import { isAffected } from '../scripts/steps/release-impact.mjs';
import { GATE_STAGES } from '../scripts/steps/release-stages.mjs';
import { files, isCode, text } from './sources.ts';

const BROWSER = 'browser tests beyond those of CI';
const UNIT_TESTS = ['long unit tests', 'random unit tests in full', 'Node 26'];

const affectedBy = (path: string): string[] =>
  GATE_STAGES.filter((stage) => isAffected(stage, path)).map(({ name }) => name);

it.each([
  'apps/server/src/main/server.ts',
  'apps/server/test/slow-link.ts',
  'apps/web/package.json',
  'packages/client/src/operations.ts',
  'packages/tooling/scripts/steps/release-stages.mjs',
  'e2e/harness/until.ts',
  'e2e/browser/vivarium.ts',
  'e2e/interop/catalog.ts',
  'package-lock.json',
  'new-folder/file',
])('a change to %s repeats every stage of the release check', (path) => {
  expect(affectedBy(path)).toHaveLength(GATE_STAGES.length);
});

it.each([
  ['e2e/browser/pages.spec.ts', [BROWSER]],
  ['apps/server/test/writes/plans/quota-forecast.test.ts', ['quota forecasts', ...UNIT_TESTS]],
  ['.github/workflows/ci.yml', [BROWSER, ...UNIT_TESTS, 'other platforms: workflow']],
])('a change to %s repeats only the stages that read it', (path, stages) => {
  expect(affectedBy(path)).toEqual(stages);
});

it('a change to the page repeats everything but the simulators and the unit tests of the server', () => {
  const affected = affectedBy('apps/web/src/main.tsx');
  expect(affected).toEqual(
    expect.arrayContaining([BROWSER, 'interop: first steps', 'other platforms: WebKit']),
  );
  expect(affected).not.toContain('quota forecasts');
  expect(affected).not.toContain("simulator, the dashboard's observer");
});

it('a change to an interop file repeats the suites that import it, and a deleted one repeats all suites', () => {
  const affected = affectedBy('e2e/interop/suites/documented-shell.ts');
  expect(affected).toEqual(expect.arrayContaining(['interop: first steps', 'interop: documented examples']));
  expect(affected).not.toContain('interop: everyday tasks');
  const suites = GATE_STAGES.filter((stage) => stage.arguments(1)[0]?.endsWith('/interop.mjs'));
  expect(affectedBy('e2e/interop/suites/deleted.ts')).toEqual(suites.map(({ name }) => name));
});

it('no other stage imports the files that the release check attributes to a single kind of test', () => {
  const importing = (pattern: RegExp): string[] =>
    files.filter((file) => isCode(file) && pattern.test(text(file)));
  expect(importing(/from '[^']*\.(spec|test)\.tsx?'/)).toEqual([]);
  const outsiders = importing(/from '[^']*interop\/(suites|browser)\//);
  expect(outsiders.filter((file) => !file.startsWith('e2e/screenshots/'))).toEqual([
    'e2e/applications/page-jobs.ts',
  ]);
  expect(importing(/from '[^']*\/page-jobs\.ts'/)).toEqual(['e2e/interop/catalog.ts']);
});
