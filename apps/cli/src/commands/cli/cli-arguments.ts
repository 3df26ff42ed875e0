import type { DeclaredKerberos, RouteOptions } from '@vivarium/config';
import { omitUnset } from '@vivarium/platform';
import type { TerminalConsent } from '@vivarium/server';
import { kerberosOf, routeOf } from '../../flags/connection-flags.ts';
import type { Flags, FlagValues } from '../../flags/flag.ts';
import { firstGiven, parseFlags, placeholderOf, unknownFlag } from '../../flags/flag.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { FLAGS, SERVED_FLAGS } from './command.ts';

export interface CliArguments extends RouteOptions, TerminalConsent {
  /** Connect string from `-server`; null if a file may name the servers. */
  readonly server: string | null;
  /** YAML file that declares an ensemble, with its login and TLS settings. */
  readonly connectConfig: string | null;
  /** Name of the ensemble in the `connectConfig` file; null if the file declares only one. */
  readonly ensemble: string | null;
  /** Session timeout. `vivarium cli` also waits this long for its session. */
  readonly timeoutMs: number;
  /** Whether to also connect to a read-only member, that is, a member that has no quorum. */
  readonly acceptReadOnly: boolean;
  /** Properties file with the keys of Apache's ZKClientConfig. */
  readonly clientConfiguration: string | null;
  /** Login from the Kerberos flags; absent if there are none. */
  readonly kerberos?: DeclaredKerberos | undefined;
  /** Files of other programs, from `--client-config`; absent if there are none. */
  readonly clientFiles?: readonly string[] | undefined;
  /** Whether to print one JSON object per command instead of zkCli.sh's text. */
  readonly isJson: boolean;
  /** Whether to send a write above 1 MiB although the limit of a member could not be checked. */
  readonly allowsUnchecked: boolean;
  /** File with the value for `set` or `create`; `-` for standard input. */
  readonly input?: string;
  /** File for the value of `get`; `-` for standard output. */
  readonly output?: string;
  /** Words of the command to run; null to read commands from standard input. */
  readonly command: readonly string[] | null;
}

export interface CliLine extends Pick<CliArguments, 'command'> {
  readonly flags: FlagValues<typeof FLAGS>;
}

/** Parses the options. As in zkCli.sh, the first word without a dash begins the command. @throws UsageError */
export function parseOptions(args: readonly string[]): CliLine {
  const declared: Flags = FLAGS;
  const options: string[] = [];
  const words = [...args];
  while (words[0]?.startsWith('-')) {
    const word = words.shift()!;
    const [, name = word, inline] = /^--([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (inline !== undefined) words.unshift(inline);
    if (!Object.hasOwn(declared, name)) throw unknownFlag(word, FLAGS);
    const hasValue = placeholderOf(declared[name]!) !== undefined;
    if (!hasValue && inline !== undefined) throw new UsageError(`--${name} takes no value`);
    if (hasValue && words.length === 0) throw new UsageError(`no argument found for option ${word}`);
    options.push(hasValue ? `--${name}=${words.shift()}` : `--${name}`);
  }
  return { flags: parseFlags(FLAGS, options).flags, command: words.length > 0 ? words : null };
}

/** Returns the arguments of a shell that connects by itself. @throws UsageError */
export function cliArgumentsOf({ flags, command }: CliLine): CliArguments {
  const stray = firstGiven({ ...SERVED_FLAGS, data: FLAGS.data }, flags);
  if (stray !== undefined) throw new UsageError(`--${stray} requires --url or a saved connection`);
  const { input, output, json: isJson = false, ensemble = null, 'client-config': clientFiles } = flags;
  const { 'connect-config': connectConfig = null, '-client-configuration': clientConfiguration = null } =
    flags;
  const server = flags['-server'] ?? flags.connect ?? null;
  if (connectConfig !== null && server !== null)
    throw new UsageError('-server cannot be combined with --connect-config');
  if (connectConfig !== null && clientConfiguration !== null)
    throw new UsageError(
      '-client-configuration requires -server; with --connect-config, set TLS in that file',
    );
  if (connectConfig === null && ensemble !== null)
    throw new UsageError('--ensemble requires --connect-config');
  if (input !== undefined && command?.[0] !== 'set' && command?.[0] !== 'create')
    throw new UsageError('--input requires the set or create command');
  if (output !== undefined && command?.[0] !== 'get')
    throw new UsageError('--output requires the get command');
  if (output === '-' && isJson) throw new UsageError('--output - cannot be combined with --json');
  const isDefault = (flags.kube ?? connectConfig ?? clientConfiguration ?? clientFiles) === undefined;
  const optional = { input, output, clientFiles, kerberos: kerberosOf(flags) };
  const consent = { unlockReason: flags.unlock, confirmedPaths: flags.confirm, reveals: flags.reveal };
  return {
    server: server ?? (isDefault ? 'localhost:2181' : null),
    connectConfig,
    ensemble,
    timeoutMs: flags['-timeout'] ?? 30_000,
    acceptReadOnly: flags['-r'] === true,
    clientConfiguration,
    isJson,
    allowsUnchecked: flags['allow-unchecked'] === true,
    command,
    ...routeOf(flags, (server ?? connectConfig) !== null),
    ...omitUnset<Pick<CliArguments, keyof typeof optional | keyof typeof consent>>({
      ...optional,
      ...consent,
    }),
  };
}
