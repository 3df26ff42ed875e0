import type { MemberAddress, Membership } from './membership.ts';

const SERVER = /^server\.(\d{1,15})=(.*)$/;
const ADDRESS = /^(?:\[([^\]]+)\]|([^:[\]]+)):(\d{1,5}):(\d{1,5})(?::(participant|observer))?$/;
const CLIENT = /^(?:(?:\[([^\]]+)\]|([^:[\]]+)):)?(\d{1,5})$/;
const VERSION = /^version=([0-9a-fA-F]{1,16})$/;
const GROUP = /^group\.(\d{1,15})=(\d{1,15}(?::\d{1,15})*)$/;
const WEIGHT = /^weight\.(\d{1,15})=(\d{1,15})$/;

/**
 * Parses an ensemble configuration from an election notification, /zookeeper/config or the answer to `conf`. If a
 * server has several addresses, only the first is used. Unknown lines are ignored. Source: Apache's
 * QuorumVerifier.toString.
 */
export function readMembership(text: string): Membership {
  const members = new Map<number, MemberAddress>();
  const groups = new Map<number, readonly number[]>();
  const weights = new Map<number, number>();
  let version = 0;
  for (const line of text.split(/\r?\n/)) {
    const server = SERVER.exec(line.trim());
    if (server !== null) {
      const sid = Number(server[1]);
      const address = readAddress(sid, server[2] ?? '');
      if (address !== null) members.set(sid, address);
    }
    const group = GROUP.exec(line.trim());
    if (group !== null) groups.set(Number(group[1]), (group[2] ?? '').split(':').map(Number));
    const weight = WEIGHT.exec(line.trim());
    if (weight !== null) weights.set(Number(weight[1]), Number(weight[2]));
    const reported = VERSION.exec(line.trim());
    if (reported !== null) version = Number.parseInt(reported[1] ?? '0', 16);
  }
  return { members, version, groups: groups.size === 0 ? null : weighted(groups, weights) };
}

/** Maps each quorum group to the weights of its members. A member without a `weight.N` line has weight 1. */
function weighted(
  groups: ReadonlyMap<number, readonly number[]>,
  weights: ReadonlyMap<number, number>,
): Map<number, Map<number, number>> {
  const each = [...groups].map(([group, sids]) => {
    const within = sids.map((sid): [number, number] => [sid, weights.get(sid) ?? 1]);
    return [group, new Map(within)] as const;
  });
  return new Map(each);
}

function readAddress(sid: number, text: string): MemberAddress | null {
  const [addresses = '', clientText = '', secureText = ''] = text.split(';', 3);
  const first = addresses.split('|', 1)[0] ?? '';
  // If a server has several addresses, its role may stand after any of them.
  const role = /:observer(?:\||$)/.test(addresses) ? 'observer' : 'participant';
  const match = ADDRESS.exec(first);
  if (match === null) return null;
  const host = match[1] ?? match[2] ?? '';
  const client = readClient(clientText.trim());
  const secureClient = readClient(secureText.trim());
  return {
    sid,
    host,
    quorumPort: Number(match[3]),
    electionPort: Number(match[4]),
    role,
    client,
    ...(secureClient && { secureClient }),
  };
}

function readClient(text: string): MemberAddress['client'] {
  const match = CLIENT.exec(text);
  return match === null ? null : { host: match[1] ?? match[2] ?? '0.0.0.0', port: Number(match[3]) };
}
