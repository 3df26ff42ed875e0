import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import type { MemberAddress, Membership, QuorumTimes } from '@vivarium/engine';
import { readQuorumSaslConfig } from './login-settings.ts';
import { type MemberTls, readMemberTls } from './member-tls-settings.ts';
import type { ServerLine, ServerList } from './server-list.ts';
import type { SettingsReader } from './settings.ts';
import type { QuorumSaslConfig } from './zoo-config.ts';

/** Apache's default for `electionPortBindRetry`. */
export const DEFAULT_BIND_ATTEMPTS = 3;

/** Configuration of a member of an ensemble, in addition to that of a standalone server. */
export interface EnsembleConfig {
  readonly sid: number;
  /** The ensemble's members, sorted by id, which is the order in which Apache prints them. */
  readonly membership: Membership;
  readonly times: QuorumTimes;
  /**
   * quorumListenOnAllIPs: bind the quorum and election ports to all addresses, instead of only the address in this
   * member's `server.N` line.
   */
  readonly listenOnAllAddresses: boolean;
  /** electionPortBindRetry: how often to try to open the election port; 0 means without end. */
  readonly bindAttempts?: number;
  /** standaloneEnabled: if true (the default), a reconfiguration must leave at least two voters. */
  readonly standaloneEnabled?: boolean;
  /** Null or missing if members do not authenticate to each other. */
  readonly sasl?: QuorumSaslConfig | null;
  /** Null or missing if members connect without TLS. */
  readonly tls?: MemberTls | null;
}

/**
 * Returns the ensemble's configuration, or null for a standalone server. A server is standalone if no voter is listed,
 * or if one voter is listed and `standaloneEnabled` is true. Source of the rule: Apache's QuorumPeerConfig.
 *
 * @throws ConfigError
 */
export function readEnsembleConfig(
  settings: SettingsReader,
  list: ServerList,
  myid: number | null,
  dataDir: string,
): EnsembleConfig | null {
  const standaloneEnabled = settings.boolean('standaloneEnabled', true);
  const listenOnAllAddresses = settings.boolean('quorumListenOnAllIPs', false);
  const peerType = settings.choice('peerType', { participant: 'participant', observer: 'observer' }, null);
  const isEnsemble = list.voters.length > 1 || (list.voters.length === 1 && !standaloneEnabled);
  if (!isEnsemble) return null;
  const sid = ownSid(list, myid, join(dataDir, 'myid'));
  checkAddresses(list.servers);
  const voters = list.voters.length;
  if (voters % 2 === 0)
    settings.warnings.push(
      `an even number of voters (${voters}) survives no more failures than ${voters - 1} would`,
    );
  const own = list.servers.find((server) => server.sid === sid);
  if (peerType !== null && peerType !== own?.role)
    settings.warnings.push(
      `peerType=${peerType} differs from server.${sid}, which takes precedence: ${own?.role}`,
    );
  if (settings.text('oraclePath') !== null)
    throw settings.wrong('oraclePath', 'the two-member oracle is not supported');
  const sasl = readQuorumSaslConfig(settings);
  const membership = membershipOf(list);
  const times = readTimes(settings);
  const tls = readMemberTls(settings);
  const bindAttempts = readBindAttempts(settings);
  return { sid, membership, times, listenOnAllAddresses, bindAttempts, standaloneEnabled, sasl, tls };
}

/** As in Apache's QuorumCnxManager, an invalid value means the default. */
function readBindAttempts(settings: SettingsReader): number {
  const written = settings.text('electionPortBindRetry') ?? '';
  return /^\d+$/.test(written) ? Number(written) : DEFAULT_BIND_ATTEMPTS;
}

function ownSid({ servers }: ServerList, myid: number | null, file: string): number {
  const sids = servers.map((server) => server.sid).sort((a, b) => a - b);
  if (myid === null)
    throw new ConfigError(`${file} is missing: it must contain this server's ID, one of ${sids.join(', ')}`);
  if (!sids.includes(myid))
    throw new ConfigError(
      `${file} contains ${myid}, but there is no server.${myid} in the configuration: it lists ${sids.join(', ')}`,
    );
  return myid;
}

/** @throws ConfigError if two lines have the same port on the same host */
function checkAddresses(servers: readonly ServerLine[]): void {
  const owners = new Map<string, number>();
  for (const { sid, addresses } of servers) {
    for (const { host, quorum, election } of addresses) {
      for (const port of [quorum, election]) {
        const address = `${host}:${port}`;
        const other = owners.get(address);
        if (other !== undefined && port !== 0)
          throw new ConfigError(
            `server.${other} and server.${sid} both use ${address}: each needs its own ports`,
          );
        owners.set(address, sid);
      }
    }
  }
}

function membershipOf({ servers, groups, version }: ServerList): Membership {
  const members = new Map<number, MemberAddress>();
  for (const { sid, role, addresses, ...clientPorts } of [...servers].sort((a, b) => a.sid - b.sid)) {
    const { host, quorum, election } = addresses[0]!;
    members.set(sid, { sid, host, quorumPort: quorum, electionPort: election, role, ...clientPorts });
  }
  return { members, version: version ?? 0, groups };
}

function readTimes(settings: SettingsReader): QuorumTimes {
  return {
    tickTimeMs: settings.integer('tickTime', 3000, { min: 1, unit: 'ms' }),
    initLimitTicks: readLimit(settings, 'initLimit', 'to join its leader'),
    syncLimitTicks: readLimit(settings, 'syncLimit', 'to respond to its leader'),
  };
}

function readLimit(settings: SettingsReader, key: 'initLimit' | 'syncLimit', what: string): number {
  const ticks = settings.optionalInteger(key, { min: 1, unit: 'ticks' });
  if (ticks === null)
    throw settings.missing(
      key,
      `an ensemble requires it; set it to the number of ticks a member has ${what}`,
    );
  return ticks;
}
