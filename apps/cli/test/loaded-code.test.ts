import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** Returns the code that importing a file of the bundle loads at once. */
function loadedBy(entry: string): string {
  const files = new Set([entry]);
  let code = '';
  for (const file of files) {
    const text = readFileSync(new URL(`../dist/packed/${file}`, import.meta.url), 'utf8');
    for (const [, imported = ''] of text.matchAll(/^import .*"\.\/(.+)";$/gm)) files.add(imported);
    code += text;
  }
  return code;
}

const LARGE_PARTS = ['FST_ERR_', 'ajv/dist/runtime', 'DataTree = class'];
const largePartsIn = (code: string): string[] => LARGE_PARTS.filter((part) => code.includes(part));

it.each(['main.js', 'status-main.js', 'cli-command.js', 'server-command.js'])(
  '%s of the bundle loads no web server, schema compiler or ZooKeeper server',
  (entry) => {
    expect(largePartsIn(loadedBy(entry))).toEqual([]);
  },
);

it('the bundle of vivarium up has the parts that other commands must not load', () => {
  expect(largePartsIn(loadedBy('up.js'))).toEqual(LARGE_PARTS);
});
