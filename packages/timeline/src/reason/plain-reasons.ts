import { foreignProtocolOf } from './foreign-protocol.ts';
import type { Reason, ReasonTexts } from './reason.ts';

const PROXY_FAULTS = {
  down: 'is not responding',
  'not-socks': 'does not speak SOCKS5',
  login: 'rejected the credentials',
};

/**
 * Reasons whose `cause` text is displayed as it is. Leaving them out keeps this file small, because it is part of the
 * page's initial download.
 */
type ClearCode =
  | 'quoted'
  | 'connectionFailed'
  | 'notForwarded'
  | 'notWhitelisted'
  | 'notInAllowList'
  | 'statusBlocked'
  | 'membersUnknown'
  | 'singleServer'
  | 'electionPortClosed'
  | 'electionPortGarbled'
  | 'leaderClosed'
  | 'tapBehind'
  | 'tapTooSlow'
  | 'copyTooSlow'
  | 'started'
  | 'paused'
  | 'resumed'
  | 'restarted'
  | 'statusPoll'
  | 'seenByProbe'
  | 'leaderElected'
  | 'noLeaderFound'
  | 'treeReplaced'
  | 'epochEstablished'
  | 'diskFailed'
  | 'storageFailed'
  | 'membersChanged'
  | 'leaderGone'
  | 'handedOver'
  | 'proposalGap'
  | 'wrongPacket'
  | 'readsTooSlowly'
  | 'electionPortError'
  | 'tlsClosed'
  | 'tlsFailed'
  | 'certificateMissing'
  | 'certificateExpired'
  | 'certificateNotYetValid'
  | 'certificateRejected'
  | 'certificateOfOther'
  | 'loginFailed'
  | 'clientClosed'
  | 'authenticationRequired'
  | 'notServingClients'
  | 'sessionMoved'
  | 'sessionClosed'
  | 'sessionExpired'
  | 'noRequestHeader'
  | 'notForClients'
  | 'authenticationFailed'
  | 'malformedAuthentication'
  | 'malformedConnectRequest';

/**
 * The English texts that the page and the logs show. Those in an event's `cause` cannot be reworded, because earlier
 * releases parse them. A new reason needs an entry here or in `ClearCode`.
 */
