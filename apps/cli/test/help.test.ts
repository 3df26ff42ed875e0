import { execFileSync, spawnSync } from 'node:child_process';
import { splitWords } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { parseOptions } from '../src/commands/cli/cli-arguments.ts';
import { completer } from '../src/commands/completion/completion.ts';
import { COMMANDS } from '../src/commands.ts';
import { parseFlags } from '../src/flags/flag.ts';
import { nearest } from '../src/flags/nearest.ts';
import type { Terminal } from '../src/terminal/terminal.ts';

it.each(Object.entries(COMMANDS))(
  '%s has examples that it accepts',
  (name, { examples, flags = {}, syntax }) => {
    expect(Object.keys(examples)).not.toEqual([]);
    for (const line of Object.values(examples)) {
      const [first, ...args] = splitWords(line.replace(/ [|>] .*/, ''));
      expect(first).toBe(name);
      if (name === 'cli') parseOptions(args);
      else parseFlags(flags, args, syntax !== undefined);
    }
  },
);

it.each([
  ['stauts', 'status'],
  ['stat', 'status'],
  ['backups', 'backup'],
  ['Doctor', 'doctor'],
  ['fly', undefined],
  ['delete', undefined],
])('for the command %s, suggests %s', (typed, meant) => {
  expect(nearest(typed, Object.keys(COMMANDS))).toBe(meant);
});

it.each([
  ['--conect=a', "'--conect'. Did you mean --connect?"],
  ['-json', "'-json'. Did you mean --json?"],
  ['-server', "'-server'. Did you mean --connect?"],
  ['--server', "'--server'. Did you mean --connect?"],
  ['--password=secret', "'--password'. Use --help"],
])('explains the flag %s', (typed, message) => {
  expect(() => parseFlags(COMMANDS.status?.flags ?? {}, ['--json', typed])).toThrow(message);
});

async function scriptFor(shell: string): Promise<string> {
  let script = '';
  const write = (text: string): void => {
    script += text;
  };
  await completer(COMMANDS).run({ flags: {}, operands: [shell], args: [] }, { write } as Terminal);
  return script;
}

const COMPLETIONS: Readonly<Record<string, (line: string) => string>> = {
  bash: (line) =>
    `COMP_WORDS=(${line
      .split(' ')
      .map((word) => `'${word}'`)
      .join(' ')}); COMP_CWORD=${line.split(' ').length - 1}; _vivarium; printf '%s\\n' "\${COMPREPLY[@]}"`,
  fish: (line) => `complete -C '${line}' | cut -f1`,
};

describe.each(Object.entries(COMPLETIONS))('completion in %s', (shell, complete) => {
  it.skipIf(spawnSync(shell, ['-c', 'true']).status !== 0).each([
    ['vivarium doc', ['doctor']],
    ['vivarium import --pru', ['--prune']],
    ['vivarium up --safe-mode ', ['locked', 'open', 'review']],
    ['vivarium token ', ['add', 'list', 'remove']],
    ['vivarium server start-', ['start-foreground']],
    ['vivarium cli -tim', ['-timeout']],
  ])('completes "%s"', async (line, words) => {
    const input = `${await scriptFor(shell)}\n${complete(line)}\n`;
    const printed = execFileSync(shell, ['-c', input], { encoding: 'utf8' });
    expect(printed.trim().split('\n').sort()).toEqual(words);
  });
});
