import { type ParseArgsConfig, parseArgs } from 'node:util';
import type { DashboardOptions } from '@vivarium/server';
import { parseUpArguments, OPTIONS as UP_OPTIONS } from '../commands/up/up-flags.ts';
import { BACKUP_OPTIONS } from './backup-flags.ts';
import { consumedByNpm } from './npm-options.ts';
import { UsageError } from './usage-error.ts';

/** Flags of `up` that are about its page or its own members. Every other one describes the connection. */
const ONLY_FOR_UP: readonly string[] = [
  ...['port', 'open', 'data', 'host', 'published-on-loopback', 'safe-mode', 'protect', 'demo', 'no-demo'],
  ...['members', 'observers', 'client-port', 'quorum-port', 'set', 'keep-snapshots', 'saved'],
  ...Object.keys(BACKUP_OPTIONS),
];

/**
 * Parses the arguments of a command that has its `own` flags and those of `up` for a connection. `connection` is null
 * if no ensemble is named.
 *
 * @throws UsageError
 */
export function parseWithConnection(
  args: readonly string[],
  own: NonNullable<ParseArgsConfig['options']>,
  allowPositionals = false,
): { values: Readonly<Record<string, unknown>>; positionals: string[]; connection: DashboardOptions | null } {
  const options = { ...UP_OPTIONS, ...own };
  const consumed = consumedByNpm(Object.keys(options), args, process.env);
  if (consumed !== null) throw new UsageError(consumed);
  const { values, positionals, tokens } = parsed(() =>
    parseArgs({ args: [...args], options, allowPositionals, tokens: true }),
  );
  const shared = tokens.flatMap((token) => {
    if (token.kind !== 'option' || token.name in own) return [];
    if (ONLY_FOR_UP.includes(token.name))
      throw new UsageError(`--${token.name} applies only to "vivarium up"`);
    return token.value === undefined ? `--${token.name}` : `--${token.name}=${token.value}`;
  });
  const isNamed = (values.connect ?? values['connect-config'] ?? values.kube) !== undefined;
  if (!isNamed && shared.length > 0) throw noEnsemble();
  return { values, positionals, connection: isNamed ? parseUpArguments(shared) : null };
}

export function noEnsemble(): UsageError {
  return new UsageError(
    'specify the ensemble with --connect HOST:PORT,… or --connect-config FILE, or with --kube NAMESPACE/NAME',
  );
}

function parsed<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
