import { parseConnectString, parseSessionTarget, type ZooKeeperOptions } from '@vivarium/client';
import {
  connectionOf,
  isClientFile,
  loadEnsemble,
  proxyOfFlag,
  withOptions,
  withoutPasswords,
} from '@vivarium/config';
import { loadClientConnection } from '@vivarium/host';
import { UsageError } from '../usage-error.ts';
import type { CliArguments } from './cli-arguments.ts';

/** Servers to connect to, and how. */
export interface CliTarget {
  readonly connectString: string;
  readonly options: ZooKeeperOptions;
}

/**
 * Returns the servers that the arguments name.
 * @throws UsageError if the connect string is invalid, ConfigError if a configuration file is invalid
 */
export async function targetOf(args: CliArguments): Promise<CliTarget> {
  const { server, connectConfig, ensemble, clientConfiguration, clientFiles = [], kerberos } = args;
  const isOwn = connectConfig !== null && (ensemble !== null || !isClientFile(connectConfig));
  const own = isOwn
    ? await connectionOf(await loadEnsemble(connectConfig, ensemble, parseConnectString))
    : null;
  const files = [isOwn ? null : connectConfig, clientConfiguration, ...clientFiles].filter(
    (file) => file !== null,
  );
  const { connect, options } = await loadClientConnection({
    files,
    // Vivarium's own file describes the whole connection, whatever the shell has set for Apache's scripts.
    env: isOwn ? {} : process.env,
    connect: own?.connectString ?? server ?? undefined,
    kerberos,
    warn: (warning) => process.stderr.write(`Warning: ${warning}\n`),
  });
  if (connect === null && connectConfig !== null)
    throw new UsageError(
      `${connectConfig} names no server: use -server HOST:PORT --client-config ${connectConfig}`,
    );
  const connectString = connect ?? 'localhost:2181';
  try {
    const { service } = parseSessionTarget(connectString);
    if (service !== undefined && args.proxy !== undefined)
      throw new Error('dns-srv:// does not work through --proxy');
  } catch (error) {
    throw new UsageError(`${server === null ? files.join(', ') : '-server'}: ${(error as Error).message}`);
  }
  const merged = withOptions<ZooKeeperOptions>(own?.options ?? {}, options);
  // The shell prints the address. The client does not use a password in it.
  return {
    connectString: withoutPasswords(connectString),
    options: { ...merged, ...proxyOfFlag(args.proxy) },
  };
}
