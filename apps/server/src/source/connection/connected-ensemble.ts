import { parseConnectString } from '@vivarium/client';
import {
  ConfigError,
  connectionOf,
  type DeclaredApplication,
  type DeclaredBackups,
  type DeclaredEnsemble,
  type DeclaredKerberos,
  isClientFile,
  loadEnsemble,
  proxyOfFlag,
  withKerberos,
  withOptions,
} from '@vivarium/config';
import type { SafeMode } from '@vivarium/contract';
import { loadClientConnection } from '@vivarium/host';
import { protectedBelow } from '../../base/chroot.ts';
import { EnsembleClients, type EnsembleConnection } from './ensemble-clients.ts';
import { readBudget } from './read-budget.ts';

/** A file and the name of an ensemble in it. `ensemble` is null if the file describes only one. */
export interface ConnectConfig {
  readonly file: string;
  readonly ensemble: string | null;
}

/** Options for connecting to an external ensemble. */
export interface ConnectedOptions {
  readonly connect?: string;
  readonly connectConfig?: ConnectConfig;
  readonly kerberos?: DeclaredKerberos;
  /** `socks5://HOST:PORT`. */
  readonly proxy?: string;
  readonly clientFiles?: readonly string[];
  readonly name?: string;
  readonly probe?: boolean;
  readonly tap?: boolean;
  readonly zookeeperAudit?: readonly string[];
  readonly serverLog?: readonly string[];
  readonly safeMode?: SafeMode;
  readonly protectedPrefixes?: readonly string[];
}

/** Settings of an external ensemble: its clients, its names, how it is observed, and how its writes are protected. */
export interface ConnectedEnsemble {
  readonly clients: EnsembleClients;
  /** Name on the page and in the audit log. */
  readonly label: string;
  /** Display name without the ensemble's tag, such as PROD. Defaults to `label`, which includes the tag. */
  readonly title?: string;
  /** Tag from the configuration file, such as PROD; null if the ensemble has no tag. */
  readonly tag: string | null;
  /**
   * Name under which the dashboard stores its data about this ensemble. If absent, that data is found by comparing the
   * ensemble's server addresses and tree with those of known ensembles.
   */
  readonly name?: string;
  /** Interval between polls of the members, ms; null for the default. */
  readonly pollMs: number | null;
  readonly probe: boolean;
  readonly tap: boolean;
  /** Port of the members' AdminServer; 0 for none. Default: the usual ports. */
  readonly adminPort?: number;
  /** If true, contact only the servers in the connect string, never addresses that the ensemble reports. */
  readonly isPinned?: boolean;
  /** Paths of the ZooKeeper servers' audit logs, which contain the addresses of their clients. */
  readonly auditLogs: readonly string[];
  readonly serverLogs?: readonly string[];
  readonly safeMode?: SafeMode;
  readonly protectedPrefixes: readonly string[];
  readonly backups?: DeclaredBackups;
  readonly applications?: readonly DeclaredApplication[];
  /** Keys in the configuration file that are ignored in single-user mode. */
  readonly unused: readonly string[];
}

/**
 * Returns the external ensemble that a connect string or a configuration file describes; null if neither is given.
 * Command-line flags take precedence over the file.
 *
 * @throws TypeError for an invalid connect string, ConfigError for an invalid file
 */
export async function connectedEnsemble(
  options: ConnectedOptions,
  warn?: (warning: string) => void,
): Promise<ConnectedEnsemble | null> {
  const { connect, connectConfig, name, probe = false, tap = false, safeMode } = options;
  if (connect === undefined && connectConfig === undefined) return null;
  const { file = null, ensemble = null } = connectConfig ?? {};
  const isOwn = file !== null && (ensemble !== null || !isClientFile(file));
  const own = isOwn ? await loadEnsemble(file, ensemble, parseConnectString, warn) : null;
  const files = [...(file === null || isOwn ? [] : [file]), ...(options.clientFiles ?? [])];
  const found = await loadClientConnection({
    files,
    connect: own?.connect ?? connect,
    kerberos: options.kerberos,
    warn: (warning) => warn?.(warning),
  });
  if (own !== null) return declaredEnsemble(own, options, found.options);
  if (found.connect === null)
    throw new ConfigError(`${file} names no server: use --connect HOST:PORT --client-config ${file}`);
  try {
    parseConnectString(found.connect);
  } catch (cause) {
    throw file === null ? cause : new ConfigError(`${file}: ${(cause as Error).message}`, { cause });
  }
  const clients = new EnsembleClients({
    connectString: found.connect,
    options: { ...found.options, ...proxyOfFlag(options.proxy) },
  });
  return {
    clients,
    label: clients.connectString,
    tag: null,
    ...(name === undefined ? {} : { name }),
    pollMs: null,
    probe,
    tap,
    auditLogs: options.zookeeperAudit ?? [],
    serverLogs: options.serverLog ?? [],
    ...(safeMode === undefined ? {} : { safeMode }),
    protectedPrefixes: protectedBelow(clients.chroot, options.protectedPrefixes ?? []),
    unused: [],
  };
}

/**
 * Returns the settings of an ensemble that is declared in a configuration file. Command-line flags take precedence.
 *
 * @throws ConfigError if a secret or a certificate cannot be loaded
 */
export async function declaredEnsemble(
  ensemble: DeclaredEnsemble,
  options: ConnectedOptions = {},
  ofClientFiles: EnsembleConnection['options'] = {},
): Promise<ConnectedEnsemble> {
  const { title, tag, watch, writes } = ensemble;
  const { connectString, options: login } = await connectionOf(ensemble);
  const { maxReadsPerSecond } = watch;
  const pace = maxReadsPerSecond === null ? {} : { beforeRead: readBudget(maxReadsPerSecond) };
  const clients = new EnsembleClients({
    connectString,
    options: {
      ...withKerberos(withOptions<EnsembleConnection['options']>(login, ofClientFiles), options.kerberos),
      ...proxyOfFlag(options.proxy),
      ...pace,
    },
  });
  const safeMode = options.safeMode ?? writes.mode;
  const unused = {
    mask: ensemble.mask.length > 0,
    maskSecrets: ensemble.maskSecrets === true,
    'writes.reason': writes.isReasonRequired,
    'writes.approval': writes.approval !== 'none',
  };
  return {
    clients,
    label: labelOf(title ?? ensemble.name, tag),
    title: title ?? ensemble.name,
    tag,
    name: options.name ?? ensemble.name.toLowerCase(),
    pollMs: watch.pollMs,
    ...(watch.adminPort === undefined ? {} : { adminPort: watch.adminPort }),
    probe: options.probe ?? watch.probe ?? false,
    tap: options.tap ?? watch.tap ?? false,
    auditLogs: options.zookeeperAudit ?? watch.zookeeperAudit,
    serverLogs: options.serverLog ?? watch.serverLog ?? [],
    ...(safeMode === null ? {} : { safeMode }),
    protectedPrefixes: protectedBelow(clients.chroot, [
      ...(options.protectedPrefixes ?? []),
      ...writes.protect,
    ]),
    ...(ensemble.backups === undefined ? {} : { backups: ensemble.backups }),
    ...(ensemble.applications === undefined ? {} : { applications: ensemble.applications }),
    unused: Object.entries(unused).flatMap(([key, isSet]) => (isSet ? [key] : [])),
  };
}

/** Returns the text that stands for an ensemble on the page, such as `Payments · PROD`. */
export function labelOf(title: string, tag: string | null): string {
  return tag === null ? title : `${title} · ${tag}`;
}
