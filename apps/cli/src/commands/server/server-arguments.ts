import { UsageError } from '../../flags/usage-error.ts';

export const VERBS = [
  'start',
  'start-foreground',
  'stop',
  'restart',
  'status',
  'version',
  'print-cmd',
] as const;

export type Verb = (typeof VERBS)[number];

export interface ServerArguments {
  readonly verb: Verb;
  readonly config: string | null;
  /** Value of `--config`; replaces ZOOCFGDIR. */
  readonly configFolder: string | null;
  /** JVM options from the command line; they work like SERVER_JVMFLAGS. */
  readonly jvmFlags: readonly string[];
}

export const USAGE = `Usage: vivarium server [--config <conf-dir>] {${VERBS.join('|')}} [zoo.cfg]`;

export const SERVER_HELP = `${USAGE}

Supports the same commands, environment variables and exit codes as zkServer.sh:

  start-foreground  run a server until it gets SIGTERM
  start, stop       start it in the background, or stop it
  restart           stop, then start
  status            print its mode
  version           print its version
  print-cmd         print the command that "start" runs

Without zoo.cfg, it uses the file named by ZOOCFGDIR and ZOOCFG, then conf/zoo.cfg
in the working directory, then the installed one.`;

/** @throws UsageError */
export function parseServerArguments(args: readonly string[]): ServerArguments {
  const words: string[] = [];
  const jvmFlags: string[] = [];
  let configFolder: string | null = null;
  for (let index = 0; index < args.length; index += 1) {
    const word = args[index]!;
    if (word === '--config') {
      index += 1;
      configFolder = args[index] ?? null;
      if (configFolder === null)
        throw new UsageError('--config requires the directory that contains zoo.cfg');
    } else if (word.startsWith('-')) jvmFlags.push(word);
    else words.push(word);
  }
  const [verb, config = null, ...more] = words;
  if (verb === undefined || more.length > 0 || !isVerb(verb)) throw new UsageError(USAGE);
  return { verb, config, configFolder, jvmFlags };
}

function isVerb(word: string): word is Verb {
  return (VERBS as readonly string[]).includes(word);
}
