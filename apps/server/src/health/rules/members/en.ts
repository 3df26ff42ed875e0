import { count, type FindingText, plural, span } from '@vivarium/base';
import { enStates, neededOf, type SeenCause, type StateName, stateClause } from '@vivarium/timeline';
import type { Stall } from '../../facts/stalls.ts';
import { LATEST, LATEST_OF_3_9, LISTED_IN } from './known-faults.ts';
import { proxyEn } from './proxy-en.ts';

const STATUS = 'srvr of each member';
const CHECK_DNS =
  'Check the spelling of the host name, and the DNS server and VPN of this machine. In Kubernetes, the name of a pod resolves only inside the cluster, and only while the pod exists.';
const KEEP_DOWN =
  'If any member has lost its files, do not start any before you have compared their folders.';
const SPLIT =
  'All members should have the same server lines, unless the connect string mixes two ensembles. Do not restart or join them yet: only one tree can stay.';
const noAnswer = ({ silent, why }: SilenceDetails): string =>
  `No answer from ${silent}${why.length === 0 ? '' : ` (${why.join('; ')})`}.`;

export interface SilenceDetails {
  readonly silent: string;
  readonly why: readonly string[];
}

const CHECK_DISK =
  'Check whether dataLogDir shares its disk with snapshots or other programs; it is fastest on a disk of its own. To see how busy the disk is, run this on that host:';
const CHECK_DISKS =
  'The usual cause is a slow disk, here or on most voters; others are overload and a leader that pauses. Run this on each host:';
const PAUSED = {
  consequence: 'Its clients wait and can lose their sessions. A leader that pauses stops all writes.',
  fix: 'Look for long garbage collections, swapping and a CPU limit. For a JVM, run this on that host:',
};
const STALLS = {
  fsync: ['An fsync on', 'mntr (fsynctime)', CHECK_DISK],
  pause: ['A pause of', 'mntr (jvm_pause_time_ms)', PAUSED.fix],
  request: ['A request to', 'srvr (latency)', CHECK_DISKS],
} as const;

type CountedCause = Exclude<SeenCause, 'deliberate'>;
export type CauseCount = readonly [cause: CountedCause, times: number];
export type CauseTexts = Record<CountedCause, { readonly seen: string; readonly fix: string }>;

const ELECTION_CAUSES: CauseTexts = {
  ended: {
    seen: stateClause(enStates, 'down', 'became', 'The leader'),
    fix: 'A leader that went down was stopped or has crashed. If that was not planned, its log says why.',
  },
  silent: {
    seen: stateClause(enStates, 'silent', 'became', 'The leader'),
    fix: 'Where a leader stopped answering, look for a pause of its process, or a failure of its host or network.',
  },
  deposed: {
    seen: 'The leader lost its followers',
    fix: 'Where a leader kept running, the logs of its followers say why they left it.',
  },
  quorumLost: {
    seen: 'The quorum was lost',
    fix: 'The page Failover names the voters that were out when the quorum was lost.',
  },
  handedOver: { seen: 'The leader handed over', fix: 'A hand-over needs no action.' },
  unseen: {
    seen: 'The cause was not seen',
    fix: 'The logs of the members have the causes that were not seen from here.',
  },
};

