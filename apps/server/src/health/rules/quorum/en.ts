import { count, type FindingText, plural, span } from '@vivarium/base';

export type JoinFailure = 'connect' | 'handshake' | 'no-answer' | 'too-slow' | 'copy';

export interface LogEvidence {
  readonly name: string;
  readonly path: string;
  readonly line: string;
  readonly times: number;
  readonly address: string | null;
  readonly tookMs: number | null;
  readonly limitMs: number | null;
}

const OUT = 'It serves no clients and does not count for the quorum. Each copy also loads the leader.';
/** The cause, and what to look at. */
const FAILURES: Readonly<Record<JoinFailure, readonly [string, string]>> = {
  connect: [
    'it cannot connect to the leader’s quorum port',
    'Check that the leader listens at the address in its server.N line, and that firewalls allow the quorum port as well as the election port.',
  ],
  handshake: [
    'the connection ends before the leader sends data',
    'Read the leader’s log at the same time. Usual causes are a leader without a quorum, a proxy in between, and different settings for TLS or SASL.',
  ],
  'no-answer': [
    'its attempts time out before the leader answers',
    'Check the network between this member and the leader’s quorum port for packet loss, a firewall that drops packets, or a stalled proxy. If the network is fine, check whether the leader is pausing.',
  ],
  'too-slow': [
    'copying the data takes longer than initLimit allows',
    'Compare the size of the newest snapshot with the speed of the network and of this member’s disk. initLimit × tickTime on the leader must cover the whole copy.',
  ],
  copy: [
    'copying the data breaks off',
    'The exception says why. If it only reports a closed connection, read the leader’s log at the same time, and check what lies between the two.',
  ],
};
const ELECTION =
  'It works for now. If the leader fails, the remaining members may be unable to elect another.';
const LISTENER =
  'Check on that host at which address ZooKeeper listens. It binds the address to which the name in its own server.N line resolves there, often 127.0.1.1 from /etc/hosts.';
const WHO = 'Votes go to the wrong server, so an election can fail.';
const COMPARE = 'Compare the file myid and the server.N lines on all members.';