const PLAIN: Omit<ReasonTexts, ClearCode | keyof typeof PREFIXES> = {
  malformedPacket: ({ error }) => `received an invalid packet: ${error}`,
  tapFailed: ({ error }) => `the tap could not process data from the leader: ${error}`,
  historyFailed: ({ error }) => `history recording stopped because a write failed: ${error}`,
  startFailed: ({ error }) => `the member could not start: ${error}`,
  memberFailed: ({ error }) => `the member stopped after an error: ${error}`,
  historySetAside: ({ error }) => `the corrupt history was moved aside and a new one was started: ${error}`,

  nothingListens: ({ at, podStatus }) =>
    `nothing is listening on ${at}${podStatus ? ` (pod status: ${podStatus})` : ''}`,
  otherProgram: ({ at }) => `another program is listening on ${at}`,
  closedUnanswered: ({ at }) => `${at} closed the connection without responding`,
  slowAdmin: ({ at }) => `the AdminServer at ${at} is responding slowly; Vivarium will retry`,
  noVersion: () => 'the srvr response does not start with a version',
  noLine: ({ line }) => `the srvr response has no valid "${line}" line`,
  noAnswer: ({ at, withinMs }) => `${at} did not respond within ${withinMs} ms`,
  notServing: ({ at }) => `${at} is running but not serving requests`,
  noConnection: ({ at, withinMs }) => `${at} did not accept a connection within ${withinMs} ms`,
  answerTooLong: ({ at, command, maxBytes }) =>
    `the ${command} response from ${at} exceeds ${maxBytes} bytes`,
  proxyFailed: ({ at, fault }) => `the proxy ${at} ${PROXY_FAULTS[fault]}`,
  unknownToKeeper: ({ command }) => `ClickHouse Keeper does not support ${command}`,
  unheardByLeader: ({ at, seconds }) =>
    `the leader has not heard from ${at}${seconds === null ? '' : ` for ${seconds} s`}`,
  notAsked: ({ command }) => `${command} was not sent: the member is not responding to srvr`,
  memberNotPolled: () => 'Vivarium has no working address for it',
  memberStopped: () => 'the member is not running',
  watchesIncomplete: () =>
    'child watches are not listed and recursive ones are not marked, so more sessions may be notified',
  serverIdKnown: () => 'its server ID has been identified',

  noConfiguration: () => 'the servers report no configuration: they are standalone or not responding yet',
  sslQuorum: () => 'the members use TLS between them (sslQuorum), which the probe and the tap do not support',
  notZooKeeper: () => 'no member responds like a ZooKeeper server',
  noQuorumPort: () => 'the voters’ quorum ports are unknown',
  idsNeedServing: ({ at }) =>
    `waiting for ${at.join(', ')}: a member reports its configuration and server ID only while it is serving`,
  sharedAddress: ({ at }) =>
    `several servers respond at ${at.join(', ')}, so it has no server ID: connect to each member’s own address`,
  historyUnwritable: ({ directory, error }) => `cannot store the history in ${directory}: ${error}`,
  electionPortSilent: ({ at }) => `election port ${at} is not responding`,
  oldProtocol: () => 'disabled on ZooKeeper 3.4: the probe and the tap require 3.5 or later',
  observersCounted: () =>
    'disabled before ZooKeeper 3.5.4, where an observer counts toward the quorum for a new epoch (ZOOKEEPER-2959)',
  membersElsewhere: () => 'members outside this process do not report internal events',
  probeNotStarted: () => 'the probe is disabled',
  tapNotStarted: () => 'the tap is disabled',
  belowChroot: () => 'disabled when a chroot is set, because the tap would see the whole tree',
  onlyWholeCopy: () => 'the leader offers only a full sync',
  historyTakenBack: () => 'the leader rolled back committed transactions: its history has diverged',
  historyTooSlow: () => 'the disk cannot keep up with the writes',
  unknownServerIds: ({ at }) =>
    `the server ID of ${at.join(', ')} is unknown: add conf to 4lw.commands.whitelist, or the client port to the server lines of zoo.cfg`,
  electionPortBusy: ({ at }) => `election port ${at} is not accepting connections`,
  electionPortRefused: ({ at }) => `election port ${at} refused the connection`,
  electionPortClosedFirst: ({ at }) =>
    `election port ${at} closed the connection: it may require TLS or SASL`,
  electionPortFailed: ({ at, error }) => `election port ${at} failed: ${error}`,
  quorumPortBusy: ({ at }) => `quorum port ${at} did not accept the connection`,
  quorumPortRefused: ({ at }) => `quorum port ${at} refused the connection: only a leader listens on it`,
  quorumPortClosed: ({ at }) => `quorum port ${at} closed the connection`,
  quorumPortClosedAtGreeting: ({ at }) =>
    `${at} closed the connection during the handshake: its quorum port requires TLS or SASL, or it has no quorum yet`,
  quorumPortClosedWhile: ({ at, phase }) => `${at} closed the connection in phase ${phase}`,
  nextCopy: ({ minutes }) => `next full sync in ${minutes} min`,
  copyCutOff: ({ at, minutes }) =>
    `${at} closed the connection during a full sync; retrying in ${minutes} min`,

  recovering: () => 'loading its data directory',
  threadEnded: () => 'it was stopped',
  saidByOthers: () => 'reported by another member',

  epochUsedUp: () => 'this epoch’s zxid counter is exhausted',
  noQuorumSupport: () => 'this member does not have a quorum of followers',
  leaderUnknown: ({ leader }) => `the leader ${leader} is not in this member’s configuration`,
  leaderSilent: ({ limit, ticks }) => `the leader did not respond within ${limit} (${ticks} ticks)`,
  noQuorumInSync: ({ ticks, phase }) =>
    `a quorum did not sync within initLimit (${ticks} ticks) in phase ${phase}`,
  tooFewVoters: ({ inTouch, voters }) => `only ${inTouch} of ${voters} voters are reachable`,
  learnerAhead: ({ server, epoch, zxid }) =>
    `server ${server} has newer data than this member (epoch ${epoch}, zxid ${zxid})`,
  badEpoch: ({ epoch }) => `LEADERINFO has an invalid epoch (${epoch})`,
  epochTooLow: ({ epoch, accepted }) =>
    `the leader’s epoch ${epoch} is older than the accepted epoch ${accepted}`,
  truncBeyondLog: ({ to, end }) => `the leader asked to truncate to ${to}, but the log ends at ${end}`,
  cannotTruncate: ({ to, end }) =>
    `cannot roll back to ${to}: the data files end at ${end} and hold no earlier state`,
  snapBeyondEpoch: ({ zxid, epoch }) => `the snapshot at ${zxid} is newer than epoch ${epoch}`,
  commitGap: ({ zxid, next }) => `received a commit for ${zxid}, expected ${next ?? 'none'}`,
  newLeaderTooSoon: ({ zxid, phase, epoch }) =>
    `unexpected NEWLEADER for ${zxid} in phase ${phase} of epoch ${epoch}`,
  upToDateTooSoon: ({ phase }) => `unexpected UPTODATE in phase ${phase}`,
  packetFromLeader: ({ packet }) => `unexpected ${packet} from the leader`,

  tooManySilentLinks: () => 'too many connections have not sent a handshake',
  learnerTooFarBehind: () => 'it fell too far behind while syncing',
  proposalUnacknowledged: () => 'it did not acknowledge a proposal within syncLimit',
  learnerReturned: () => 'the same member reconnected',
  syncBacklog: () => 'too many requests are queued behind a sync',
  laterConfiguration: () => 'its configuration is newer than the leader’s',
  learnerHasOurSid: () => 'it uses the same server ID as the leader',
  tooManyLearners: () => 'too many followers and observers are connected',
  learnerSilent: ({ limit }) => `it did not respond within ${limit}`,
  packetWhile: ({ packet, phase }) => `unexpected ${packet} in phase ${phase}`,
  packetFromLearner: ({ packet, phase }) => `unexpected ${packet} from a member in phase ${phase}`,
  voterAsObserver: ({ server }) => `server ${server} is a voter but connected as an observer`,
  badAcceptedEpoch: ({ epoch }) => `it reported an invalid accepted epoch (${epoch})`,

  closedByOther: () => 'the other side closed the connection',
  notLeading: () => 'this member is not the leader',
  diskBacklog: () => 'too much data is waiting to be written to disk',
  linkSilent: () => 'the connection was idle for too long',
  largerSidDials: () => 'the member with the higher server ID will reconnect',
  sidTaken: () => 'another server uses the same server ID',
  weDialBack: () => 'this member has the higher server ID and will reconnect',
  memberReturned: () => 'the member reconnected',
  tooManyStrangers: () => 'too many connections from servers outside the configuration',
  newerLink: () => 'replaced by a newer connection from the same member',
  dialledMeanwhile: () => 'the other member connected first',
  linkCut: ({ at }) => `a simulated network partition blocks ${at}`,
  dialTimeout: ({ withinMs }) => `timed out after ${withinMs} ms`,

  tlsMissing: () => 'it does not use TLS, which sslQuorum=true requires',
  certificateUntrusted: ({ trustStore, error }) =>
    `its certificate is not signed by a CA in ${trustStore} (${error})`,
  loginMissing: () => 'it did not authenticate, and quorum.auth.serverRequireSasl is set',
  loginRefused: ({ user }) => `the credentials for ${user} were rejected`,

  tooManyBytesBeforeSession: () => 'the client sent too much data before its session was open',
  telnetClosed: () => 'the telnet client disconnected',
  noLeaderForWrites: () => 'there is no leader, and the client does not allow read-only mode',
  noSessionInTime: () => 'the client did not open a session in time',
  frameTooLong: ({ bytes, maxBytes }) =>
    ({
      tls: 'the client speaks TLS, but this port is plain: use the secureClientPort, or turn TLS off in the client',
      http: 'the client speaks HTTP, but this port is for ZooKeeper clients: send HTTP to the admin.serverPort',
      text: 'the client speaks text that is no four-letter command',
      none: `a request of ${bytes} bytes exceeds jute.maxbuffer (${maxBytes})`,
    })[foreignProtocolOf(bytes) ?? 'none'],
  clientAhead: ({ seen, last }) => `the client has seen zxid ${seen}, but this member is only at ${last}`,
  noLeaderForSession: ({ session }) => `there is no leader to validate session ${session}`,
  sessionRefused: ({ session }) => `session ${session} is expired or unknown, or its password is wrong`,
};

/** Text prefixes for reasons that wrap another reason in their `why` field. */
const PREFIXES = {
  leaderLinkClosed: 'lost the connection to the leader',
  leaderUnreachable: 'the leader cannot be reached',
  quorumPortError: 'quorum port',
};

/** Returns a clearer English text for a reason; null if the standard text (an event's `cause`) needs no replacement. */
export function plainReason(reason: Reason): string | null {
  if ('why' in reason && Object.hasOwn(PREFIXES, reason.code)) {
    const why = reason.why.code === 'quoted' ? reason.why.text : plainReason(reason.why);
    return why === null ? null : `${PREFIXES[reason.code]}: ${why}`;
  }
  // The failures of ssh and kubectl have their own texts, which end with the fix.
  if (reason.code === 'proxyFailed' && reason.tunnel !== undefined) return null;
  if (!Object.hasOwn(PLAIN, reason.code)) return null;
  return (PLAIN[reason.code as keyof typeof PLAIN] as (facts: Reason) => string)(reason);
}
