import { expect, it } from 'vitest';
import { text } from '../../../../packages/tooling/test/sources.ts';
import { COMMANDS } from '../../src/commands.ts';
import { helpOf } from '../../src/flags/command.ts';
import { blocksOf, commandsIn, obstacleIn, PAGES } from './blocks.ts';
import { flagsIn, flagsOf } from './flags.ts';
import { isOutputShown } from './output.ts';

/** Returns the subcommand, verb or flags of a command that the command line does not have. */
function mistakesIn(command: string): string[] {
  // Without `--`, npx takes flags such as --help and --version for itself.
  if (command.startsWith('npx --no vivarium')) return ['npx without --'];
  const direct = command
    .replace(/^npm start --/, 'vivarium up')
    .replace(/^(sudo( -u \S+)?|npx( --no --)?) /, '');
  const [, name, rest = ''] = /^vivarium ([a-z-]+)(.*)/.exec(direct) ?? [];
  if (name === undefined || ['--help', '--version'].includes(name)) return [];
  const help = COMMANDS[name] && helpOf(COMMANDS[name]);
  if (help === undefined) return [name];
  const [, verb = ''] = ['account', 'token', 'access', 'server'].includes(name)
    ? (/^ ([a-z][a-z-]*)/.exec(rest) ?? [])
    : [];
  // The commands of zkCli.sh have options of their own, which follow those of `vivarium cli`.
  const own =
    name === 'cli' ? (/^(?: +-\S+(?: +(?![a-zA-Z]+(?: |$))[^-\s]\S*)?)*/.exec(rest)?.[0] ?? '') : rest;
  // Only the syntax counts, because a description may use a word that is not a verb of the command.
  const isKnownVerb = new RegExp(`vivarium ${name}( |.*[{|])${verb}\\b`).test(help);
  return [
    ...(verb === '' || isKnownVerb ? [] : [verb]),
    ...flagsIn(own).filter((flag) => !flagsOf(name).includes(flag)),
  ];
}

const inlineCodeOf = (page: string): string[] =>
  [...text(page).matchAll(/(?<!`)`([^`\n]+)`/g)].map(([, code = '']) => code);

it('prints only commands and flags in the manual that exist', () => {
  const wrong = PAGES.flatMap((page) =>
    [...blocksOf(page, 'console'), ...blocksOf(page, 'sh'), ...inlineCodeOf(page)]
      .flatMap(commandsIn)
      .flatMap((command) => mistakesIn(command).map((word) => `${page}: ${word} in ${command}`)),
  );
  expect(wrong).toEqual([]);
});

it('notices an unknown command, verb and flag', () => {
  const commands = ['vivarium upp', 'vivarium token revoke ci', 'vivarium doctor --tap --fro 1s'];
  expect(commands.flatMap(mistakesIn)).toEqual(['upp', 'revoke', '--fro']);
});

it('notices mistakes in the commands for a clone', () => {
  const commands = ['npm start -- --tapp', 'npx --no -- vivarium upp', 'npx --no vivarium --version'];
  expect(commands.flatMap(mistakesIn)).toEqual(['--tapp', 'upp', 'npx without --']);
});

it.each([
  'vivarium doctor --connect zk.example.com:2181',
  'vivarium doctor --connect zk9',
  'vivarium doctor --connect zk1:2181,zk9',
  'vivarium cli ls /',
  'vivarium backup --s3 s3.yaml --list',
  'vivarium up',
  'echo a | ssh jump',
])('finds an obstacle to running "%s"', (block) => {
  expect(obstacleIn(block)).not.toBeNull();
});

it.each([
  ['at zxid 0x2f, 2027-01-10 06:25:37 UTC\n', 'at zxid 0x100000001, 2026-12-18 02:13:06 UTC\n'],
  ['1   zk1:2181     leader    4\n', '1   zk1:2181  follower  4\n'],
  ['one\ntwo\nthree\nfour\n', '…\ntwo\n…\n'],
])('accepts the output %j for the example %j', (printed, shown) => {
  expect(isOutputShown(printed, shown)).toBe(true);
});

it.each([
  ['Exported 4 znodes.\n', 'Exported 5 znodes.\n'],
  ['one\ntwo\n', 'one\n'],
  ['one\n', 'one\ntwo\n'],
  ['two\none\n', '…\none\n…\ntwo\n'],
  ['not one\n', '…\none\n'],
  ['1   zk1:2181  down  -\n', '1   zk1:2181  leader  -\n'],
])('rejects the output %j for the example %j', (printed, shown) => {
  expect(isOutputShown(printed, shown)).toBe(false);
});
