import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SOURCE = fileURLToPath(new URL('../src', import.meta.url));

/** Returns the classes that a source file takes from CSS modules, and whether each is defined there. */
function classesUsedBy(file: string) {
  const text = readFileSync(join(SOURCE, file), 'utf8');
  return [...text.matchAll(/import (\w+) from '(.+\.module\.css)'/g)].flatMap(([, binding, path = '']) => {
    const styles = readFileSync(join(SOURCE, dirname(file), path), 'utf8');
    const defined = new Set([...styles.matchAll(/\.([\w-]+)/g)].map(([, name]) => name));
    const uses = [...text.matchAll(new RegExp(`(?<![\\w./-])${binding}\\.(\\w+)`, 'g'))];
    return uses.map(([, name]) => ({ file, name, isDefined: defined.has(name) }));
  });
}

// The type checker accepts any name, and an unknown one silently leaves its element unstyled.
it('uses only classes that the CSS modules define', () => {
  const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' });
  const classes = files.filter((file) => /\.tsx?$/.test(file)).flatMap(classesUsedBy);
  expect(classes.length).toBeGreaterThan(100);
  expect(classes.filter(({ isDefined }) => !isDefined)).toEqual([]);
});
