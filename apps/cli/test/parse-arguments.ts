import { cliArgumentsOf, parseOptions } from '../src/commands/cli/cli-arguments.ts';
import { FLAGS } from '../src/commands/up/command.ts';
import { upOptionsOf } from '../src/commands/up/up-flags.ts';
import { parseFlags } from '../src/flags/flag.ts';

export const parseUpArguments = (args: readonly string[]) => upOptionsOf(parseFlags(FLAGS, args).flags);

export const parseCliArguments = (args: readonly string[]) => cliArgumentsOf(parseOptions(args));
