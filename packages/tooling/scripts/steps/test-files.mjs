// Finds test files by their tags. The runners would load every file to learn them, which takes many seconds.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './run.mjs';

/** Returns the test files below `folder` whose text matches `pattern`. */
export function testsIn(folder, pattern) {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { recursive: true })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter(
      (file) => /\.(?:test|spec)\.tsx?$/.test(file) && pattern.test(readFileSync(join(root, file), 'utf8')),
    );
}

/** Returns the files of unit tests whose text matches `pattern`. */
export function unitTests(pattern) {
  const ofPackages = ['apps', 'packages'].flatMap((top) =>
    readdirSync(join(root, top)).map((name) => `${top}/${name}/test`),
  );
  return [...ofPackages, 'e2e/released'].flatMap((folder) => testsIn(folder, pattern));
}
