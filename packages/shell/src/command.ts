import type { CallOptions, WatchCallback, ZooKeeper } from '@vivarium/client';
import { checkPath } from './check-path.ts';
import type { Part } from './line.ts';
import type { OptionSet, OptionSpec, ParsedOptions } from './options.ts';
import { ShellError } from './shell-error.ts';
import type { TreeWriter } from './tree-writer.ts';

/** Result of a command as JSON, for programs. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** Permission that the user needs for a command: to read, to change znodes, or to change the ensemble. */
export type CommandRight = 'view' | 'edit' | 'operate';

/** A command of the shell: its syntax, the permission it needs, and its implementation. */
export interface Command {
  readonly name: string;
  /** Arguments, as zkCli.sh prints them in its list of commands. */
  readonly usage: string;
  readonly right: CommandRight;
  readonly syntax: OptionSet;
  /** Minimum number of words on the line, including the command's name. With fewer, the usage is printed. */
  readonly leastWords: number;
  /** True for a command that zkCli.sh does not have. Only `help` lists it, so that errors match the output of zkCli.sh. */
  readonly isOurs?: boolean;
  /** The deprecated syntax in which an extra argument sets a watch, such as `get path [watch]`, and its replacement. */
  readonly deprecated?: { readonly usage: string; readonly instead: string };
  /** Returns the data that the command writes. @throws ShellError */
  data?(line: ParsedOptions): Uint8Array;
  /**
   * Runs the command.
   *
   * @throws ShellError, ZooKeeperError
   */
  run(call: CommandCall): Promise<Json>;
}

/** One callback per kind of watch, because zkCli.sh reports the removal of each kind separately. */
export interface ShellWatchers {
  readonly data: WatchCallback;
  readonly child: WatchCallback;
  readonly persistent: WatchCallback;
}

export interface FailureOptions {
  /** Name of the ZooKeeper error, if there is one. */
  readonly code?: string;
  /** The stream on which zkCli.sh prints the message; null if it prints nothing. Default: `err`. */
  readonly stream?: 'out' | 'err' | null;
}

/** Services that the shell provides to its commands. */
export interface CommandWorld {
  readonly zk: ZooKeeper;
  readonly hasChroot: boolean;
  readonly watchers: ShellWatchers;
  readonly version: string;
  /** IANA name of the time zone for printed times; null for that of the machine. */
  readonly timeZone: string | null;
  /** Reads a local text file; null if the shell has no file access, as in the browser. */
  readonly readTextFile: ((path: string) => Promise<string>) | null;
  /** See `ShellOptions.input`. */
  readonly input?: Uint8Array | undefined;
  /** See `ShellOptions.output`. */
  readonly output?: ((data: Uint8Array) => void) | undefined;
  writerOf(call: CommandCall): TreeWriter;
  /** Whether the data of a znode must not be searched. */
  hides(path: string): boolean;
  out(...parts: Part[]): void;
  err(...parts: Part[]): void;
  /** Prints a failure and makes the command exit with 1. Unlike a thrown error, it lets the command continue. */
  fail(message: string, options?: FailureOptions): void;
  /** Runs `remove` and prints an event for each kind of watch that was removed. */
  watchesRemoved(path: string, remove: () => Promise<void>): Promise<void>;
}

/** A parsed command line, ready to run. */
export class CommandCall {
  readonly world: CommandWorld;
  /** The command's name and its arguments, without options. */
  readonly words: readonly string[];
  readonly signal: AbortSignal | null;
  readonly given: ReadonlyMap<string, string>;

  constructor(world: CommandWorld, { given, words }: ParsedOptions, signal: AbortSignal | null) {
    this.world = world;
    this.given = given;
    this.words = words;
    this.signal = signal;
  }

  get zk(): ZooKeeper {
    return this.world.zk;
  }

  get writer(): TreeWriter {
    return this.world.writerOf(this);
  }

  /** Options to pass to every request of the command, so that the request is cancelled when `signal` aborts. */
  get request(): CallOptions {
    return this.signal === null ? {} : { signal: this.signal };
  }

  has(letter: string): boolean {
    return this.given.has(letter);
  }

  value(letter: string): string {
    return this.given.get(letter) ?? '';
  }

  /** Returns the first argument as a valid path. */
  path(): string {
    const path = this.words[1] ?? '';
    checkPath(path);
    return path;
  }

  /** Returns the expected znode version from the `-v` option. If `-v` is absent, returns `{}`: any version matches. */
  version(): { readonly version?: number } {
    return this.has('v') ? { version: readInt32(this.value('v'), '-v') } : {};
  }

  watch(kind: keyof ShellWatchers): { readonly watch?: WatchCallback } {
    return this.has('w') ? { watch: this.world.watchers[kind] } : {};
  }
}

/** Creates an option without a value. */
export const flag = (letter: string, words: string): OptionSpec => ({ letter, takesValue: false, words });
/** Creates an option with a value. */
export const valued = (letter: string, words: string): OptionSpec => ({ letter, takesValue: true, words });

/** Parses a 32-bit integer, as Java's `int`. */
export function readInt32(text: string, name: string): number {
  const number = Number(text);
  if (!/^[+-]?\d+$/.test(text) || number > 0x7fff_ffff || number < -0x8000_0000) {
    throw new ShellError(`${name} argument must be an int value`);
  }
  return number;
}

/** Parses a 64-bit integer, as Java's `long`. Inexact above 2^53. */
export function readLong(text: string, words: string): number {
  if (!/^[+-]?\d+$/.test(text) || Math.abs(Number(text)) > 2 ** 63) throw new ShellError(words);
  return Number(text);
}
