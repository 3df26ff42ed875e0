import { COMMANDS } from '../../src/commands.ts';
import { spelling } from '../../src/flags/flag.ts';

export const flagsIn = (text: string): string[] => text.match(/(?<![\w-])--?[a-z][a-z\d-]*/g) ?? [];

/** Returns the flags that a command accepts. */
export function flagsOf(name: string): string[] {
  return ['--help', '-h', ...Object.keys(COMMANDS[name]?.flags ?? {}).map(spelling)];
}
