import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { STATUS } from '../src/commands/status/command.ts';
import { helpOf } from '../src/flags/command.ts';

/** Returns the code that importing a file of the bundle loads at once. */
function loadedBy(entry: string): string {
  const files = new Set([entry]);
  let code = '';
  for (const file of files) {
    const text = readFileSync(new URL(`../dist/packed/${file}`, import.meta.url), 'utf8');
    for (const [, imported = ''] of text.matchAll(/^(?:import .*|const .* = require\()"\.\/(.+)"\)?;$/gm))
      files.add(imported);
    code += text;
  }
  return code;
}

const LARGE_PARTS = ['FST_ERR_', 'ajv/dist/runtime', 'DataTree = class'];
const largePartsIn = (code: string): string[] => LARGE_PARTS.filter((part) => code.includes(part));

it.each(['main.js', 'status-main.cjs', 'short-main.cjs', 'short-main-session.cjs', 'zk-server.js'])(
  '%s of the bundle loads no web server, schema compiler or ZooKeeper server',
  (entry) => {
    expect(largePartsIn(loadedBy(entry))).toEqual([]);
  },
);

it('a plain status loads no code of --watch or --safe-to-stop', () => {
  const parts = /ChangeLines = class|function checkStop|Write downtime|Do not stop/g;
  expect(new Set(loadedBy('dispatch.js').match(parts)).size).toBeGreaterThan(1);
  expect(loadedBy('status-main.cjs').match(parts)).toBeNull();
});

it('a direct import loads no web server or schema compiler', () => {
  expect(loadedBy('short-main-direct.cjs')).not.toMatch(/FST_ERR_|ajv\/dist\/runtime/);
});

it('a direct import loads no health rules, which none of its routes needs', () => {
  expect(loadedBy('up.js')).toContain('HealthEngine = class');
  expect(loadedBy('short-main-direct.cjs')).not.toContain('HealthEngine = class');
});

it('an import of a directory loads no YAML parser', () => {
  expect(loadedBy('short-main-text-upload.cjs')).toContain('Composer = class');
  expect(loadedBy('short-main-direct.cjs')).not.toContain('Composer = class');
});

it('the bundle of vivarium up has the parts that other commands must not load', () => {
  expect(largePartsIn(loadedBy('up.js'))).toEqual(LARGE_PARTS);
});

it('the separate entry of status prints the help of that command', () => {
  const launcher = join(import.meta.dirname, '../bin/vivarium.js');
  const printed = execFileSync(process.execPath, [launcher, 'status', '--help'], { encoding: 'utf8' });
  expect(printed.trim()).toBe(helpOf(STATUS));
});

it('keeps the compiled code of servers beside the program, where no other user can replace it', () => {
  const launcher = join(import.meta.dirname, '../bin/vivarium.js');
  const script = `require(${JSON.stringify(launcher)}); console.error(require('node:module').getCompileCacheDir())`;
  const { stderr } = spawnSync(process.execPath, ['-e', script, 'vivarium', 'up', '--help'], {
    env: {},
    encoding: 'utf8',
  });
  expect(dirname(stderr.trim())).toBe(join(import.meta.dirname, '../dist/compile-cache'));
});
