import { parseArgs } from 'node:util';
import { hasCode } from '@vivarium/platform';
import { nearest } from './nearest.ts';
import { UsageError } from './usage-error.ts';

/** A command-line flag. Parsing, `--help` and the reference all come from this declaration. */
export interface Flag {
  readonly help: string;
  /** Stands for the value in `--help`. A flag with neither this nor `choices` takes no value. */
  readonly value?: string;
  readonly choices?: readonly string[];
  /** Converts the value. It throws an error whose message is the rule, such as "must be a number". */
  readonly parse?: (text: string) => unknown;
  readonly multiple?: true;
  /** Default: "Options". */
  readonly heading?: string;
}

/** Flags by their names, without the two dashes. Apache's flags keep their single dash. */
export type Flags = Readonly<Record<string, Flag>>;

type ValueOf<Declared> = Declared extends { parse: (text: string) => infer Value }
  ? Value
  : Declared extends { choices: readonly (infer Choice)[] }
    ? Choice
    : Declared extends { value: string }
      ? string
      : true;

/** The values of the flags that were given. */
export type FlagValues<Declared> = {
  readonly [Name in keyof Declared]?: Declared[Name] extends { multiple: true }
    ? ValueOf<Declared[Name]>[]
    : ValueOf<Declared[Name]>;
};

export const JSON_FLAG = { json: { help: 'print JSON instead of text' } } as const;

export const spelling = (name: string): string => (name.startsWith('-') ? name : `--${name}`);
export const placeholderOf = ({ value, choices }: Flag): string | undefined => value ?? choices?.join('|');

/** Lists flags under a heading of their own in `--help`. */
export function under<const Declared extends Flags>(heading: string, flags: Declared): Declared {
  return Object.fromEntries(
    Object.entries(flags).map(([name, flag]) => [name, { ...flag, heading }]),
  ) as never;
}

/** Returns the name of the first of `flags` that was given. */
export function firstGiven(flags: object, values: Readonly<Record<string, unknown>>): string | undefined {
  return Object.keys(flags).find((name) => values[name] !== undefined);
}

/** @throws UsageError */
export function parseFlags<Declared extends Flags>(
  declared: Declared,
  args: readonly string[],
  allowPositionals = false,
): { flags: FlagValues<Declared>; operands: string[] } {
  const options = Object.fromEntries(
    Object.entries(declared).map(([name, flag]) => [
      name,
      { type: placeholderOf(flag) ? 'string' : 'boolean', multiple: flag.multiple ?? false } as const,
    ]),
  );
  try {
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals });
    const entries = Object.entries(values).map(([name, given]) => {
      const convert = (text: unknown) =>
        typeof text === 'string' ? converted(name, declared[name]!, text) : text;
      return [name, Array.isArray(given) ? given.map(convert) : convert(given)];
    });
    return { flags: Object.fromEntries(entries), operands: positionals };
  } catch (error) {
    if (!hasCode(error, 'ERR_PARSE_ARGS_UNKNOWN_OPTION')) throw new UsageError((error as Error).message);
    const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
    const unknown = tokens.find((token) => token.kind === 'option' && !Object.hasOwn(options, token.name));
    throw unknownFlag(args[unknown?.index ?? 0] ?? '', declared);
  }
}

/** Returns the error for a word that is none of the flags. It leaves out the word's value, which may be a secret. */
export function unknownFlag(word: string, declared: Flags): UsageError {
  const [typed = ''] = word.split('=');
  const names = Object.keys(declared).map(spelling);
  // zkCli.sh and other clients call the connect string "server".
  const meant = nearest(/^-+servers?$/.test(typed) && !('-server' in declared) ? 'connect' : typed, names);
  return new UsageError(
    `Unknown option '${typed}'. ${meant ? `Did you mean ${meant}?` : 'Use --help to list the options'}`,
  );
}

function converted(name: string, { choices, parse }: Flag, text: string): unknown {
  try {
    if (choices?.includes(text) === false)
      wrong(`must be ${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`);
    return parse === undefined ? text : parse(text);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`${spelling(name)} ${text}: ${(error as Error).message}`);
  }
}

/** Rejects a value in `parse`. */
export function wrong(rule: string): never {
  throw new Error(rule);
}

/** Returns a `parse` for whole numbers. */
export function numberFrom(least: number, most: number): (text: string) => number {
  return (text) =>
    /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most
      ? Number(text)
      : wrong(`must be a number from ${least} to ${most}`);
}

export const portFrom = (least: number): ((text: string) => number) => numberFrom(least, 65_535);

/** @throws UsageError */
export function znodePath(name: string, typed: string): string {
  const path = typed.replace(/(?<=.)\/+$/, '');
  if (!/^\/$|^(\/(?!\.\.?(\/|$))[^/]+)+$/.test(path))
    throw new UsageError(`${name} ${typed}: must be a znode path, such as /app`);
  return path;
}
