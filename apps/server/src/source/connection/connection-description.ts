import { formatConnectString, parseConnectString } from '@vivarium/client';
import {
  ConfigError,
  type DeclaredEnsemble,
  type DeclaredKerberos,
  type DeclaredTunnel,
  kubeConnectString,
  overrideWatch,
  proxyOfFlag,
  type RouteOptions,
  type WatchOverrides,
  withRoute,
} from '@vivarium/config';
import type { SafeMode, SettingsPlace } from '@vivarium/contract';
import { loadClientConnection } from '@vivarium/host';
import { strictestMode } from '../../base/strictest-mode.ts';
import type { TwinGuards } from '../../base/team-settings.ts';
import type { EnsembleClientOptions } from './ensemble-clients.ts';
import { type ConnectConfig, resolveFile } from './resolve-ensemble.ts';

/** A connection as an entry of vivarium.yaml describes it. Flags and the page produce the same description. */
export interface ConnectionDescription extends Omit<DeclaredEnsemble, 'name' | 'chroot' | 'tunnel'> {
  readonly tunnel?: DeclaredTunnel | null;
  /** Default: file. */
  readonly configuredIn?: SettingsPlace;
  /** Null if the ensemble is recognised by its hosts and its tree. */
  readonly name: string | null;
  /** Settings that vivarium.yaml cannot hold, such as a typed password or a JAAS file's login. They have priority. */
  readonly clientOptions?: EnsembleClientOptions['options'];
  /** The dashboard's own ports, at which it never looks for a member. */
  readonly ownPorts?: readonly number[];
  /** The networks in which it may look for members. Default: all. */
  readonly networks?: readonly string[];
  /** Set for an entry of `--connect-config`. A team server resolves its entries again whenever its file changes. */
  readonly twins?: TwinGuards;
}

/** Settings that a flag or a field of the page replaces. */
interface Overrides extends WatchOverrides {
  /**
   * Name under which the dashboard stores its state for the ensemble given in `connect`. If this is not set, the
   * dashboard finds the stored state by matching the ensemble's hosts and znode tree.
   */
  readonly name?: string;
  /**
   * Least strict safe mode (write protection) that users may choose, in every ensemble. Without it, the
   * default is `open` for an embedded ensemble and `review` for an external one.
   */
  readonly safeMode?: SafeMode;
  /** Paths at and below which writes must be confirmed. `/zookeeper` is always protected in this way. */
  readonly protectedPrefixes?: readonly string[];
}

export interface ConnectionFlags extends Overrides, RouteOptions {
  /**
   * Connect string of an external ensemble: `host:port,host:port/chroot`. If neither this nor `connectConfig` is given,
   * an embedded ensemble is started.
   */
  readonly connect?: string;
  /** Alternative to `connect`: a file that declares an external ensemble with its TLS settings and logins. */
  readonly connectConfig?: ConnectConfig;
  /** Alternative to `connect`: a connection that was saved on the page. */
  readonly saved?: ConnectionDescription;
  /** Kerberos login at the external ensemble. It has priority over the SASL login in `connectConfig`. */
  readonly kerberos?: DeclaredKerberos;
  /** Files of other programs with logins or TLS settings for the external servers, such as a JAAS file. */
  readonly clientFiles?: readonly string[];
}

/** The connection of a command. */
export interface CommandConnection extends ConnectionFlags {
  /** Default: `.vivarium` in the working folder. */
  readonly dataDir?: string;
  /** Interrupts the command, such as its wait for a tunnel. */
  readonly signal?: AbortSignal;
  /** Prints lines for the user. */
  readonly print?: (line: string) => void;
}

/** Returns the description of a connection that has only addresses. */
export function plainConnection(connect: string): ConnectionDescription {
  return {
    name: null,
    title: formatConnectString(parseConnectString(connect)),
    tag: null,
    connect,
    auth: [],
    tls: null,
    watch: {},
    writes: { mode: null, protect: [], isReasonRequired: false, approval: 'none' },
    mask: [],
  };
}

export function withOverrides(
  description: ConnectionDescription,
  overrides: Overrides,
): ConnectionDescription {
  const { name, title, watch, writes } = description;
  const { protectedPrefixes = [] } = overrides;
  return {
    ...description,
    name: overrides.name ?? name?.toLowerCase() ?? null,
    title: title ?? name,
    watch: overrideWatch(watch, overrides),
    writes: {
      ...writes,
      // The flag replaces only a written mode, so that it cannot lift the lock of the tag PROD.
      mode: writes.mode && (overrides.safeMode ?? writes.mode),
      protect: [...protectedPrefixes, ...writes.protect],
    },
  };
}

/**
 * Describes the connection of a command line; null if it names none. Flags have priority over the files.
 *
 * @param warnOfGuard receives the warnings about Vivarium's own file, and `warn` those about the files of other programs
 * @throws TypeError for an invalid connect string, ConfigError for an invalid file
 */
export async function describeFlags(
  flags: ConnectionFlags,
  warn?: (warning: string) => void,
  warnOfGuard = warn,
): Promise<ConnectionDescription | null> {
  const { connect, connectConfig, kerberos, clientFiles = [] } = flags;
  if (flags.saved !== undefined) return withOverrides(flags.saved, flags);
  if (connect === undefined && connectConfig === undefined && flags.kube === undefined) return null;
  const file = connectConfig?.file ?? null;
  const own = (connectConfig && (await resolveFile(connectConfig, warnOfGuard)))?.chosen ?? null;
  const isOwn = own !== null;
  const { safeMode } = flags;
  const written = own?.writes.mode ?? null;
  if (safeMode !== undefined && strictestMode([safeMode, written]) !== safeMode)
    warnOfGuard?.(`--safe-mode ${safeMode} overrides the stricter "writes.mode: ${written}" in ${file}`);
  const tunnel = withRoute(own?.tunnel, flags);
  const parameters = await loadClientConnection({
    files: [...(file === null || isOwn ? [] : [file]), ...clientFiles],
    connect: own?.connect ?? (tunnel?.kind === 'kube' ? kubeConnectString(tunnel) : connect),
    kerberos,
    warn: (warning) => warn?.(warning),
  });
  if (parameters.connect === null)
    throw new ConfigError(
      `${file} does not specify a server: use --connect HOST:PORT --client-config ${file}`,
    );
  try {
    parseConnectString(parameters.connect);
  } catch (cause) {
    throw file === null ? cause : new ConfigError(`${file}: ${(cause as Error).message}`, { cause });
  }
  return {
    ...withOverrides(own ?? plainConnection(parameters.connect), flags),
    // The tunnel supplies the title, because only it knows the current context.
    ...(own === null && tunnel !== null ? { title: null } : {}),
    tunnel,
    configuredIn: isOwn && clientFiles.length === 0 ? 'file' : 'flags',
    clientOptions: { ...parameters.options, ...proxyOfFlag(flags.proxy) },
  };
}
