import { bytes, count, type FindingText, plural, span } from '@vivarium/base';
import type { LogProblem } from '../../../source/server-logs/log-event.ts';
import type { RecurrenceRate } from '../../../source/server-logs/recurrence.ts';
import { truncatedNames } from '../clients/listing.ts';

/** The member's name or else its log, the log, and the entry. */
export type LogLocation = Readonly<Record<'name' | 'path' | 'line', string>> & {
  /** Set if no known member serves. */
  readonly isOutage?: boolean;
};
type ProblemOfKind<Kind> = LogLocation & Extract<LogProblem, { kind: Kind }>;

const out = ({ isOutage }: LogLocation): string =>
  isOutage
    ? 'No known member serves, so their clients are cut off.'
    : 'The member does not serve, so the ensemble can lose one member fewer.';
const OPEN =
  'Keep all files, and delete nothing. Open the folders of all members together with this command. It names the damaged file and the newest intact copy.';
const DAMAGES = {
  truncated: 'it ends too early',
  checksum: 'a checksum does not match',
  header: 'its header is damaged',
  oversized: 'a record is too long',
  missing: 'data are missing',
  length: 'the length of a record is damaged',
};
const PEER_FIXES = {
  unresolved:
    'The name does not resolve. Check the server.N line and DNS; in Kubernetes, check that the headless service has publishNotReadyAddresses.',
  refused:
    'Nothing listens there. Check whether that member runs. If it does, see at which address it listens: it takes that from its own server.N line, unless quorumListenOnAllIPs is set.',
  timeout:
    'Nothing answers there. Check that the machine runs, and that firewalls and network policies allow the quorum and election ports.',
  'no-route':
    'A firewall rejects the connection, or there is no route. Check that firewalls allow the quorum and election ports, that the machine runs, and that the address in the server.N line is still its own.',
};

/** The logged problem, its consequence, and the fix. */
const WARNINGS = {
  'digest-mismatch': [
    "data that differ from the leader's",
    'Its clients may read wrong data.',
    'Run vivarium doctor, or choose Check now. They compare the znodes of the members, and name the one that differs.',
  ],
  'snapshot-skipped': [
    'a damaged snapshot',
    'It needs an older snapshot and all transaction logs since.',
    'Check the disk, and purge nothing until the member has written another snapshot.',
  ],
  'slow-fsync': [
    'a slow fsync',
    'Writes wait whenever the quorum needs this member, and a long wait disconnects clients.',
    'Check whether dataLogDir shares its disk with snapshots or other programs.',
  ],
  pause: [
    'a pause of its process',
    'Requests wait, and a long pause ends sessions or starts an election.',
    'Check garbage collection, swapping and CPU limits.',
  ],
  'too-many-connections': [
    'connections above the limit',
    'Further connections are refused.',
    'Look for clients that are never closed, and for many clients behind one address. The limit is maxClientCnxns, or maxCnxns for all hosts together.',
  ],
  'session-expired': [
    'an expired session',
    'Its ephemeral znodes were deleted, so the client lost its locks and roles.',
    'This is normal after a client has crashed. Otherwise check the client for pauses, and its network.',
  ],
  'tls-failed': [
    'a failed TLS handshake',
    'That client or member cannot connect.',
    'Check that it uses TLS on this port, and that each side trusts the certificate of the other.',
  ],
  'wrong-protocol': [
    'a connection in another protocol',
    'The connection was closed. The length in the entry is not the size of a request.',
    'Find the sender. TLS clients belong on secureClientPort, and HTTP probes on the AdminServer.',
  ],
  'purge-off': [
    'that autopurge is off',
    'Snapshots and transaction logs fill the disk, unless something else deletes them.',
    'Unless another job deletes old files, zoo.cfg should have autopurge.purgeInterval=1. Never delete logs by hand. Before 3.6, a purge can delete the last snapshot that loads, so check the files with "vivarium open" first.',
  ],
} as const;
export type Warning = keyof typeof WARNINGS;

export const quoted = (
  { line, path }: LogLocation,
  rate?: RecurrenceRate,
): Pick<FindingText, 'evidence' | 'source'> => ({
  evidence: rate ? `Logged ${plural(rate.count, 'time')} in ${span(rate.spanMs, 'en')}: ${line}` : line,
  source: path,
});

