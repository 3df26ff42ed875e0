import { ErrorCode, type reconfigRequest, type TypeOf } from '@vivarium/jute';
import type { MemberAddress, Membership } from './membership.ts';

export type ReconfigRequest = TypeOf<typeof reconfigRequest>;

/**
 * Thrown to reject a reconfig request with an error code. The codes match Apache's: MarshallingError for configurations
 * that Apache fails to parse, and BadArguments for other invalid ones.
 */
class Refusal extends Error {
  readonly code: ErrorCode;

  constructor(code: ErrorCode) {
    super(`refused with ${code}`);
    this.code = code;
  }
}

const PORT_MAX = 65_535;
const ANY_HOST = '0.0.0.0';

/**
 * Returns the configuration that results from a reconfig request, or an error code if the request is invalid. Source:
 * Apache's PrepRequestProcessor, QuorumPeerConfig.parseDynamicConfig and QuorumServer.
 */
export function planReconfiguration(
  current: Membership,
  request: ReconfigRequest,
  version: number,
  standaloneEnabled: boolean,
): Membership | ErrorCode {
  const { curConfigId, newMembers } = request;
  if (curConfigId !== -1 && curConfigId !== current.version) return ErrorCode.badVersion;
  try {
    const next = newMembers === null ? changed(current, request) : readWhole(newMembers, standaloneEnabled);
    const voters = [...next.members.values()].filter(({ role }) => role === 'participant').length;
    if (voters < (standaloneEnabled ? 2 : 1)) return ErrorCode.badArguments;
    return { ...next, version };
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

/** Returns the membership after an incremental reconfig: removes the leaving servers and adds the joining ones. */
function changed(current: Membership, { joiningServers, leavingServers }: ReconfigRequest): Membership {
  if (current.groups !== null) throw new Refusal(ErrorCode.badArguments);
  const members = new Map(current.members);
  for (const leaving of itemsOf(leavingServers)) members.delete(readNumber(leaving));
  for (const joining of itemsOf(joiningServers)) {
    const parts = joining.split('=').filter((part) => part.trim() !== '');
    if (parts.length !== 2) throw new Refusal(ErrorCode.badArguments);
    const [name = '', line = ''] = parts;
    const member = readServer(readNumber(name.slice(name.lastIndexOf('.') + 1).trim()), line.trim());
    if (member.client === null && member.secureClient === undefined)
      throw new Refusal(ErrorCode.badArguments);
    for (const other of members.values())
      if (other.sid !== member.sid && shareAddress(member, other)) throw new Refusal(ErrorCode.badArguments);
    members.set(member.sid, member);
  }
  return { ...current, members: sorted(members) };
}

/** Parses the full member list of a non-incremental reconfig. Its lines may be separated by commas. */
function readWhole(text: string, standaloneEnabled: boolean): Membership {
  const members = new Map<number, MemberAddress>();
  const groups = new Map<number, number[]>();
  const weights = new Map<number, number>();
  for (const [key, value] of propertiesIn(text.replaceAll(',', '\n'))) {
    const id = () => readNumber(key.slice(key.indexOf('.') + 1));
    if (key.startsWith('server.')) members.set(id(), readServer(id(), value));
    else if (key.startsWith('group')) groups.set(id(), value.split(':').map(readNumber));
    else if (key.startsWith('weight')) weights.set(id(), readNumber(value));
    else if (key !== 'version') throw new Refusal(ErrorCode.badArguments);
  }
  const voters = [...members.values()].filter(({ role }) => role === 'participant');
  const hasObservers = members.size > voters.length;
  if (voters.length === 0 && (hasObservers || !standaloneEnabled))
    throw new Refusal(ErrorCode.marshallingError);
  if (voters.length === 1 && standaloneEnabled && hasObservers) throw new Refusal(ErrorCode.marshallingError);
  return { members: sorted(members), version: 0, groups: weightedGroups(voters, groups, weights) };
}

function weightedGroups(
  voters: readonly MemberAddress[],
  groups: ReadonlyMap<number, readonly number[]>,
  weights: ReadonlyMap<number, number>,
): Membership['groups'] {
  if (groups.size === 0 && weights.size === 0) return null;
  const grouped = [...groups.values()].flat();
  const isWrong = new Set(grouped).size < grouped.length || voters.some(({ sid }) => !grouped.includes(sid));
  if (isWrong) throw new Refusal(ErrorCode.badArguments);
  const each = [...groups].map(([group, sids]) => {
    const within = sids.map((sid): [number, number] => [sid, weights.get(sid) ?? 1]);
    return [group, new Map(within)] as const;
  });
  return new Map(each);
}

/** Reads `host:quorumPort:electionPort[:role][;[[host:]clientPort][;[host:]secureClientPort]]`. */
function readServer(sid: number, text: string): MemberAddress {
  const [server = '', clientText, secureText, ...more] = text.split(';');
  const [host = '', quorum, election, roleText = 'participant', ...rest] = fieldsOf(server);
  if (more.length > 0 || rest.length > 0 || quorum === undefined || election === undefined)
    throw new Refusal(ErrorCode.badArguments);
  const role = roleText.trim().toLowerCase();
  if (role !== 'participant' && role !== 'observer') throw new Refusal(ErrorCode.badArguments);
  const [quorumPort, electionPort] = [readPort(quorum), readPort(election)];
  if (quorumPort === electionPort) throw new Refusal(ErrorCode.badArguments);
  const [client, secureClient] = [readClient(clientText), readClient(secureText)];
  return { sid, host, quorumPort, electionPort, role, client, ...(secureClient && { secureClient }) };
}

function readClient(text: string | undefined): MemberAddress['client'] {
  if (text === undefined || text === '') return null;
  const fields = fieldsOf(text);
  if (fields.length > 2) throw new Refusal(ErrorCode.badArguments);
  return {
    host: fields.length === 2 ? (fields[0] ?? ANY_HOST) : ANY_HOST,
    port: readPort(fields.at(-1) ?? ''),
  };
}

/** Splits at colons; an IPv6 address is in brackets. */
function fieldsOf(text: string): string[] {
  const bracketed = /^\[([^\]]*)\](?::(.*))?$/.exec(text);
  return bracketed === null ? text.split(':') : [bracketed[1] ?? '', ...(bracketed[2]?.split(':') ?? [])];
}

function readPort(text: string): number {
  if (!/^[+-]?\d{1,9}$/.test(text)) throw new Refusal(ErrorCode.badArguments);
  const port = Number(text);
  if (port < 0 || port > PORT_MAX) throw new Refusal(ErrorCode.marshallingError);
  return port;
}

function readNumber(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new Refusal(ErrorCode.marshallingError);
  return Number(text);
}

function itemsOf(list: string | null): string[] {
  return (list ?? '')
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/** Parses lines such as `key=value` into a map. If a key is repeated, its last value wins. */
function propertiesIn(text: string): Map<string, string> {
  const found = new Map<string, string>();
  for (const line of text.split(/[\r\n]+/)) {
    const match = /^\s*([^#!=:\s][^=:\s]*)\s*[=:]?\s*(.*?)\s*$/.exec(line);
    if (match !== null) found.set(match[1] ?? '', match[2] ?? '');
  }
  return found;
}

/** True if two members would listen on the same host and port. Ignores wildcard and loopback addresses. */
function shareAddress(one: MemberAddress, other: MemberAddress): boolean {
  const taken = new Set(addressesOf(other));
  return addressesOf(one).some((address) => taken.has(address));
}

function addressesOf({ host, quorumPort, electionPort, client, secureClient }: MemberAddress): string[] {
  const all = [
    { host, port: quorumPort },
    { host, port: electionPort },
    ...[client, secureClient].flatMap((each) => each ?? []),
  ];
  return all.filter((each) => !isSpecial(each.host)).map((each) => `${each.host}:${each.port}`);
}

function isSpecial(host: string): boolean {
  return (
    host === ANY_HOST || host === '::' || host === '::1' || host === 'localhost' || host.startsWith('127.')
  );
}

function sorted(members: ReadonlyMap<number, MemberAddress>): Map<number, MemberAddress> {
  return new Map([...members].sort(([one], [other]) => one - other));
}
