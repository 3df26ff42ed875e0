import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const isUnix = process.getuid !== undefined;

/** Installs the launcher with a bundle whose command prints a word, and exits with the code in its second argument. */
function install() {
  const home = fs.mkdtempSync(join(tmpdir(), 'vivarium-cache-'));
  onTestFinished(() => fs.rmSync(home, { recursive: true }));
  fs.cpSync(join(import.meta.dirname, '../bin'), join(home, 'bin'), { recursive: true });
  const packed = join(home, 'dist/packed');
  fs.mkdirSync(packed, { recursive: true });
  fs.writeFileSync(
    join(packed, 'short-main.cjs'),
    "exports.runCommandLine = ([, code]) => (console.log(require('./word.cjs').word()), Number(code) || 0);",
  );
  const build = (word: string) =>
    fs.writeFileSync(join(packed, 'word.cjs'), `exports.word = () => '${word}';`);
  build('one');
  const run = (...args: string[]) => {
    const launcher = join(home, 'bin/vivarium.js');
    const { status, stdout, stderr } = spawnSync(process.execPath, [launcher, 'export', ...args]);
    return `${status} ${stdout}${stderr}`.trim();
  };
  const root = join(home, 'dist/code-cache');
  const file = join(root, 'export/word.cjs');
  // A file that was not accepted is replaced.
  const isAccepted = () => {
    const { ino } = fs.statSync(file);
    expect(run()).toBe('0 one');
    return fs.statSync(file).ino === ino;
  };
  return { build, run, packed, root, file, isAccepted };
}

it('saves the code of the first complete run, and uses it afterward', () => {
  const { run, root, isAccepted } = install();
  expect([run('3'), run('--help'), fs.existsSync(root)]).toEqual(['3 one', '0 one', false]);
  expect(run()).toBe('0 one');
  expect(isAccepted()).toBe(true);
});

it('runs the new code after a build that keeps the length of a file', () => {
  const { build, run } = install();
  expect(run()).toBe('0 one');
  build('two');
  expect(run()).toBe('0 two');
});

it.each([
  ['empty', () => Buffer.alloc(0)],
  ['cut off', (saved: Buffer) => saved.subarray(0, -40)],
  ['partly zeroed', (saved: Buffer) => saved.fill(0, saved.length / 2)],
])('replaces a cache that is %s', (_, damage) => {
  const { run, file, isAccepted } = install();
  run();
  fs.writeFileSync(file, damage(fs.readFileSync(file)));
  expect([isAccepted(), isAccepted()]).toEqual([false, true]);
});

it('runs as usual if the cache cannot be written', () => {
  const { run, root } = install();
  fs.writeFileSync(root, '');
  expect([run(), run('2')]).toEqual(['0 one', '2 one']);
});

it.runIf(isUnix)('keeps the cache private, and ignores one that others can write', () => {
  const { run, root, file, isAccepted } = install();
  run();
  expect([root, file].map((path) => fs.statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  fs.chmodSync(file, 0o620);
  expect(isAccepted()).toBe(false);
});

it.runIf(process.getuid?.() === 0)('ignores a cache that belongs to another user', () => {
  const { run, file, isAccepted } = install();
  run();
  fs.chownSync(file, 1, 1);
  expect(isAccepted()).toBe(false);
});

it('keeps the code of a run that writes apart from that of a preview', () => {
  const { run, root } = install();
  expect([run(), run('--write')]).toEqual(['0 one', '0 one']);
  expect(fs.readdirSync(root).sort()).toEqual(['export', 'export-write']);
});

it('loads a rarely used built-in module on its first use', () => {
  const { run, packed } = install();
  fs.writeFileSync(
    join(packed, 'word.cjs'),
    `const isLoaded = () => process.moduleLoadList.includes('NativeModule tls');
    const [tls, other] = [require('node:tls'), require('node:tls')];
    exports.word = () => [isLoaded(), tls.DEFAULT_MIN_VERSION, isLoaded(), 'connect' in other, '节点'].join(' ');`,
  );
  expect([run(), run()]).toEqual(Array(2).fill('0 false TLSv1.2 true true 节点'));
});
