import { PassThrough } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { type Streams, Terminal } from '../src/terminal/terminal.ts';

const ESC = '\u001b';

function terminalWith(window: { isTTY?: true; columns?: number }, env: Streams['env'] = {}) {
  const stdout = Object.assign(new PassThrough({ encoding: 'utf8' }), window);
  const terminal = new Terminal({ stdout, stderr: stdout, env } as unknown as Streams);
  return { terminal, stdout, output: () => String(stdout.read()) };
}

const ROWS = [
  [`/locks/${'x'.repeat(60)}/one`, 'a'],
  ['/锁/订单', 'b'],
];

it('fits a table into the window, and aligns wide characters', () => {
  const { terminal, output } = terminalWith({ isTTY: true, columns: 25 }, { NO_COLOR: '1' });
  terminal.printTable(['PATH', 'OWNER'], ROWS);
  expect(output().split('\n')).toEqual([
    'PATH                OWNER',
    '/locks/x…xxxxx/one  a',
    '/锁/订单            b',
    '',
  ]);
});

it('gives a pipe every cell whole, without color', () => {
  const { terminal, output } = terminalWith({ columns: 25 });
  terminal.printTable(['PATH', 'OWNER'], [...ROWS, [{ text: '/red', style: 'red' }, 'c']]);
  const text = output();
  expect(text).toContain(ROWS[0]?.[0]);
  expect(text).not.toContain(ESC);
});

it.each([
  [{}, `${ESC}[31mdown${ESC}[39m\n`],
  [{ NO_COLOR: '1' }, 'down\n'],
  [{ TERM: 'dumb' }, 'down\n'],
])('with the variables %j, prints %j at a terminal', (env, expected) => {
  const { terminal, output } = terminalWith({ isTTY: true }, env);
  terminal.print([{ text: 'down', style: 'red' }]);
  expect(output()).toBe(expected);
});

it.each([`${ESC}[2J`, '\u009b2J', '\u202e', '\u2028', '\r', '\n'])(
  'escapes %j in every kind of output',
  (control) => {
    const { terminal, output } = terminalWith({});
    const name = `a${control}b`;
    terminal.printJson({ name }, 2);
    const json = output();
    expect(JSON.parse(json)).toEqual({ name });
    terminal.print(name);
    terminal.notify(name);
    terminal.printTable([name], [[name]]);
    expect(json + output()).not.toContain(name);
  },
);

it.each([
  ['EPIPE', 0],
  ['ENOSPC', 'cannot write the output: ENOSPC'],
])('a command that follows ends at %s with %j', async (code, expected) => {
  const { terminal, stdout } = terminalWith({});
  const following = terminal.follow((signal) => delay(60_000, 7, { signal }));
  stdout.emit('error', Object.assign(new Error(), { code }));
  expect(await following.catch((error: Error) => error.message)).toBe(expected);
});