export const en = {
  noLog: (names: string): string => `Needs the log of ${names}.`,
  restarts: {
    title: 'Members keep running',
    observed: ({ count, spanMs }: RecurrenceRate): string =>
      `It went down at least ${plural(count, 'time')} in ${span(spanMs, 'en')}.`,
    found: (name: string, path: string, { count, spanMs }: RecurrenceRate): FindingText => ({
      text: `${name} restarts again and again`,
      evidence: `It started ${plural(count, 'time')} in ${span(spanMs, 'en')}.`,
      source: path,
      consequence: 'Each restart disconnects its clients, and that of a leader stops all writes.',
      fix: 'Unless these restarts were planned, read the log entries before each start. Without an error there, the process was killed, as by a memory limit or a liveness probe: see dmesg or kubectl describe pod.',
    }),
  },
  repeatedElections: {
    title: 'Elections in the logs',
    found: (name: string, path: string, { count, spanMs }: RecurrenceRate): FindingText => ({
      text: 'Leader elections happen again and again',
      evidence: `${name} went through ${plural(count, 'election')} in ${span(spanMs, 'en')}, without a restart.`,
      source: path,
      consequence: 'Each change of the leader interrupts all writes, and clients reconnect.',
      fix: 'Unless they were planned, read the entries before each election. Look for pauses, a slow disk or lost packets on the former leaders.',
    }),
  },
  cannotLoad: {
    title: 'Members can load their data',
    noSnapshot: (v: LogLocation): FindingText => ({
      text: `${v.name} cannot start: it has transaction logs, but no snapshot`,
      ...quoted(v),
      consequence: `${out(v)} After an upgrade from 3.4 nothing is missing, because 3.4 could run without a snapshot.`,
      fix: `Check whether the logs begin with log.1 or log.100000001. Only then do they hold everything, which is the case that Apache's setting snapshot.trust.empty is for. ${OPEN}`,
    }),
    found: (v: ProblemOfKind<'cannot-load'>): FindingText => ({
      text: `${v.name} cannot load ${v.file ?? (v.part === null ? 'its data' : v.part === 'log' ? 'a transaction log' : 'a snapshot')}${v.damage === null ? '' : `: ${DAMAGES[v.damage]}`}`,
      ...quoted(v),
      consequence: out(v),
      fix: OPEN,
    }),
  },
  epochFiles: {
    title: 'Epoch files fit the data',
    found: (v: ProblemOfKind<'epoch-files'>): FindingText => ({
      text: `${v.name} cannot start: ${v.epoch === null ? `its file ${v.file} holds no epoch` : `its file ${v.file} says ${v.epoch}, but its data are of epoch ${v.atLeast}`}`,
      ...quoted(v),
      consequence: out(v),
      fix: OPEN,
    }),
    ahead: (v: ProblemOfKind<'epoch-ahead'>): FindingText => ({
      text: `${v.name} cannot join: it has accepted epoch ${v.epoch}, but the leader is in epoch ${v.leaderEpoch}`,
      ...quoted(v),
      consequence: out(v),
      fix: "The others may have lost their data, so keep this member's files. Open the folders of all members together with this command, and compare their trees.",
    }),
  },
  peerUnreachable: {
    title: 'Members reach each other',
    found: (v: LogLocation & { addresses: string; cause: keyof typeof PEER_FIXES | null }): FindingText => ({
      text: `${v.name} cannot connect to peers at ${v.addresses}`,
      ...quoted(v),
      consequence: 'A member that cannot elect or find a leader serves no clients.',
      fix:
        v.cause === null
          ? 'Check that these members run, and that the server.N lines name addresses that they listen on.'
          : PEER_FIXES[v.cause],
    }),
    inbound: (
      v: LogLocation & { target: string; address: string },
    ): Pick<FindingText, 'text' | 'consequence'> => ({
      text: `${v.name} cannot connect to ${v.target} at ${v.address}`,
      consequence: `${v.target} does not learn who leads, so it serves no clients. Of two members, the one with the higher id must open the connection.`,
    }),
  },
  oversizedTransaction: {
    title: 'Members can read every transaction',
    found: (v: LogLocation & { size: number }): FindingText => ({
      text: `${v.name} cannot read a transaction of ${bytes(v.size)}, which exceeds jute.maxbuffer`,
      ...quoted(v),
      consequence: 'Each member that receives or replays it drops out, and may not start again.',
      fix: 'The record is either that long, as after the end of a session with very many ephemeral znodes, or its length is damaged. Open the folders of all members together with this command: it tells which, and the jute.maxbuffer that every member would need.',
    }),
  },
  oversizedRequest: {
    title: 'Requests fit jute.maxbuffer',
    found: (v: LogLocation & { client: string | null; size: number; times: number }): FindingText => ({
      text: `${v.client ?? `A client of ${v.name}`} sent a request of ${bytes(v.size)}, which exceeds jute.maxbuffer`,
      evidence: `Its connection was closed ${plural(v.times, 'time')}. ${v.name} logged: ${v.line}`,
      source: v.path,
      consequence: 'The request fails with a lost connection, and so does each retry.',
      fix: 'Find out what this client writes in one request, such as a large value, a long multi or many watches, and whether it can be split. jute.maxbuffer has to be equal on all members and clients.',
    }),
  },
  laterZxid: {
    title: 'No client is ahead of the members',
    found: (v: ProblemOfKind<'later-zxid'> & { clients: number }): FindingText => ({
      text:
        v.clients === 1
          ? `${v.client} is refused, because it has seen a later zxid than ${v.name} has`
          : `Clients at ${plural(v.clients, 'address', 'addresses')} are refused, because they have seen a later zxid than the member has`,
      evidence: `${v.client} has seen ${v.seen}; ${v.name} was at ${v.last}.`,
      source: v.path,
      consequence: 'Such a client cannot connect to this member until the member reaches that zxid.',
      fix: 'Find out whether the member lost data, was restored from a backup, or replaced another ensemble. A client forgets its zxid when it restarts, and then works with the present tree.',
    }),
  },
  logWarnings: {
    title: "No known warnings in the members' logs",
    found: (kind: Warning, v: LogLocation & { ms: number }, rate?: RecurrenceRate): FindingText => {
      const [what, consequence, fix] = WARNINGS[kind];
      const length = v.ms === 0 ? '' : `, which took ${count(v.ms)} ms`;
      return { text: `${v.name} logged ${what}${length}`, ...quoted(v, rate), consequence, fix };
    },
    tlsOnPlainPort: (v: LogLocation & { hosts: readonly string[] }, rate?: RecurrenceRate): FindingText => ({
      text: `${v.name} logged repeated TLS on the plain port${v.hosts.length === 0 ? '' : ` from ${truncatedNames(v.hosts, 'en')}`}`,
      ...quoted(v, rate),
      consequence: 'That client never connects. The length in the entry is not the size of a request.',
      fix: "The client's connect string should name secureClientPort. If the members have none, the client must not use TLS.",
    }),
  },
  memberFault: {
    title: 'Members have disk space, memory and ports',
    diskFull: (v: LogLocation): FindingText => ({
      text: `${v.name} ran out of disk space`,
      ...quoted(v),
      consequence: 'A member that cannot write its transaction log stops, and may leave a damaged file.',
      fix: 'The disk needs free space. Delete no snapshot or transaction log by hand: they may be the only copy of the data, and the newest may be broken. Before 3.6, do not run zkCleanup.sh or turn on autopurge now: they can delete the last snapshot that loads.',
    }),
    outOfMemory: (v: LogLocation): FindingText => ({
      text: `${v.name} ran out of memory`,
      ...quoted(v),
      consequence: 'The member stops, or keeps running with threads that have died.',
      fix: 'Its heap (-Xmx) should hold the tree three times, and fit the memory of the machine or container. Check whether the tree or the watches grow.',
    }),
    cannotListen: (v: ProblemOfKind<'cannot-listen'>): FindingText => ({
      text: `${v.name} cannot open ${v.port === null ? 'a port' : `port ${v.port}`}: ${v.cause === 'in-use' ? 'it is in use' : 'its machine does not have that address'}`,
      ...quoted(v),
      consequence: out(v),
      fix:
        v.cause === 'in-use'
          ? 'See which process has the port; it may be this server, started twice. The AdminServer uses 8080 unless admin.serverPort is set.'
          : "Compare the member's own server.N line and clientPortAddress with the addresses of its machine. If the address is another member's, its myid file has that member's id. Behind NAT, check whether quorumListenOnAllIPs is set.",
    }),
  },
};
