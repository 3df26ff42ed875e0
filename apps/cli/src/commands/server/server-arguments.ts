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

export const FORM = `server [--config <conf-dir>] {${VERBS.join('|')}} [zoo.cfg]`;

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
  if (verb === undefined || more.length > 0 || !isVerb(verb)) throw new UsageError(`Usage: vivarium ${FORM}`);
  return { verb, config, configFolder, jvmFlags };
}

function isVerb(word: string): word is Verb {
  return (VERBS as readonly string[]).includes(word);
}
