// @module-tag ci
import { expect, it } from 'vitest';
import { launcher, run } from './built.ts';

it.each([
  [['--help'], 0, /^Usage: vivarium <command>\n[\s\S]*^ {2}up +start an ensemble/m, /^$/],
  [['--version'], 0, /^vivarium \d+\.\d+\.\d+\n$/, /^$/],
  [[], 2, /^Usage: vivarium <command>/, /^$/],
  [['fly'], 2, /^$/, /^vivarium: unknown command "fly"; run "vivarium --help" for a list\n$/],
  [['toString'], 2, /^$/, /unknown command "toString"/],
  [['server', 'fly'], 2, /^$/, /^vivarium server: Usage: vivarium server .*start-foreground/],
  [['server', '--help'], 0, /^Usage: vivarium server/, /^$/],
  [
    ['server', 'status', '/nowhere/zoo.cfg'],
    1,
    /^$/,
    /cannot read the configuration \/nowhere\/zoo\.cfg: ENOENT\n$/,
  ],
  [
    ['server', 'version'],
    0,
    /^Vivarium ZooKeeper, version 3\.9\.5-vivarium-\d+\.\d+\.\d+ \d{4}-\d\d-\d\d \d\d:\d\d UTC\n$/,
    /^$/,
  ],
  [['up', '--port', 'many'], 2, /^$/, /^vivarium up: --port many: must be a number from 0 to 65535\n$/],
  [['up', '--port', '8080', '--help'], 0, /^Usage: vivarium up [\s\S]*--port 8080/, /^$/],
  [['log', '--help'], 0, /^Usage: vivarium log print FILE\n/, /^$/],
  [['snapshot', '-h'], 0, /^Usage: vivarium snapshot print FILE\n/, /^$/],
  [['cli', '--help'], 0, /^Usage: vivarium cli /, /^$/],
  [['up', '--fly'], 2, /^$/, /^vivarium up: Unknown option '--fly'/],
  [['log', 'print'], 2, /^$/, /^vivarium log: usage: "vivarium log print FILE"\n$/],
  [['log', 'print', '/nowhere/log.1'], 1, /^$/, /^vivarium log: cannot open \/nowhere\/log\.1: ENOENT\n$/],
])('vivarium %j', async (args, code, stdout, stderr) => {
  const ended = await run(launcher, args as string[]);
  expect(ended.stdout).toMatch(stdout as RegExp);
  expect(ended.stderr).toMatch(stderr as RegExp);
  expect(ended.code).toBe(code);
});

it.each([
  ['fly', 2],
  ['status --fly', 3],
])(
  'vivarium %s exits with %i although stderr cannot be written',
  { tags: ['needs-linux'] },
  async (args, code) => {
    const ended = await run('/bin/sh', [
      '-c',
      `exec "$0" "$1" ${args} 2>/dev/full`,
      process.execPath,
      launcher,
    ]);
    expect(ended.code).toBe(code);
  },
);
