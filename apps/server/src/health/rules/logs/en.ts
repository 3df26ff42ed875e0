import { bytes, count, type FindingText, plural, span } from '@vivarium/base';
import type { LogProblem } from '../../../source/server-logs/log-event.ts';
import type { RecurrenceRate } from '../../../source/server-logs/recurrence.ts';
import { truncatedNames } from '../clients/truncated-names.ts';

/** The member's name or else its log, the log, and the entry. */
export type LogLocation = Readonly<Record<'name' | 'path' | 'line', string>> & {
  /** Set if no known member serves. */
  readonly isOutage?: boolean;
};
type ProblemOfKind<Kind> = LogLocation & Extract<LogProblem, { kind: Kind }>;

const out = ({ isOutage }: LogLocation): string =>
  isOutage
    ? 'No known member is serving requests, so clients cannot use them.'
    : 'The member is not serving requests, so the ensemble can tolerate one fewer failure.';
const OPEN =
  'Do not delete any files. Use this command to open the data directories of all members together. It identifies the corrupt file and the newest intact copy.';
const DAMAGES = {
  truncated: 'the file is truncated',
  checksum: 'a checksum does not match',
  header: 'its header is corrupt',
  oversized: 'a record is too large',
  missing: 'data is missing',
  length: 'a record length is corrupt',
};
const PEER_FIXES = {
  unresolved:
    'The hostname does not resolve. Check the server.N line and DNS. In Kubernetes, check that the headless service sets publishNotReadyAddresses.',
  refused:
    'Nothing is listening at that address. Check whether that member is running. If it is, check which address it is listening on: it uses the address in its own server.N line unless quorumListenOnAllIPs is set.',
  timeout:
    'That address is not responding. Check that the machine is running and that firewalls and network policies allow the quorum and election ports.',
  'no-route':
    'A firewall is rejecting the connection, or there is no route to the host. Check that firewalls allow the quorum and election ports, that the machine is running, and that it still has the address in the server.N line.',
};

