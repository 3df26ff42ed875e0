import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { files, importsOf, isCode, text } from './sources.ts';

/** The tests and fixtures of each package. Those of this package test the repository. */
const testCode = files.filter(
  (file) => /^(apps|packages)\/(?!tooling\/)[^/]+\/test\//.test(file) && isCode(file),
);
const manifests = files.filter((file) => /^(apps|packages)\/[^/]+\/package\.json$/.test(file));
const packageOf = (file: string): string => file.split('/', 2).join('/');
const indexes = new Map<string, string>(
  manifests.map((file) => [JSON.parse(text(file)).name, `${packageOf(file)}/src/index.ts`]),
);
const imported = new Map(
  [...testCode, ...files.filter((file) => file.startsWith('e2e/harness/') && isCode(file))].map((file) => [
    file,
    importsOf(file).flatMap((target) =>
      target.startsWith('.') ? posix.join(posix.dirname(file), target) : (indexes.get(target) ?? []),
    ),
  ]),
);
const tests = testCode.filter((file) => /\.test\.tsx?$/.test(file));

/** Returns a test's file, and the files that it imports directly or through fixtures. */
function usedBy(test: string): string[] {
  const used = new Set([test]);
  for (const file of used) for (const target of imported.get(file) ?? []) used.add(target);
  return [...used];
}

it('keeps each test in a package whose code it imports or whose program it starts', () => {
  const usesOwnCode = (test: string): boolean =>
    usedBy(test)
      .filter((file) => packageOf(file) === packageOf(test))
      .some((file) => !file.includes('/test/') || /'(\.\.\/)*bin\//.test(text(file)));
  expect(tests).not.toEqual([]);
  expect(tests.filter((test) => !usesOwnCode(test))).toEqual([]);
});

it('keeps the apps out of the tests of packages', () => {
  const broken = tests
    .filter((test) => test.startsWith('packages/'))
    .flatMap((test) =>
      usedBy(test).flatMap((file) => (file.startsWith('apps/') ? `${test} uses ${file}` : [])),
    );
  expect(broken).toEqual([]);
});

it("lets tests import another package's source only through its index", () => {
  const broken = testCode.flatMap((file) =>
    (imported.get(file) ?? [])
      .filter((target) => packageOf(target) !== packageOf(file) && /\/src\/(?!index\.ts$)/.test(target))
      .map((target) => `${file} imports ${target}`),
  );
  expect(broken).toEqual([]);
});
