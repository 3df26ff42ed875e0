import type { MemberAddress } from '@vivarium/engine';
import type { Reason } from '@vivarium/timeline';
import { EVERYWHERE, readConfiguration } from './configured-members.ts';
import type { Ask, Where } from './four-letter-word.ts';

/** The members of a running ensemble, and the server id of each address that was queried. */
export interface Discovery {
  /** Member addresses by server id; empty if the member list is unknown. */
  readonly members: ReadonlyMap<number, MemberAddress>;
  /** Server id of each queried address, in the order of `targets`. An entry is null if its id is unknown. */
  readonly sids: readonly (number | null)[];
  /** What could not be discovered; null if everything is known. */
  readonly reason: Reason | null;
}

export interface DiscoveryOptions {
  readonly targets: readonly Where[];
  readonly ask: Ask;
  /** Returns the text of /zookeeper/config, read over a connection of ours; null if it is not available. */
  readonly config: () => Promise<string | null>;
}

const LOOPBACK_HOSTS: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '::1']);

/**
 * Discovers the members of an ensemble, and the server id of each address in `targets`.
 *
 * The member list is read from `conf`, or from the world-readable /zookeeper/config if `conf` is not allowed. A
 * target's server id is read from its `conf` answer. Failing that, the target is matched to a `server.N` line, by
 * client port (if the line has one) or by a host that only one member uses.
 */
export async function discoverEnsemble({ targets, ask, config }: DiscoveryOptions): Promise<Discovery> {
  const answers = await Promise.all(targets.map((target) => ask(target, 'conf')));
  const texts = answers.map((answer) => (answer.outcome === 'text' ? answer.text : ''));
  const reported = texts.find((text) => /^server\.\d+=/m.test(text));
  const { members } = readConfiguration(reported ?? (await config()) ?? '');
  const list = [...members.values()];
  const sids = targets.map(
    (target, at) => sidOf(texts[at] ?? '') ?? bySocket(list, target) ?? byHost(list, targets, target),
  );
  const reason = missingOf(members.size, sids, targets);
  return { members, sids, reason };
}

function missingOf(
  members: number,
  sids: readonly (number | null)[],
  targets: readonly Where[],
): Reason | null {
  if (members === 0) return { code: 'noConfiguration' };
  if (sids.every((sid) => sid !== null)) return null;
  const unknown = targets.filter((_, at) => sids[at] === null).map(({ host, port }) => `${host}:${port}`);
  return { code: 'unknownServerIds', at: unknown };
}

/**
 * Returns the members, with hosts that this machine can connect to. If a member's configured host is 0.0.0.0 or a name
 * that does not resolve here, its host from the connect string is used instead. A member with host 0.0.0.0 that is not
 * in the connect string is left out.
 */
export async function reachableMembers(
  { members, sids }: Pick<Discovery, 'members' | 'sids'>,
  targets: readonly Where[],
  resolves: (host: string) => Promise<boolean>,
): Promise<Map<number, MemberAddress>> {
  const reachable = new Map<number, MemberAddress>();
  for (const [sid, member] of members) {
    const isNowhere = EVERYWHERE.has(member.host);
    const reported = targets[sids.indexOf(sid)]?.host;
    if (reported !== undefined && (isNowhere || !(await resolves(member.host))))
      reachable.set(sid, { ...member, host: reported });
    else if (!isNowhere) reachable.set(sid, member);
  }
  return reachable;
}

function sidOf(conf: string): number | null {
  // ClickHouse Keeper writes `server_id`.
  const match = /^(?:serverId|server_id)=(\d{1,15})$/m.exec(conf);
  // A standalone server reports 0.
  return match === null || match[1] === '0' ? null : Number(match[1]);
}

function bySocket(list: readonly MemberAddress[], { host, port }: Where): number | null {
  const found = list.filter(({ client, host: own }) => {
    if (client === null || client.port !== port) return false;
    return isSame(EVERYWHERE.has(client.host) ? own : client.host, host);
  });
  return found.length === 1 ? (found[0]?.sid ?? null) : null;
}

function byHost(list: readonly MemberAddress[], targets: readonly Where[], { host }: Where): number | null {
  const found = list.filter((member) => isSame(member.host, host));
  const isAlone = targets.filter((other) => isSame(other.host, host)).length === 1;
  return found.length === 1 && isAlone ? (found[0]?.sid ?? null) : null;
}

function isSame(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase() || (LOOPBACK_HOSTS.has(one) && LOOPBACK_HOSTS.has(other));
}