/** The logged problem, its consequence, and the fix. */
const WARNINGS = {
  'digest-mismatch': [
    'a digest mismatch with the leader',
    'Its clients may be reading incorrect data.',
    'Run vivarium doctor or click Check now to compare znodes across members and identify the member that differs.',
  ],
  'snapshot-skipped': [
    'a corrupt snapshot',
    'The member now depends on an older snapshot and all transaction logs written since.',
    'Check the disk, and do not purge any files until the member has written a new snapshot.',
  ],
  'slow-fsync': [
    'a slow fsync',
    'Writes are delayed whenever the quorum depends on this member, and long delays disconnect clients.',
    'Check whether dataLogDir shares its disk with snapshots or other programs.',
  ],
  pause: [
    'a process pause',
    'Requests are delayed, and a long pause can expire sessions or trigger an election.',
    'Check for garbage collection pauses, swapping, or CPU throttling.',
  ],
  'too-many-connections': [
    'too many connections',
    'New connections are being rejected.',
    'Look for clients that are never closed or for many clients behind one address. The limit is maxClientCnxns per host, or maxCnxns across all hosts.',
  ],
  'session-expired': [
    'an expired session',
    'The session’s ephemeral znodes were deleted, so the client lost its locks and roles.',
    'This is normal after a client crash. Otherwise, check the client for pauses or network problems.',
  ],
  'tls-failed': [
    'a failed TLS handshake',
    'That client or member cannot connect.',
    'Check that the client or member uses TLS on this port and that each side trusts the other’s certificate.',
  ],
  'wrong-protocol': [
    'a connection using the wrong protocol',
    'The connection was closed. The length in the log entry is not an actual request size.',
    'Identify the sender. TLS clients must use secureClientPort, and HTTP probes must use the AdminServer.',
  ],
  'purge-off': [
    'that autopurge is disabled',
    'Snapshots and transaction logs will fill the disk unless something else deletes them.',
    'Unless another job deletes old files, zoo.cfg needs autopurge.purgeInterval=1. On versions before 3.6, check the files with "vivarium open" before you enable autopurge, because a purge can delete the last valid snapshot. Never delete transaction logs manually.',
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
  noLog: (names: string): string => `Requires the server log from ${names}.`,
  restarts: {
    title: 'Members are not restarting',
    observed: ({ count, spanMs }: RecurrenceRate): string =>
      `It went down at least ${plural(count, 'time')} in ${span(spanMs, 'en')}.`,
    found: (name: string, path: string, { count, spanMs }: RecurrenceRate): FindingText => ({
      text: `${name} keeps restarting`,
      evidence: `It started ${plural(count, 'time')} in ${span(spanMs, 'en')}.`,
      source: path,
      consequence:
        'Each restart disconnects the member’s clients, and a leader restart interrupts all writes.',
      fix: 'If these restarts were not planned, check the log entries before each startup. If there is no error, the process was killed, for example by a memory limit or liveness probe. Check dmesg or kubectl describe pod.',
    }),
  },
  repeatedElections: {
    title: 'Elections in the logs',
    found: (name: string, path: string, { count, spanMs }: RecurrenceRate): FindingText => ({
      text: 'Leader elections keep recurring',
      evidence: `${name} went through ${plural(count, 'election')} in ${span(spanMs, 'en')} without restarting.`,
      source: path,
      consequence: 'Each leader change interrupts all writes and forces clients to reconnect.',
      fix: 'If the elections were not planned, check the log entries before each one. Look for pauses, a slow disk, or packet loss on the previous leaders.',
    }),
  },
  cannotLoad: {
    title: 'Members can load their data',
    noSnapshot: (v: LogLocation): FindingText => ({
      text: `${v.name} cannot start: it has transaction logs but no snapshot`,
      ...quoted(v),
      consequence: `${out(v)} If this follows an upgrade from 3.4, no data is missing, because 3.4 could run without a snapshot.`,
      fix: `Check whether the transaction logs begin with log.1 or log.100000001. Only then do they contain the full history, which is the case that Apache’s snapshot.trust.empty setting is meant for. ${OPEN}`,
    }),
    found: (v: ProblemOfKind<'cannot-load'>): FindingText => ({
      text: `${v.name} cannot load ${v.file ?? (v.part === null ? 'its data' : v.part === 'log' ? 'a transaction log' : 'a snapshot')}${v.damage === null ? '' : `: ${DAMAGES[v.damage]}`}`,
      ...quoted(v),
      consequence: out(v),
      fix: OPEN,
    }),
  },
  epochFiles: {
    title: 'Epoch files match the data',
    found: (v: ProblemOfKind<'epoch-files'>): FindingText => ({
      text: `${v.name} cannot start: ${v.epoch === null ? `its ${v.file} file does not contain an epoch` : `its ${v.file} file contains ${v.epoch}, but its data is from epoch ${v.atLeast}`}`,
      ...quoted(v),
      consequence: out(v),
      fix: OPEN,
    }),
    ahead: (v: ProblemOfKind<'epoch-ahead'>): FindingText => ({
      text: `${v.name} cannot join: it has accepted epoch ${v.epoch}, but the leader is in epoch ${v.leaderEpoch}`,
      ...quoted(v),
      consequence: out(v),
      fix: 'Keep this member’s files, because the other members may have lost their data. Use this command to open the data directories of all members together and compare their trees.',
    }),
  },
  peerUnreachable: {
    title: 'Members can reach each other',
    found: (v: LogLocation & { addresses: string; cause: keyof typeof PEER_FIXES | null }): FindingText => ({
      text: `${v.name} cannot connect to peers at ${v.addresses}`,
      ...quoted(v),
      consequence: 'A member that cannot elect or find a leader cannot serve clients.',
      fix:
        v.cause === null
          ? 'Check that these members are running and listening on the addresses in the server.N lines.'
          : PEER_FIXES[v.cause],
    }),
    inbound: (
      v: LogLocation & { target: string; address: string },
    ): Pick<FindingText, 'text' | 'consequence'> => ({
      text: `${v.name} cannot connect to ${v.target} at ${v.address}`,
      consequence: `${v.target} cannot discover the leader, so it cannot serve clients. Between any two members, the one with the higher ID must open the connection.`,
    }),
  },
  oversizedTransaction: {
    title: 'Members can read every transaction',
    found: (v: LogLocation & { size: number }): FindingText => ({
      text: `${v.name} cannot read a transaction of ${bytes(v.size)}, which exceeds jute.maxbuffer`,
      ...quoted(v),
      consequence:
        'Every member that receives or replays this transaction drops out of the quorum and may fail to start again.',
      fix: 'Either the record really is that large (for example, after a session with a very large number of ephemeral znodes ends) or its length field is corrupt. Use this command to open the data directories of all members together. It shows which case applies and the jute.maxbuffer value that every member would need.',
    }),
  },
  oversizedRequest: {
    title: 'Requests are within jute.maxbuffer',
    found: (v: LogLocation & { client: string | null; size: number; times: number }): FindingText => ({
      text: `${v.client ?? `A client of ${v.name}`} sent a request of ${bytes(v.size)}, which exceeds jute.maxbuffer`,
      evidence: `Its connection was closed ${plural(v.times, 'time')}. ${v.name} logged: ${v.line}`,
      source: v.path,
      consequence: 'The request fails with a connection loss, and so does every retry.',
      fix: 'Find out what this client sends in a single request, such as a large value, a long multi, or many watches, and whether it can be split up. jute.maxbuffer must be the same on all members and clients.',
    }),
  },
  laterZxid: {
    title: 'No client is ahead of the members',
    found: (v: ProblemOfKind<'later-zxid'> & { clients: number }): FindingText => ({
      text:
        v.clients === 1
          ? `${v.client} is being rejected because it has seen a newer zxid than ${v.name} has`
          : `Clients at ${plural(v.clients, 'address', 'addresses')} are being rejected because they have seen a newer zxid than the member has`,
      evidence: `${v.client} has seen ${v.seen}; ${v.name} was at ${v.last}.`,
      source: v.path,
      consequence: 'Affected clients cannot connect to this member until it reaches that zxid.',
      fix: 'Find out whether the member lost data, was restored from a backup, or replaced another ensemble. A restarted client forgets its last zxid and then uses the current tree.',
    }),
  },
  logWarnings: {
    title: 'No known warnings in the members’ logs',
    found: (kind: Warning, v: LogLocation & { ms: number }, rate?: RecurrenceRate): FindingText => {
      const [what, consequence, fix] = WARNINGS[kind];
      const length = v.ms === 0 ? '' : ` that took ${count(v.ms)} ms`;
      return { text: `${v.name} logged ${what}${length}`, ...quoted(v, rate), consequence, fix };
    },
    tlsOnPlainPort: (v: LogLocation & { hosts: readonly string[] }, rate?: RecurrenceRate): FindingText => ({
      text: `${v.name} logged repeated TLS connections to the plaintext port${v.hosts.length === 0 ? '' : ` from ${truncatedNames(v.hosts, 'en')}`}`,
      ...quoted(v, rate),
      consequence:
        'That client can never connect. The length in the log entry is not an actual request size.',
      fix: 'Use secureClientPort in the client’s connect string. If the members do not have one, the client cannot use TLS.',
    }),
  },
  memberFault: {
    title: 'Members have enough disk space and memory and can open their ports',
    diskFull: (v: LogLocation): FindingText => ({
      text: `${v.name} ran out of disk space`,
      ...quoted(v),
      consequence: 'A member that cannot write its transaction log shuts down and may leave a corrupt file.',
      fix: 'Free up disk space, but do not delete snapshots or transaction logs manually: they may be the only copy of the data, and the newest ones may be corrupt. On versions before 3.6, do not run zkCleanup.sh or enable autopurge now, because they can delete the last valid snapshot.',
    }),
    outOfMemory: (v: LogLocation): FindingText => ({
      text: `${v.name} ran out of memory`,
      ...quoted(v),
      consequence: 'The member either shuts down or keeps running with dead threads.',
      fix: 'Check that the heap (-Xmx) is at least three times the size of the tree and fits in the machine’s or container’s memory. Also check whether the tree or the watch count is growing.',
    }),
    cannotListen: (v: ProblemOfKind<'cannot-listen'>): FindingText => ({
      text: `${v.name} cannot open ${v.port === null ? 'a port' : `port ${v.port}`}: ${v.cause === 'in-use' ? 'it is already in use' : 'the address does not belong to its machine'}`,
      ...quoted(v),
      consequence: out(v),
      fix:
        v.cause === 'in-use'
          ? 'Check which process is using the port; it may be a second instance of this server. The AdminServer uses port 8080 unless admin.serverPort is set.'
          : 'Compare the member’s own server.N line and clientPortAddress with its machine’s addresses. If the address belongs to another member, the myid file contains that member’s ID. Behind NAT, check whether quorumListenOnAllIPs is set.',
    }),
  },
};
