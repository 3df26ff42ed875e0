import { foreignProtocolOf } from './foreign-protocol.ts';
import type { ExpectedPacket, Reason, ReasonTexts, StorageAction } from './reason.ts';
import { enTunnelFaults } from './tunnel-faults.ts';

const ACTIONS: Readonly<Record<StorageAction, string>> = {
  makeDirectory: 'make the directory',
  readDirectory: 'read the directory',
  writeDirectory: 'write to the directory',
  prepareDirectory: 'make ready',
  lock: 'make the lock',
  read: 'read',
  writeSnapshot: 'write the snapshot',
  writeLog: 'write the transaction log',
  closeLog: 'close the transaction log',
  createLog: 'create the transaction log',
  storeEpoch: 'store the epoch in',
  cutLog: 'cut the log in',
  readLog: 'read the log in',
};

const ERRNOS: Readonly<Record<string, string>> = {
  ENOSPC: 'no space is left on the device: free some space',
  EDQUOT: 'the disk quota is used up: free some space',
  EROFS: 'the file system is read-only: mount it writable or name another directory',
  EACCES: 'permission is denied: give this user write access or name another directory',
  EPERM: 'the operation is not permitted: give this user write access or name another directory',
  EIO: 'the disk reports an error: check the device before starting again',
  EMFILE: 'too many files are open: raise the limit (ulimit -n) and start again',
};

const EXPECTED: Readonly<Record<ExpectedPacket, string>> = {
  LEADERINFO: 'LEADERINFO',
  ACKEPOCH: 'ACKEPOCH',
  'DIFF, TRUNC or SNAP': 'DIFF, TRUNC or SNAP',
  neededSnap: 'the SNAP that we need',
  greeting: 'a greeting',
  newLeaderAck: 'the ack of NEWLEADER',
};

const PROXY_FAULTS = {
  down: 'is not responding',
  'not-socks': 'does not speak SOCKS5',
  login: 'rejected the credentials',
};