export const en = {
  embedded:
    'Every member should run, with no link cut. Vivarium runs these members, and the Ensemble page has their controls.',
  noLeader: {
    title: 'A leader serves',
    giveOthers: 'Add the other members to the connect string, because they may still serve. ',
    found: (
      v: SilenceDetails & { electing: string; isEnough: boolean; isUncertain: boolean },
    ): FindingText => ({
      text: v.isUncertain ? 'The observed members have no leader' : 'The ensemble has no leader',
      evidence: [v.electing && `Running but not serving: ${v.electing}.`, v.silent && noAnswer(v)]
        .filter(Boolean)
        .join(' '),
      source: STATUS,
      consequence: `Clients${v.isUncertain ? ' of these members' : ''} cannot write, and usually cannot read.`,
      fix: v.isEnough
        ? 'Enough members run, and should elect a leader within seconds of loading their data. If they do not, search their logs for "Cannot open channel", "Unreasonable length" and "Unable to load database".'
        : `A quorum of the members should run and be reachable. The log of a stopped one says why. ${KEEP_DOWN}`,
    }),
    alone: (name: string): FindingText => ({
      text: `${name} runs, but does not serve`,
      evidence: 'It answers that it is not serving requests.',
      source: 'srvr',
      consequence: 'Its clients can neither read nor write.',
      fix: 'Read the end of its log. A server answers like this while it loads its data, and while its ensemble has no leader ("Cannot open channel").',
    }),
    unreachable: (
      v: SilenceDetails & {
        isSingle: boolean;
        isUncertain: boolean;
        hasGoneDown: boolean;
        isUnresolved: boolean;
      },
    ): FindingText => ({
      text:
        v.isUncertain && !v.hasGoneDown
          ? 'The ensemble is not observed: no member is reachable from here'
          : v.isSingle
            ? `The server ${v.silent} does not answer`
            : 'No member can be reached',
      evidence: noAnswer(v),
      source: STATUS,
      consequence: v.hasGoneDown
        ? 'Clients cannot read or write, unless servers have started again out of sight.'
        : v.isUncertain
          ? 'It is not known whether clients can read and write.'
          : 'Clients with this connect string cannot read or write.',
      fix:
        v.isUnresolved && !v.hasGoneDown
          ? CHECK_DNS
          : `Check the addresses, whether the servers run, and whether this machine can connect to them.${v.isSingle ? '' : ` ${KEEP_DOWN}`}`,
    }),
  },
  maybeAtLimit: {
    text: 'The ensemble is not observed: a forwarded port may lead nowhere, or this host may be at its limit of connections',
    fix: 'Count the connections from this host; by default maxClientCnxns allows 60. "Too many connections" in the server’s log confirms that limit. If a tunnel, a proxy or Docker forwards the port, the server behind it may have stopped instead.',
  },
  twoLeaders: {
    title: 'Only one leader',
    found: (names: string) => ({
      text: 'Several members claim to be the leader',
      evidence: `${names} report the mode leader.`,
      source: STATUS,
      consequence: 'Clients may read and write different data.',
      fix: SPLIT,
    }),
  },
  notOneEnsemble: {
    title: 'The servers form one ensemble',
    shared: (name: string) => ({
      evidence: `Several servers answer at ${name}, and their mode is standalone.`,
    }),
    stray: (name: string) => ({
      text: `${name} runs standalone, outside the ensemble`,
      consequence: 'Its clients read other data, and their writes never reach the ensemble.',
    }),
    found: (names: string) => ({
      text: 'These servers do not form one ensemble',
      evidence: `The mode is standalone on ${names}.`,
      source: STATUS,
      consequence: 'Each standalone server accepts writes, and has its own data.',
      fix: SPLIT,
    }),
  },
  memberSilent: {
    title: 'All members answer',
    found: (v: {
      name: string;
      state: StateName;
      why: string | null;
      losable: number | null;
    }): FindingText => ({
      text: stateClause(enStates, v.state, 'are', v.name),
      evidence: v.why === null ? 'It was stopped.' : `The last poll failed: ${v.why}.`,
      source: 'srvr',
      consequence:
        v.losable === null
          ? 'Clients cannot use it.'
          : v.losable === 0
            ? 'If one more voter fails, nothing can be written.'
            : `Writes still work, but they stop if ${v.losable + 1} more voters fail.`,
      fix: 'Check whether this member is running, and the network to it. If it has stopped, its log says why. Do not start it on its old files if another member has lost its data since then.',
    }),
    unreachable: (isCounted: boolean) => ({
      consequence: isCounted
        ? 'At the last check the other members had not lost it, so the fault is probably between this machine and the member.'
        : 'It is not known whether it serves its clients and counts towards the quorum.',
    }),
    unresolved: (host: string) => ({ evidence: `DNS returns no address for ${host}.`, fix: CHECK_DNS }),
    missing: (n: number, names: string): FindingText => ({
      text: `${plural(n, 'follower is', 'followers are')} not in sync with the leader`,
      evidence: `The leader does not say which. Not observed from here: ${names}.`,
      source: 'zk_synced_followers in mntr',
      consequence: 'Fewer voters may fail before writes stop.',
      fix: 'Check whether these members run, from a machine that can reach them.',
    }),
  },
  notServing: {
    title: 'Running members serve',
    found: (name: string, hasLog: boolean): FindingText => ({
      text: `${name} runs, but has not joined the leader`,
      evidence: 'It does not serve writes, although the others have a leader.',
      source: 'srvr',
      consequence: 'Its clients must use other members, and it does not count for the quorum.',
      fix: `Read the end of its log and that of the leader${hasLog ? '' : ', or pass them with --server-log'}. They show whether it cannot connect, cannot read a transaction, or is receiving a snapshot.`,
    }),
  },
  noSession: {
    title: 'Vivarium has a session',
    found: (v: { step: string; server: string; kind: string; about: string | null } | null): FindingText => ({
      text: 'Vivarium cannot use a session on this ensemble',
      evidence:
        v === null
          ? 'Members serve, but no session is established.'
          : `The step "${v.step}" fails at ${v.server}: ${v.kind}${v.about === null ? '' : ` (${v.about})`}.`,
      source: 'Vivarium’s own connection',
      consequence: 'The tree cannot be read or checked. Other clients may be refused too.',
      fix:
        v?.step === 'resolve'
          ? CHECK_DNS
          : 'Check the address, the TLS settings and the login of this connection, and maxClientCnxns for this host.',
    }),
  },
  leaderChanges: {
    title: 'Leader changes',
    summary: (n: number, ms: number) => `${n} in ${span(ms, 'en')}`,
    found: (n: number, limit: number, causes: readonly CauseCount[]): FindingText => ({
      text: `${plural(n, 'election')} in 10 minutes`,
      evidence: `${causes.map(([cause, times]) => `${ELECTION_CAUSES[cause].seen} ${times === 1 ? 'once' : `${times} times`}.`).join(' ')} The limit is ${limit}.`,
      source: 'recorded elections',
      consequence: 'Each election interrupts all writes, and clients reconnect.',
      fix: causes.map(([cause]) => ELECTION_CAUSES[cause].fix).join(' '),
    }),
  },
  lag: {
    title: 'Followers keep up',
    found: (name: string, txns: number, tolerated: number): FindingText => ({
      text: `${name} is ${plural(txns, 'transaction')} behind the leader`,
      evidence: `At the current write rate, up to ${count(tolerated)} would be normal.`,
      source: 'zxid of each member',
      consequence: 'Its clients read stale data.',
      fix: 'Check its disk, and its network to the leader.',
    }),
  },
  stall(v: Stall & { name: string }): FindingText {
    const [what, source, fix] = STALLS[v.kind];
    return {
      text: `${what} ${v.name} ${v.isEstimate ? 'may have taken about' : 'took'} ${count(v.ms)} ms${v.withinMs === null ? ', at an unknown time' : ''}`,
      evidence: [
        v.withinMs === null
          ? 'It is the longest that the member has measured, and may be long ago. Its log or a longer watch shows whether it recurs.'
          : `It happened within the last ${span(v.withinMs, 'en')}.`,
        ...(v.isEstimate ? ['The estimate comes from a sum of times, so it may be many shorter waits.'] : []),
      ].join(' '),
      source,
      consequence: 'Clients that wait this long can lose their connections and their sessions.',
      fix,
    };
  },
  slowDisk: {
    title: 'Disk sync time',
    tooFew: (name: string, ms: number) =>
      `${name} averages ${count(ms)} ms, but has too few recent writes to judge.`,
    found: (v: { name: string; ms: number; n: number; spanMs: number; limit: number }): FindingText => ({
      text: `The disk of ${v.name} is slow: an fsync takes ${count(v.ms)} ms`,
      evidence: `That is the average of ${plural(v.n, 'sync')} in ${span(v.spanMs, 'en')}; the limit is ${count(v.limit)} ms.`,
      source: 'mntr (fsynctime)',
      consequence: 'Writes wait whenever the quorum needs this member, and sessions may expire.',
      fix: CHECK_DISK,
    }),
  },
  memberPauses: {
    title: 'Pauses',
    measuring: (name: string) => `The pauses of ${name} are known after its next answer to mntr.`,
    off: (name: string) => `The pause monitor is off on ${name}.`,
    lateOnce: (name: string) => `${name} has answered late once.`,
    monitored: (v: {
      name: string;
      percent: number;
      pausedMs: number;
      spanMs: number;
      longestMs: number | null;
    }): FindingText => ({
      text: `${v.name} pauses: it stood still for ${count(v.percent)} % of the time`,
      evidence: `It was paused for ${count(v.pausedMs)} ms in ${span(v.spanMs, 'en')}.${
        v.longestMs === null ? '' : ` Its longest pause since its start took ${count(v.longestMs)} ms.`
      }`,
      source: 'mntr (jvm_pause_time_ms)',
      ...PAUSED,
    }),
    late: (name: string, n: number, longestMs: number): FindingText => ({
      text: `${name} pauses, or the network to it stalls`,
      evidence: `It answered late ${plural(n, 'time')} within 2 min, after up to ${count(longestMs)} ms or more, and promptly otherwise.`,
      source: 'time to answer srvr',
      ...PAUSED,
    }),
    allLate: (ms: number): FindingText => ({
      text: 'All members answered late: they paused, or the network from Vivarium to them stalled',
      evidence: `Within the last 2 min, each answered at least ${count(ms)} ms later than usual.`,
      source: 'time to answer srvr',
      consequence: 'If the members paused, their clients waited too, and may have lost their sessions.',
      fix: 'Set jvm.pause.monitor=true, which tells a pause from a slow network. Check what the members share, such as a host or a storage system.',
    }),
  },
  slowRequests: {
    title: 'Request latency',
    found: (name: string, ms: number, limit: number): FindingText => ({
      text: `Requests at ${name} are slow: an estimated ${count(ms)} ms each`,
      evidence: `Requests were waiting in most polls; the limit is ${count(limit)} ms. Its fsync time is not known.`,
      source: 'srvr (latency, outstanding)',
      consequence: 'Its clients wait, and their sessions may expire.',
      fix: CHECK_DISKS,
    }),
  },
  configDrift: {
    title: 'Same settings',
    found: (
      name: string,
      drifts: readonly { name: string; own: string; usual: string; others: string }[],
    ): FindingText => ({
      text: `The configuration of ${name} differs: ${drifts.map((each) => each.name).join(', ')}`,
      evidence: drifts.map((v) => `${v.name} is ${v.own}, but ${v.usual} on ${v.others}.`).join(' '),
      source: drifts.some((each) => each.name === 'heap') ? 'conf, envi' : 'conf',
      consequence:
        'Timeouts and limits change when a client moves to this member, or when it becomes the leader.',
      fix: `All members should have the same value. Find out which one is intended. If ${name} has the higher limit, its clients may rely on it.`,
    }),
  },
  badVersion: {
    title: 'Server version',
    passed: (release: string) => `${release}, by the list of ${LISTED_IN}`,
    unlisted: (names: string) => `The list of known faults covers only Apache ZooKeeper, not ${names}.`,
    found: (v: {
      names: string;
      release: string;
      losesData: boolean;
      newer: string | null;
      isUnsupported: boolean;
      cves: readonly string[];
    }): FindingText => ({
      text: `Version ${v.release} on ${v.names} ${
        v.losesData
          ? 'may lose data'
          : v.newer !== null
            ? `is older than ${v.newer} on other members`
            : v.isUnsupported
              ? 'has reached its end of life'
              : 'may be vulnerable'
      }`,
      evidence: [
        v.losesData && 'It has the bug ZOOKEEPER-4925.',
        v.newer !== null && `The versions are mixed; the newest is ${v.newer}.`,
        v.isUnsupported && 'Apache no longer supports this release line.',
        v.cves.length > 0 && `It may be affected by ${v.cves.join(', ')}.`,
        'Vendors backport fixes, and most faults need a certain feature.',
      ]
        .filter(Boolean)
        .join(' '),
      source: `srvr; list of known faults of ${LISTED_IN}`,
      consequence: v.losesData
        ? 'A member may miss transactions, and serve other data than the rest.'
        : v.newer !== null
          ? 'Features and fixes depend on which member serves a client, and on which one leads.'
          : 'Known faults stay open until you upgrade.',
      fix: `The newest release on Vivarium’s list of ${LISTED_IN} is ${LATEST}, or ${LATEST_OF_3_9} without Java 17; there may be a later one. Read its release notes, and Apache’s Upgrade FAQ: from 3.4 and 3.5, an upgrade can need further steps.`,
    }),
  },
  ...proxyEn,
  sharedAddress: {
    title: 'One address for each member',
    found: (address: string): FindingText => ({
      text: `Several servers answer at ${address}`,
      evidence: 'Its answers come from different servers, as behind a load balancer or a DNS name.',
      source: 'srvr',
      consequence: 'Vivarium cannot tell these servers apart, so the fault of one can go unnoticed.',
      fix: 'List the address of each member in the connect string. In Kubernetes, use the pods’ names in the headless service.',
    }),
  },
  outstanding: {
    title: 'Waiting requests',
    found: (name: string, n: number, limit: number): FindingText => ({
      text: `${name} has ${plural(n, 'outstanding request')}`,
      evidence: `The queue stays above the limit of ${count(limit)}.`,
      source: 'srvr',
      consequence: 'Its clients wait longer than usual.',
      fix: 'Look for a client that sends too much, and check the disk and the CPU of the member.',
    }),
  },
  openFiles: {
    title: 'Open files',
    found: (v: { name: string; open: number; most: number; percent: number }): FindingText => ({
      text: `${v.name} uses ${count(v.percent)} % of its file descriptors`,
      evidence: `${count(v.open)} of ${count(v.most)} are open.`,
      source: 'mntr',
      consequence: 'When they run out, it accepts no clients and cannot start a new log.',
      fix: `Look for leaked connections on the Sessions page. If there are none, the limit of open files (ulimit -n, or LimitNOFILE of systemd) should be at least ${2 * v.most}.`,
    }),
  },
  certificate: {
    title: 'Certificates',
    found: (name: string, days: number, end: string): FindingText => ({
      text: `The certificate of ${name} ${days < 0 ? 'has expired' : `expires in ${plural(days, 'day')}`}`,
      evidence: `Its validity ends at ${end}.`,
      source: 'TLS certificate',
      consequence: 'Clients and members refuse TLS connections with an expired certificate.',
      fix: 'Check whether its issuer has a newer one. If the key store already has it, check whether the process has read the store since.',
    }),
  },
  memberSetUp: {
    title: 'Same server list',
    lists: (v: {
      name: string;
      seers: string;
      sid: number;
      theirs: string | null;
      ours: string | null;
      sizes: { theirs: number; ours: number } | null;
    }): FindingText => ({
      text: `The configurations disagree about server ${v.sid}`,
      evidence: `${v.name} has ${v.theirs ?? 'no such line'}, but ${v.seers} ${v.seers.includes(', ') ? 'have' : 'has'} ${v.ours ?? 'no such line'}.${v.sizes === null ? '' : ` ${v.name} lists ${v.sizes.theirs} servers, not ${v.sizes.ours}.`}`,
      source: 'server list of each member',
      consequence: 'The members may count the quorum differently, so an election can fail or split them.',
      fix: 'Compare the server lines of all members, and find out which list is intended. If a member has served in another quorum, it has writes that are lost when it joins this one.',
    }),
    sidTwice: (sid: number, seers: string): FindingText => ({
      text: `Two servers use the id ${sid}`,
      evidence: `Seen by ${seers}.`,
      source: 'configuration of each member',
      consequence: 'They displace each other, and count as one voter.',
      fix: 'Compare the file myid of each server with its own server.N line. A copied disk or image brings the id of its source.',
    }),
    refused: (at: string, seers: string, why: string): FindingText => ({
      text: `The member at ${at} and the others refuse each other`,
      evidence: `${seers}: ${why}.`,
      source: 'the members’ own reports',
      consequence: 'That member cannot take part in the quorum.',
      fix: 'Compare the certificates, trust stores and logins that the members use on the quorum ports.',
    }),
  },
  evenVoters: {
    title: 'Odd number of voters',
    found: (voters: number): FindingText => ({
      text: `The ensemble has an even number of voters: ${voters}`,
      evidence: `It survives the loss of ${voters - neededOf(voters)}, as it would with ${voters - 1}.`,
      source: 'server list',
      consequence: 'The extra voter adds no safety, and each write waits for one more member.',
      fix: 'Check the server lines: a voter may be missing, or one may have been meant as an observer. Three or five voters are usual.',
    }),
  },
  audit: {
    title: 'Audit log',
    found: {
      text: 'The audit log cannot be written',
      evidence: 'Vivarium’s data folder is full, missing or read-only.',
      source: 'Vivarium’s data folder',
      consequence: 'Vivarium refuses all writes. Other clients are not affected.',
      fix: 'Check the free space and the permissions of that folder. Vivarium accepts writes again as soon as it can write there.',
    },
  },
};