export const en = {
  joinLoop: {
    title: 'Members join the leader and stay',
    noLog: (name: string): string =>
      `Needs the log of ${name}. Search it for "Exception when following the leader".`,
    logged: (failure: JoinFailure, v: LogEvidence): FindingText => ({
      text: `${v.name} keeps trying to join: ${FAILURES[failure][0]}`,
      evidence: [
        `At least ${plural(v.times, 'attempt')} in a row failed.`,
        v.address !== null && `The last one dialled ${v.address}.`,
        v.tookMs !== null && `The last copy ended after ${span(v.tookMs, 'en')}.`,
        failure === 'too-slow' && v.limitMs !== null && `initLimit allows ${span(v.limitMs, 'en')}.`,
        v.line,
      ]
        .filter(Boolean)
        .join(' '),
      source: v.path,
      consequence: OUT,
      fix: FAILURES[failure][1],
    }),
    counted: (v: {
      name: string;
      snapshots: number;
      diffs: number;
      spanMs: number;
      everyMs: number;
      limitMs: number | null;
      isAtLimit: boolean;
    }): FindingText => ({
      text: `${v.name} keeps trying to join${v.isAtLimit ? ': copying the data probably takes longer than initLimit allows' : ', and fails each time'}`,
      evidence: `While only this member was out, the leader sent ${plural(v.snapshots, 'snapshot')} and ${plural(v.diffs, 'diff')} in ${span(v.spanMs, 'en')}.${
        v.isAtLimit
          ? ` That is one about every ${span(v.everyMs, 'en')}; initLimit allows ${span(v.limitMs ?? 0, 'en')}.`
          : ''
      }`,
      source: 'mntr of the leader (snap_count, diff_count)',
      consequence: OUT,
      fix: v.isAtLimit
        ? FAILURES['too-slow'][1]
        : 'Its log says why: search it for "Exception when following the leader", or pass it with --server-log.',
    }),
    dropped: (v: { name: string; times: number; line: string | null; path: string }): FindingText => ({
      text: `${v.name} keeps losing the leader and joining again`,
      evidence: `That happened ${plural(v.times, 'time')} within 10 min, under the same leader.${v.line === null ? '' : ` ${v.line}`}`,
      source: v.line === null ? 'mntr (looking_count)' : v.path,
      consequence: 'Each time, its clients lose their connections, and the quorum has one member fewer.',
      fix: 'A member that does not answer within syncLimit × tickTime is dropped. Check it for pauses and a slow disk, and check its network to the leader.',
    }),
  },
  stalledWrites: {
    title: 'Writes are committed',
    found: (v: { from: number; to: number; ms: number }): FindingText => ({
      text: 'The members serve, but commit nothing',
      evidence: `No zxid has changed for ${span(v.ms, 'en')}, while the waiting requests rose from ${count(v.from)} to ${count(v.to)}.`,
      source: 'srvr (zxid, outstanding)',
      consequence: 'Writes and new sessions hang, although health checks pass.',
      fix: 'Check whether the disk of the leader or of most voters hangs, and read the leader’s log. If the server list was just changed by restarts, check the release: ZOOKEEPER-3829 has this effect, and is fixed in 3.5.9 and 3.6.2.',
    }),
  },
  nextElection: {
    title: 'Members could elect another leader',
    untested: (names: string): string =>
      `Vivarium cannot test the election port of ${names} from here: it does not know the port, or a firewall, a tunnel or a proxy lies in between.`,
    byPeer: (v: Readonly<Record<'name' | 'peer' | 'path' | 'line', string>>): FindingText => ({
      text: `${v.peer} cannot connect to the election port of ${v.name}`,
      evidence: `${v.name} was serving when this was logged: ${v.line}`,
      source: v.path,
      consequence: ELECTION,
      fix: `Check DNS and the firewalls between the two. ${LISTENER}`,
    }),
    cannotLead: (v: Readonly<Record<'name' | 'at' | 'path', string>>): FindingText => ({
      text: `${v.name} cannot lead: it could not open its quorum port`,
      evidence: `When it was last elected, it could not listen at ${v.at}.`,
      source: v.path,
      consequence: 'It works as a follower. An election that it wins fails, and must be repeated.',
      fix: 'Check that the address in its own server.N line belongs to its machine, and that no other process has the port.',
    }),
    onLoopback: (v: Readonly<Record<'name' | 'at' | 'path', string>>): FindingText => ({
      text: `The election port of ${v.name} is open only to its own machine`,
      evidence: `It listens at ${v.at}, but its peers run elsewhere.`,
      source: v.path,
      consequence: ELECTION,
      fix: LISTENER,
    }),
    refuses: (v: { name: string; at: string; open: number; isSure: boolean }): FindingText => ({
      text: `The election port of ${v.name} refuses ${v.isSure ? 'connections' : 'Vivarium, and perhaps its peers too'}`,
      evidence: `Its peers dial ${v.at}. Vivarium can connect to that port of ${plural(v.open, 'other voter')}.${v.isSure ? '' : ' A firewall on that host could also be the cause.'}`,
      source: 'a connection to each election port',
      consequence: ELECTION,
      fix: LISTENER,
    }),
  },
  memberIdentity: {
    title: 'Members agree on who is who',
    twice: (sid: number, names: string): FindingText => ({
      text: `Several members have the myid ${sid}`,
      evidence: `${names} each call themselves server ${sid}.`,
      source: 'conf, the members’ logs',
      consequence: 'They displace each other, and count as one voter.',
      fix: `${COMPARE} A copied disk or image brings the myid of its origin along.`,
    }),
    sameAddress: (v: { name: string; sid: number; twin: number; at: string }): FindingText => ({
      text: `${v.name} lists servers ${v.sid} and ${v.twin} at the same address`,
      evidence: `Both lines name the election port ${v.at}.`,
      source: 'conf',
      consequence: WHO,
      fix: COMPARE,
    }),
    dialsItself: (v: { name: string; sid: number; at: string }): FindingText => ({
      text: `${v.name} takes itself for server ${v.sid}`,
      evidence: `Its line server.${v.sid} names ${v.at}, which is right only in a member’s own line.`,
      source: 'conf',
      consequence: WHO,
      fix: COMPARE,
    }),
    swapped: (v: { name: string; sid: number; other: string; listed: number }): FindingText => ({
      text: `${v.name} has the myid of another member`,
      evidence: `Its myid is ${v.sid}, but server.${v.sid} names the host of ${v.other}. Its own host is in server.${v.listed}.`,
      source: 'conf',
      consequence: WHO,
      fix: COMPARE,
    }),
  },
};
