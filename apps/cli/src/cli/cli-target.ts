import { parseConnectString, type ZooKeeperOptions } from '@vivarium/client';
import { connectionOf, loadEnsemble, proxyOfFlag, withKerberos } from '@vivarium/config';
import { loadClientConfig } from '@vivarium/host';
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
  const { connectString, options } = await configuredTarget(args);
  return { connectString, options: { ...withKerberos(options, args.kerberos), ...proxyOfFlag(args.proxy) } };
}

async function configuredTarget(args: CliArguments): Promise<CliTarget> {
  const { server, connectConfig, ensemble, clientConfiguration } = args;
  if (connectConfig !== null)
    return connectionOf(await loadEnsemble(connectConfig, ensemble, parseConnectString));
  const connectString = server as string;
  try {
    parseConnectString(connectString);
  } catch (error) {
    throw new UsageError(`-server: ${(error as Error).message}`);
  }
  const {
    tls,
    requestTimeoutMs,
    kerberosService = {},
  } = await loadClientConfig(process.env, clientConfiguration);
  return {
    connectString,
    options: {
      ...(tls === null ? {} : { tls }),
      ...(args.kerberos === undefined ? {} : { kerberos: kerberosService }),
      ...(requestTimeoutMs === null ? {} : { requestDeadlineMs: requestTimeoutMs }),
    },
  };
}
