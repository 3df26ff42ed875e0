// Finds test files by their tags. The runners would load every file to learn them, which takes many seconds.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './run.mjs';

/**
 * Returns the paths and texts of the test files below `folder`.
 * @param {string} folder
 */
function readTests(folder) {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((file) => /\.(?:test|spec)\.tsx?$/.test(file))
    .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));
}

function readUnitTests() {
  const ofPackages = ['apps', 'packages'].flatMap((top) =>
    readdirSync(join(root, top)).map((name) => `${top}/${name}/test`),
  );
  return [...ofPackages, 'e2e/released', 'e2e/incidents'].flatMap(readTests);
}

/**
 * @param {ReturnType<typeof readTests>} tests
 * @param {RegExp} pattern
 */
const matching = (tests, pattern) => tests.filter(({ text }) => pattern.test(text)).map(({ file }) => file);

/**
 * Returns the test files below `folder` whose text matches `pattern`.
 * @param {string} folder
 * @param {RegExp} pattern
 */
export function testsIn(folder, pattern) {
  return matching(readTests(folder), pattern);
}

/**
 * Returns, for each pattern, the files of unit tests whose text matches it.
 * @template {RegExp[]} Patterns
 * @param {Patterns} patterns
 */
export function unitTests(...patterns) {
  const tests = readUnitTests();
  const files = patterns.map((pattern) => matching(tests, pattern));
  return /** @type {{ [At in keyof Patterns]: string[] }} */ (files);
}
