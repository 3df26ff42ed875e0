import { parseSessionTarget, type ZooKeeperOptions } from '@vivarium/client';
import {
  connectionOf,
  type DeclaredTunnel,
  kubeConnectString,
  proxyOfFlag,
  withOptions,
  withoutPasswords,
  withRoute,
} from '@vivarium/config';
import { loadClientConnection, StartError } from '@vivarium/host';
import { openTunnel, type ResolvedFile, resolveFile } from '@vivarium/server';
import { UsageError } from '../../flags/usage-error.ts';
import type { CliArguments } from './cli-arguments.ts';

/** Servers to connect to, and how. */
export interface CliTarget {
  readonly connectString: string;
  readonly options: ZooKeeperOptions;
  readonly configuredIn: 'file' | 'flags';
  /** Null unless the servers come from Vivarium's own file, which can declare safeguards. */
  readonly file: ResolvedFile | null;
}

/**
 * Returns the servers that the arguments name.
 * @throws UsageError if the connect string is invalid, ConfigError if a configuration file is invalid
 */
export async function targetOf(args: CliArguments): Promise<CliTarget> {
  const { server, connectConfig, ensemble, clientConfiguration, clientFiles = [], kerberos } = args;
  const warn = (warning: string): void => void process.stderr.write(`Warning: ${warning}\n`);
  const file = connectConfig === null ? null : await resolveFile({ file: connectConfig, ensemble }, warn);
  const isOwn = file !== null;
  const declared = file?.chosen ?? null;
  const own = declared && (await connectionOf(declared));
  const tunnel = withRoute(declared?.tunnel, args);
  const files = [isOwn ? null : connectConfig, clientConfiguration, ...clientFiles].filter(
    (each) => each !== null,
  );
  const { connect, options } = await loadClientConnection({
    files,
    // Vivarium's own file describes the whole connection, whatever the shell has set for Apache's scripts.
    env: isOwn ? {} : process.env,
    connect:
      own?.connectString ?? (tunnel?.kind === 'kube' ? kubeConnectString(tunnel) : server) ?? undefined,
    kerberos,
    warn,
  });
  if (connect === null && connectConfig !== null)
    throw new UsageError(
      `${connectConfig} does not list any servers: use -server HOST:PORT --client-config ${connectConfig}`,
    );
  const connectString = connect ?? 'localhost:2181';
  try {
    const { service } = parseSessionTarget(connectString);
    if (service !== undefined && (args.proxy ?? args.ssh) !== undefined)
      throw new Error('dns-srv:// does not work through --proxy or --ssh');
  } catch (error) {
    throw new UsageError(`${server === null ? files.join(', ') : '-server'}: ${(error as Error).message}`);
  }
  const merged = withOptions<ZooKeeperOptions>(own?.options ?? {}, options);
  // The shell prints the address. The client does not use a password in it.
  const target: CliTarget = {
    configuredIn: isOwn && files.length === 0 ? 'file' : 'flags',
    file,
    connectString: withoutPasswords(connectString),
    options: { ...merged, ...proxyOfFlag(args.proxy) },
  };
  return tunnel === null ? target : throughTunnel(tunnel, target);
}

/** @throws StartError if the tunnel fails */
async function throughTunnel(declared: DeclaredTunnel, target: CliTarget): Promise<CliTarget> {
  const { connectString, options } = target;
  const routed = await openTunnel(declared, {
    connectString,
    isTls: options.tls !== undefined,
    asker: 'command',
  });
  if (routed.tunnel.failure !== null) throw new StartError(routed.tunnel.failure.message);
  return { ...target, connectString: routed.connectString, options: { ...options, proxy: routed.tunnel } };
}
