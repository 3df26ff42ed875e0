import { ZooKeeper } from '@vivarium/client';
import { COMMAND_LIST, Shell } from '@vivarium/shell';
import { describe, expect, it } from 'vitest';
import { commandsOf, mayWrite } from '../../../src/pages/shell/commands-of.ts';

describe('commands in pasted text', () => {
  it('are split at any kind of line end', () => {
    const three = ['set /pa 1', 'set /pb 2', 'set /pa 3'];
    for (const end of ['\n', '\r\n', '\r', '\n\n']) expect(commandsOf(three.join(end) + end)).toEqual(three);
  });

  it('keep line ends inside quotes, because these are data', () => {
    expect(commandsOf('set /a "x: 1\ny: 2"\nget /a')).toEqual(['set /a "x: 1\ny: 2"', 'get /a']);
    expect(commandsOf("set /a it's\nget /a")).toEqual(["set /a it's", 'get /a']);
    expect(commandsOf('get "/a\nget /b')).toEqual(['get "/a', 'get /b']);
  });

  it('keep their spaces', () => {
    expect(commandsOf('  ls /  ')).toEqual(['  ls /  ']);
    expect(commandsOf('\n \n')).toEqual([]);
  });

  it('skips comment lines, but keeps a # in a command or in quotes', () => {
    const script =
      '# seed\ncreate /shop2 a\n\n  # a "child\ncreate /shop2/x "b c"\nset /a #1\nset /b "x\n# y"\n#';
    expect(commandsOf(script)).toEqual([
      'create /shop2 a',
      'create /shop2/x "b c"',
      'set /a #1',
      'set /b "x\n# y"',
    ]);
  });
});

it('a shell command counts as a read only if it needs no right but viewing', () => {
  const shell = new Shell({
    // The client does not connect until `connect` is called.
    open: (servers) => new ZooKeeper(servers),
    connectString: '127.0.0.1:1',
    connectDeadlineMs: 1,
    print: () => undefined,
    version: '',
  });
  const rights = COMMAND_LIST.map(({ name }) => {
    // Two arguments are enough for every command; setquota also needs an option.
    const line = name === 'setquota' ? 'setquota -n 1 /a' : `${name} /a b`;
    return [name, shell.plan(line)?.right ?? 'view'] as const;
  });
  const writing = rights.filter(([, right]) => right !== 'view').map(([name]) => name);
  expect(writing).toContain('deleteall');
  for (const name of writing) expect([name, mayWrite(`${name} /a`)]).toEqual([name, true]);
  expect(mayWrite('redo 1')).toBe(true);
  expect(mayWrite('ls /')).toBe(false);
});
