import { type MemberAddress, type Membership, readMembership } from '@vivarium/engine';
import type { ConfiguredMember } from '@vivarium/timeline';
import { addressOf } from './watched-member.ts';

/** Wildcard listen addresses, which cannot be used to connect to a server. */
export const EVERYWHERE: ReadonlySet<string> = new Set(['0.0.0.0', '::', '0:0:0:0:0:0:0:0', '']);
/** A line of /keeper/config. Source: ClickHouse Keeper's RaftServerConfig.h. */
const KEEPER_LINE = /^server\.(\d+)=(.+):(\d+);(participant|learner)(?:;-?\d+)?\r?$/gm;
/** Added to the server id of a member that is not polled, unless the polled members have their server ids as ids. */
const UNPOLLED_IDS = 1_000;

/**
 * Parses the members from /zookeeper/config, the answer to `conf`, or ClickHouse Keeper's /keeper/config. Keeper's Raft
 * port stands for both the quorum port and the election port.
 */
export function readConfiguration(text: string): Membership {
  const asApache = text.replace(KEEPER_LINE, (_, sid: string, host: string, port: string, kind: string) => {
    const bracketed = host.includes(':') && !host.startsWith('[') ? `[${host}]` : host;
    return `server.${sid}=${bracketed}:${port}:${port}:${kind === 'learner' ? 'observer' : 'participant'}`;
  });
  return readMembership(asApache);
}

/**
 * Matches the polled members to the server lines of a configuration. `sids` has the server id of each polled member,
 * or null for a server that has answered without showing its id. `strays` are the polled members that must not be
 * counted as voters.
 */
export function configuredMembers(
  text: string,
  polled: readonly { readonly id: number }[],
  sids: readonly (number | null)[],
): { readonly members: ConfiguredMember[]; readonly strays: number[] } {
  const { members: lines, groups } = readConfiguration(text);
  const isKeeper = text.search(KEEPER_LINE) >= 0;
  const idOf = new Map<number, number>();
  const unknown: number[] = [];
  const strays: number[] = [];
  for (const [at, { id }] of polled.entries()) {
    const sid = sids[at] ?? null;
    if (sid === null) unknown.push(id);
    else if (lines.has(sid) && !idOf.has(sid)) idOf.set(sid, id);
    else strays.push(id);
  }
  const rest = [...lines.values()].filter(({ sid }) => !idOf.has(sid));
  // If as many addresses as equal voters are left over, it does not matter which is which.
  const areEqual = groups === null && rest.every(({ role }) => role === 'participant');
  const isCovered = unknown.length === rest.length && (areEqual || rest.length === 1);
  const [last] = rest;
  if (isCovered && rest.length === 1 && last !== undefined) idOf.set(last.sid, unknown[0] as number);
  const usesSids = !isKeeper && polled.every(({ id }, at) => id === sids[at]);
  const members = [...lines.values()].flatMap((line): ConfiguredMember[] => {
    const { sid } = line;
    const [group, weights] = [...(groups ?? [])].find(([, each]) => each.has(sid)) ?? [];
    const seat = {
      server: sid,
      role: line.role === 'observer' ? ('observer' as const) : ('voter' as const),
      ...(group === undefined ? {} : { group, weight: weights?.get(sid) ?? 1 }),
    };
    const id = idOf.get(sid);
    if (id !== undefined) return [{ id, ...seat }];
    return isCovered
      ? []
      : [{ id: usesSids ? sid : UNPOLLED_IDS + sid, ...seat, unpolled: nameOf(line, isKeeper) }];
  });
  return { members, strays: isCovered ? strays : [...strays, ...unknown] };
}

function nameOf(
  { sid, host, quorumPort, client }: MemberAddress,
  isKeeper: boolean,
): { name: string; address: string } {
  if (isKeeper) return { name: addressOf({ host, port: quorumPort }), address: '' };
  if (EVERYWHERE.has(host)) return { name: `server.${sid}`, address: '' };
  if (client === null) return { name: `server.${sid} (${host})`, address: '' };
  const address = addressOf({ host, port: client.port });
  return { name: address, address };
}
