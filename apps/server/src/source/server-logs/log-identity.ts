import { hostOf } from './java-address.ts';

/** The identity of the member that wrote a log; null where the log has none. */
export interface LogIdentity {
  readonly serverId: number | null;
  readonly clientPort: number | null;
  /** The address on which the member listens for clients, unless it listens on all. */
  readonly host: string | null;
}

/** A member that a log may belong to. */
export interface KnownMember {
  /** `host:port` for clients. */
  readonly address: string;
  /** Null if the member does not report it, for example because it is not running. */
  readonly serverId: number | null;
}

export const UNKNOWN_IDENTITY: LogIdentity = { serverId: null, clientPort: null, host: null };

/** The layouts of Apache's distribution print `[myid:1]`; the others have the id only in names of threads. */
const SERVER_ID =
  /\bmyid[:=](\d+)|\[(?:SyncThread|CommitProcessor):([1-9]\d*)[\]:]|INFO member (\d+) of \d+ on port/;
const CLIENT_ADDRESS =
  /(?:\(plain=|clientPortAddress is |binding to port |NIOServerCxn\.?Factory(?:\.AcceptThread)?:|QuorumPeer\[myid=\d+\](?=[\w.]*\/))([^\s()]*):(\d+)(?=[)\]\s]|:[A-Z]|$)/;
const OUR_PORT = /INFO (?:serving|member \d+ of \d+) on port (\d+)/;
const ALL_ADDRESSES = /^[0.:]*$/;

/** Returns `identity`, updated with what the first line of an entry says. */
export function identityAfter(identity: LogIdentity, head: string): LogIdentity {
  const id = SERVER_ID.exec(head)?.slice(1).find(Boolean);
  const [, address, port = OUR_PORT.exec(head)?.[1]] = CLIENT_ADDRESS.exec(head) ?? [];
  if (id === undefined && port === undefined) return identity;
  const serverId = id === undefined ? identity.serverId : Number(id);
  // A member with TLS binds two ports; the lines of its configuration name the plain one first.
  if (port === undefined || (identity.clientPort !== null && head.includes('binding to port')))
    return { ...identity, serverId };
  const host = hostOf(address ?? '', false);
  return { serverId, clientPort: Number(port), host: ALL_ADDRESSES.test(host) ? null : host };
}

/**
 * Returns the member that wrote a log; null unless exactly one fits. `origin` is the pod or host in the lines' prefix.
 * Ports and hosts only narrow the choice, because a container's own may differ from those that clients use.
 */
export function memberOfLog<Member extends KnownMember>(
  { serverId, clientPort, host }: LogIdentity,
  origin: string,
  members: readonly Member[],
): Member | null {
  const clues: readonly ((member: Member) => boolean)[] = [
    (member) => serverId !== null && member.serverId === serverId,
    ({ address }) => hostOf(address) === host,
    ({ address }) => origin !== '' && `${hostOf(address)}.`.startsWith(`${origin}.`),
    ({ address }) => address.endsWith(`:${clientPort}`),
  ];
  // A standalone server reports the id 0, whatever its myid file says.
  let fitting = members.filter(
    (member) => serverId === null || !member.serverId || member.serverId === serverId,
  );
  for (const clue of clues) if (fitting.some(clue)) fitting = fitting.filter(clue);
  return fitting.length === 1 ? (fitting[0] as Member) : null;
}

/** A log whose member is sought. */
export interface UnmatchedLog {
  readonly identity: LogIdentity;
  readonly origin: string;
}

/**
 * Returns the member of each log; null where it is not known. A member with a wrong set-up may log the id of another,
 * or exit before it logs an id or a port, so the logs are judged together.
 *
 * @param lacking the members that have no other log
 * @param isOut whether a member does not serve; only then does it get the one log that is left over
 */
export function membersOfLogs<Member extends KnownMember>(
  logs: readonly UnmatchedLog[],
  members: readonly Member[],
  lacking: readonly Member[],
  isOut: (member: Member) => boolean,
): (Member | null)[] {
  const only = (fitting: readonly Member[]): Member | null =>
    fitting.length === 1 ? (fitting[0] ?? null) : null;
  const atPort = ({ identity }: UnmatchedLog): Member[] =>
    members.filter(({ address }) => address.endsWith(`:${identity.clientPort}`));
  // Containers all log the same port, whichever the clients use. Ports that differ are therefore the real ones.
  const arePortsReal = new Set(logs.flatMap(({ identity }) => identity.clientPort ?? [])).size > 1;
  const identities = logs.map(
    (log) =>
      only(atPort(log).filter(({ address }) => hostOf(address) === log.identity.host)) ??
      (arePortsReal ? only(atPort(log)) : null) ??
      memberOfLog(log.identity, log.origin, members),
  );
  const left = only(lacking.filter((member) => !identities.includes(member)));
  const isOneLeft = left !== null && isOut(left) && identities.filter((each) => each === null).length === 1;
  return identities.map((member) => member ?? (isOneLeft ? left : null));
}
