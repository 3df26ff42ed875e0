import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { files, text } from './sources.ts';

/** Returns the classes that a source file takes from CSS modules, and whether each is defined there. */
function classesUsedBy(file: string) {
  const code = text(file);
  return [...code.matchAll(/import (\w+) from '(.+\.module\.css)'/g)].flatMap(([, binding, path = '']) => {
    const styles = text(posix.join(posix.dirname(file), path));
    const defined = new Set([...styles.matchAll(/\.([\w-]+)/g)].map(([, name]) => name));
    const uses = [...code.matchAll(new RegExp(`(?<![\\w./-])${binding}\\.(\\w+)`, 'g'))];
    return uses.map(([, name]) => ({ file, name, isDefined: defined.has(name) }));
  });
}

// The type checker accepts any name, and an unknown one silently leaves its element unstyled.
it('uses only classes that the CSS modules define', () => {
  const classes = files.filter((file) => /^apps\/web\/src\/.*\.tsx?$/.test(file)).flatMap(classesUsedBy);
  expect(classes.length).toBeGreaterThan(100);
  expect(classes.filter(({ isDefined }) => !isDefined)).toEqual([]);
});