const ENGLISH: ReasonTexts = {
  quoted: ({ text }) => text,
  malformedPacket: ({ error }) => `received an invalid packet: ${error}`,
  tapFailed: ({ error }) => `the tap could not process data from the leader: ${error}`,
  historyFailed: ({ error }) => `history recording stopped because a write failed: ${error}`,
  startFailed: ({ error }) => `the member could not start: ${error}`,
  memberFailed: ({ error }) => `the member stopped after an error: ${error}`,

  nothingListens: ({ at, podStatus }) =>
    `nothing is listening on ${at}${podStatus ? ` (pod status: ${podStatus})` : ''}`,
  otherProgram: ({ at }) => `another program is listening on ${at}`,
  closedUnanswered: ({ at }) => `${at} closed the connection without responding`,
  notServing: ({ at }) => `${at} is running but not serving requests`,
  slowAdmin: ({ at }) => `the AdminServer at ${at} is responding slowly; Vivarium will retry`,
  noAnswer: ({ at, withinMs }) => `${at} did not respond within ${withinMs} ms`,
  noConnection: ({ at, withinMs }) => `${at} did not accept a connection within ${withinMs} ms`,
  answerTooLong: ({ at, command, maxBytes }) =>
    `the ${command} response from ${at} exceeds ${maxBytes} bytes`,
  notForwarded: ({ at, jumpHost, said }) =>
    jumpHost === undefined
      ? `the proxy could not connect to ${at}`
      : [`the jump host ${jumpHost} could not connect to ${at}`, said && ` (“${said}”)`].join(''),
  proxyFailed: ({ at, fault, tunnel, said, candidates }) =>
    tunnel !== undefined
      ? [
          enTunnelFaults[tunnel](at),
          said && ` (“${said}”)`,
          candidates && `. ZooKeeper services found: ${candidates.join(', ') || 'none in that namespace'}`,
        ].join('')
      : `the proxy ${at} ${PROXY_FAULTS[fault]}`,
  connectionFailed: ({ at, error }) => `${at}: ${error}`,
  notWhitelisted: ({ command, at }) => `${command} is not in 4lw.commands.whitelist of ${at}`,
  notInAllowList: ({ command, at }) => `${command} is not in four_letter_word_allow_list of ${at}`,
  unknownToKeeper: ({ command }) => `ClickHouse Keeper does not support ${command}`,
  notAsked: ({ command }) => `${command} was not sent: the member is not responding to srvr`,
  noVersion: () => 'the srvr response does not start with a version',
  noLine: ({ line }) => `the srvr response has no valid "${line}" line`,
  unheardByLeader: ({ at, seconds }) =>
    `the leader has not heard from ${at}${seconds === null ? '' : ` for ${seconds} s`}`,
  memberStopped: () => 'the member is not running',
  memberNotPolled: () => 'Vivarium has no working address for it',
  membersUnknown: () => 'The list of members is unknown, so some may not have been asked',
  watchesIncomplete: () =>
    'child watches are not listed and recursive ones are not marked, so more sessions may be notified',
  serverIdKnown: () => 'its server ID has been identified',

  statusBlocked: () => 'srvr is not in 4lw.commands.whitelist of any member',
  notZooKeeper: () => 'no member responds like a ZooKeeper server',
  noConfiguration: () => 'the servers report no configuration: they are standalone or not responding yet',
  sslQuorum: () => 'the members use TLS between them (sslQuorum), which the probe and the tap do not support',
  oldProtocol: () => 'disabled on ZooKeeper 3.4: the probe and the tap require 3.5 or later',
  observersCounted: () =>
    'disabled before ZooKeeper 3.5.4, where an observer counts toward the quorum for a new epoch (ZOOKEEPER-2959)',
  membersElsewhere: () => 'members outside this process do not report internal events',
  singleServer: () => 'a single server has neither an election port nor a quorum port',
  belowChroot: () => 'disabled when a chroot is set, because the tap would see the whole tree',
  probeNotStarted: () => 'the probe is disabled',
  tapNotStarted: () => 'the tap is disabled',
  noQuorumPort: () => 'the voters’ quorum ports are unknown',
  onlyWholeCopy: () => 'the leader offers only a full sync',
  historyTakenBack: () => 'the leader rolled back committed transactions: its history has diverged',
  historyTooSlow: () => 'the disk cannot keep up with the writes',
  unknownServerIds: ({ at }) =>
    `the server ID of ${at.join(', ')} is unknown: add conf to 4lw.commands.whitelist, or the client port to the server lines of zoo.cfg`,
  idsNeedServing: ({ at }) =>
    `waiting for ${at.join(', ')}: a member reports its configuration and server ID only while it is serving`,
  sharedAddress: ({ at }) =>
    `several servers respond at ${at.join(', ')}, so it has no server ID: connect to each member’s own address`,
  electionPortSilent: ({ at }) => `election port ${at} is not responding`,
  electionPortBusy: ({ at }) => `election port ${at} is not accepting connections`,
  electionPortRefused: ({ at }) => `election port ${at} refused the connection`,
  electionPortClosed: ({ at }) => `election port ${at} closed the connection`,
  electionPortClosedFirst: ({ at }) =>
    `election port ${at} closed the connection: it may require TLS or SASL`,
  electionPortFailed: ({ at, error }) => `election port ${at} failed: ${error}`,
  electionPortGarbled: ({ at, error }) => `election port ${at}: ${error}`,
  quorumPortBusy: ({ at }) => `quorum port ${at} did not accept the connection`,
  quorumPortRefused: ({ at }) => `quorum port ${at} refused the connection: only a leader listens on it`,
  quorumPortClosed: ({ at }) => `quorum port ${at} closed the connection`,
  quorumPortClosedAtGreeting: ({ at }) =>
    `${at} closed the connection during the handshake: its quorum port requires TLS or SASL, or it has no quorum yet`,
  quorumPortClosedWhile: ({ at, phase }) => `${at} closed the connection in phase ${phase}`,
  leaderClosed: ({ at }) => `the leader at ${at} closed the connection`,
  tapBehind: ({ seconds }) => `the tap is ${seconds} s behind the leader`,
  tapTooSlow: ({ seconds }) => `the tap disconnected because it was ${seconds} s behind the leader`,
  nextCopy: ({ minutes }) => `next full sync in ${minutes} min`,
  copyTooSlow: ({ minutes }) =>
    `the tap gave up a full sync that was too slow for the writes; retrying in ${minutes} min`,
  copyCutOff: ({ at, minutes }) =>
    `${at} closed the connection during a full sync; retrying in ${minutes} min`,
  historySetAside: ({ error }) => `the corrupt history was moved aside and a new one was started: ${error}`,
  historyUnwritable: ({ directory, error }) => `cannot store the history in ${directory}: ${error}`,

  started: () => 'started',
  paused: () => 'paused',
  resumed: () => 'resumed',
  recovering: () => 'loading its data directory',
  threadEnded: () => 'it was stopped',
  restarted: () => 'restarted',
  statusPoll: () => 'status poll',
  seenByProbe: () => 'seen by the probe',
  saidByOthers: () => 'reported by another member',
  leaderElected: () => 'a leader was elected',
  noLeaderFound: () => 'no leader was found',
  treeReplaced: () => 'the tree was replaced',
  epochEstablished: ({ epoch }) => `epoch ${epoch} is established`,

  diskFailed: () => 'the disk failed',
  storageFailed: ({ action, path, errno, error }) =>
    `cannot ${ACTIONS[action]} ${path}: ${ERRNOS[errno] ?? error}${errno === '' ? '' : ` (${errno})`}`,

  epochUsedUp: () => 'this epoch’s zxid counter is exhausted',
  noQuorumSupport: () => 'this member does not have a quorum of followers',
  membersChanged: () => 'the members of the ensemble have changed',
  leaderGone: ({ leader }) => `the leader ${leader} is gone`,
  handedOver: ({ leader }) => `leadership was handed over to ${leader}`,
  leaderUnknown: ({ leader }) => `the leader ${leader} is not in this member’s configuration`,
  leaderLinkClosed: ({ why }) => `lost the connection to the leader: ${englishReason(why)}`,
  leaderUnreachable: ({ why }) => `the leader cannot be reached: ${englishReason(why)}`,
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
  proposalGap: ({ zxid, last, epoch }) => `proposal ${zxid} does not follow ${last} in epoch ${epoch}`,
  commitGap: ({ zxid, next }) => `received a commit for ${zxid}, expected ${next ?? 'none'}`,
  newLeaderTooSoon: ({ zxid, phase, epoch }) =>
    `unexpected NEWLEADER for ${zxid} in phase ${phase} of epoch ${epoch}`,
  upToDateTooSoon: ({ phase }) => `unexpected UPTODATE in phase ${phase}`,
  packetFromLeader: ({ packet }) => `unexpected ${packet} from the leader`,
  wrongPacket: ({ packet, expected }) => `${packet} instead of ${EXPECTED[expected]}`,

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
  readsTooSlowly: () => 'it reads too slowly',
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
  electionPortError: ({ error }) => `election port: ${error}`,
  quorumPortError: ({ why }) => `quorum port: ${englishReason(why)}`,

  tlsMissing: () => 'it does not use TLS, which sslQuorum=true requires',
  tlsClosed: () => 'it closed the connection during the TLS handshake; its log may say why',
  tlsFailed: ({ error }) => `TLS handshake failed: ${error}`,
  certificateMissing: () => 'it sent no certificate',
  certificateExpired: () => 'its certificate has expired',
  certificateNotYetValid: () => 'its certificate is not valid yet',
  certificateRejected: ({ error }) => `it rejects the certificate of this member (${error})`,
  certificateUntrusted: ({ trustStore, error }) =>
    `its certificate is not signed by a CA in ${trustStore} (${error})`,
  certificateOfOther: ({ names, host, setting }) =>
    `its certificate is for ${names}, not for ${host}; ${setting}=false would accept it`,
  loginMissing: () => 'it did not authenticate, and quorum.auth.serverRequireSasl is set',
  loginRefused: ({ user }) => `the credentials for ${user} were rejected`,
  loginFailed: ({ error }) => `its login failed: ${error}`,

  clientClosed: () => 'the client closed the connection',
  tooManyBytesBeforeSession: () => 'the client sent too much data before its session was open',
  telnetClosed: () => 'the telnet client disconnected',
  authenticationRequired: () => 'authentication is required',
  notServingClients: () => 'not serving',
  noLeaderForWrites: () => 'there is no leader, and the client does not allow read-only mode',
  sessionMoved: () => 'the session moved to another connection',
  noSessionInTime: () => 'the client did not open a session in time',
  sessionClosed: () => 'session closed',
  sessionExpired: () => 'session expired',
  frameTooLong: ({ bytes, maxBytes }) =>
    ({
      tls: 'the client speaks TLS, but this port is plain: use the secureClientPort, or turn TLS off in the client',
      http: 'the client speaks HTTP, but this port is for ZooKeeper clients: send HTTP to the admin.serverPort',
      text: 'the client speaks text that is no four-letter command',
      none: `a request of ${bytes} bytes exceeds jute.maxbuffer (${maxBytes})`,
    })[foreignProtocolOf(bytes) ?? 'none'],
  noRequestHeader: ({ bytes }) => `a request of ${bytes} bytes has no header`,
  notForClients: ({ operation }) => `operation ${operation} is not for clients`,
  authenticationFailed: ({ scheme }) => `authentication by ${JSON.stringify(scheme)} failed`,
  malformedAuthentication: ({ error }) => `malformed authentication: ${error}`,
  malformedConnectRequest: ({ error }) => `malformed ConnectRequest: ${error}`,
  clientAhead: ({ seen, last }) => `the client has seen zxid ${seen}, but this member is only at ${last}`,
  noLeaderForSession: ({ session }) => `there is no leader to validate session ${session}`,
  sessionRefused: ({ session }) => `session ${session} is expired or unknown, or its password is wrong`,
};

export function englishReason(reason: Reason): string {
  return textOf(ENGLISH, reason);
}

/** Returns the text of a reason in the language of `texts`, or only its code if a later release has stored it. */
export function textOf(texts: ReasonTexts, reason: Reason): string {
  if (!Object.hasOwn(texts, reason.code)) return reason.code;
  const text = texts[reason.code] as (facts: Reason) => string;
  return text(reason);
}
