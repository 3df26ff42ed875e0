import { ErrorCode } from '@vivarium/jute';
import { formatEndpoint } from '../connect-string.ts';
import { LINK } from '../reading/link.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { ZooKeeperError } from '../zookeeper-error.ts';

/** An address at which a member's request limit can be tried. */
export interface TrialServer {
  /** `host:port` */
  readonly address: string;
  /** Changes when the server may have restarted, which discards its earlier results. */
  readonly generation?: number | undefined;
  readonly seemsDown?: boolean;
  /** Creates a client that dials this address first. */
  readonly open: () => ZooKeeper;
}

/** The members that must accept a large request, and the addresses at which to ask. */
export interface Roster {
  readonly servers: readonly TrialServer[];
  /** The names of the configured members by server id; empty if the configuration is unknown. */
  readonly names: ReadonlyMap<number, string>;
  /** Set if the servers belong to an ensemble whose members cannot be listed. */
  readonly isIncomplete?: boolean;
}

const SERVER_LINE = /^server\.(\d+)=(\[[^\]]*\]|[^:\n]*)/gm;

/** Returns the roster of a client's `serverChoice`, or else its own servers and the members in /zookeeper/config. */
export async function rosterOf(client: ZooKeeper): Promise<Roster> {
  // ClickHouse Keeper has no jute.maxbuffer.
  if (client.isKeeper) return { servers: [], names: new Map() };
  const link = client[LINK];
  const config = await readConfig(client);
  const chosen = link.choice?.roster?.(config);
  if (chosen !== undefined) return chosen;
  const names = new Map<number, string>();
  for (const [, id, host] of config.matchAll(SERVER_LINE)) names.set(Number(id), `server.${id} (${host})`);
  const servers = link
    .servers()
    .map((server) => ({ address: formatEndpoint(server), open: () => client.sibling(server) }));
  const isStandalone = names.size === 0 && servers.length === 1;
  return { servers: isStandalone ? [] : servers, names };
}

/** Returns "" on ZooKeeper 3.4, and if an ACL hides the configuration. */
async function readConfig(client: ZooKeeper): Promise<string> {
  try {
    return Buffer.from((await client.getConfig()).data ?? []).toString();
  } catch (error) {
    const expected: number[] = [ErrorCode.noNode, ErrorCode.noAuth, ErrorCode.unimplemented];
    if (error instanceof ZooKeeperError && expected.includes(error.code)) return '';
    throw error;
  }
}
