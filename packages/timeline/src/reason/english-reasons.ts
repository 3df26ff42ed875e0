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

/**
 * English text of each reason code. Earlier Vivarium releases parse these texts in the `Fault:` lines of `srvr`,
 * recordings and stream messages. If you change one, its old wording must stay in `read-released.ts`.
 */
const ENGLISH: ReasonTexts = {
  quoted: ({ text }) => text,
  malformedPacket: ({ error }) => error,
  tapFailed: ({ error }) => error,
  historyFailed: ({ error }) => error,
  startFailed: ({ error }) => error,
  memberFailed: ({ error }) => error,

  nothingListens: ({ at }) => `nothing listens at ${at}`,
  otherProgram: ({ at }) => `another program listens at ${at}`,
  closedUnanswered: ({ at }) => `${at} closed the connection without an answer`,
  notServing: ({ at }) => `${at} runs but serves no requests yet`,
  slowAdmin: ({ at }) => `the AdminServer at ${at} is slow, and will be asked again`,
  noAnswer: ({ at, withinMs }) => `${at} did not answer within ${withinMs} ms`,
  noConnection: ({ at, withinMs }) => `${at} took no connection within ${withinMs} ms`,
  answerTooLong: ({ at, command, maxBytes }) => `${at} answered ${command} with more than ${maxBytes} bytes`,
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
      : `the proxy ${at} ${{ down: 'does not answer', 'not-socks': 'does not speak SOCKS5', login: 'refused the login' }[fault]}`,
  connectionFailed: ({ at, error }) => `${at}: ${error}`,
  notWhitelisted: ({ command, at }) => `${command} is not in 4lw.commands.whitelist of ${at}`,
  notInAllowList: ({ command, at }) => `${command} is not in four_letter_word_allow_list of ${at}`,
  unknownToKeeper: ({ command }) => `ClickHouse Keeper has no command ${command}`,
  notAsked: ({ command }) => `${command} was not asked: the member does not answer srvr`,
  noVersion: () => 'the answer to srvr does not start with a version',
  noLine: ({ line }) => `the answer to srvr has no readable line "${line}"`,
  unheardByLeader: ({ at, seconds }) =>
    `the leader has heard nothing from ${at}${seconds === null ? '' : ` for ${seconds} s`}`,
  memberStopped: () => 'the member does not run now',
  memberNotPolled: () => 'it is not in the connect string',
  membersUnknown: () => 'The list of members is unknown, so some may not have been asked',
  watchesIncomplete: () =>
    'wchc tells neither watches on children nor which watches are recursive: more sessions may be told',
  serverIdKnown: () => 'its server id is known by now',

  statusBlocked: () => 'srvr is not in 4lw.commands.whitelist of any member',
  notZooKeeper: () => 'no member answers like a ZooKeeper server',
  noConfiguration: () => 'the servers tell no configuration: they run by themselves, or do not answer yet',
  sslQuorum: () => 'the members speak TLS with each other (sslQuorum), which probe and tap do not',
  oldProtocol: () => 'off on ZooKeeper 3.4: probe and tap need the protocols of 3.5',
  observersCounted: () =>
    'off before ZooKeeper 3.5.4: there an observer counts towards the quorum that agrees on an epoch (ZOOKEEPER-2959)',
  membersElsewhere: () => 'members that run elsewhere do not tell of themselves',
  singleServer: () => 'a single server has neither an election port nor a quorum port',
  belowChroot: () => 'off beside a chroot: the tap sees the whole tree',
  probeNotStarted: () => 'off: start with --probe to see votes and states',
  tapNotStarted: () => 'off: start with --tap to see every transaction',
  noQuorumPort: () => 'no quorum port of a voter is known',
  onlyWholeCopy: () => 'the leader offers only a whole copy',
  historyTakenBack: () => 'the leader takes back what was committed: its history is another one',
  historyTooSlow: () => 'the disk is too slow for it',
  unknownServerIds: ({ at }) =>
    `nothing tells which server id ${at.join(', ')} has: add conf to 4lw.commands.whitelist, or the client ` +
    'port to the server lines of zoo.cfg',
  idsNeedServing: ({ at }) =>
    `waiting for ${at.join(', ')}: a member reports its configuration and server id only while it serves`,
  sharedAddress: ({ at }) =>
    `several servers answer at ${at.join(', ')}, so it has no server id: connect with the address of each member`,
  electionPortSilent: ({ at }) => `election port ${at} does not answer`,
  electionPortBusy: ({ at }) => `election port ${at} takes no connection`,
  electionPortRefused: ({ at }) => `election port ${at} refused`,
  electionPortClosed: ({ at }) => `election port ${at} closed the connection`,
  electionPortClosedFirst: ({ at }) => `election port ${at} closed the connection: it may demand TLS or SASL`,
  electionPortFailed: ({ at, error }) => `election port ${at} : ${error}`,
  electionPortGarbled: ({ at, error }) => `election port ${at}: ${error}`,
  quorumPortBusy: ({ at }) => `quorum port ${at} took no connection`,
  quorumPortRefused: ({ at }) => `quorum port ${at} refused: only a leader listens`,
  quorumPortClosed: ({ at }) => `quorum port ${at} closed`,
  quorumPortClosedAtGreeting: ({ at }) =>
    `${at} closed the connection at the greeting: it demands TLS or SASL on its quorum port, ` +
    'or has no quorum of its own yet',
  quorumPortClosedWhile: ({ at, phase }) => `${at} closed while ${phase}`,
  leaderClosed: ({ at }) => `the leader at ${at} closed the connection`,
  tapBehind: ({ seconds }) => `the tap is ${seconds} s behind the leader`,
  tapTooSlow: ({ seconds }) => `the tap disconnected because it was ${seconds} s behind the leader`,
  nextCopy: ({ minutes }) => `next copy in ${minutes} min`,
  copyTooSlow: ({ minutes }) =>
    `the tap gave up a full sync that was too slow for the writes; retrying in ${minutes} min`,
  copyCutOff: ({ at, minutes }) => `${at} closed the connection during the copy; next copy in ${minutes} min`,
  historySetAside: ({ error }) => error,
  historyUnwritable: ({ directory, error }) => `no history can be kept in ${directory}: ${error}`,

  started: () => 'started',
  paused: () => 'paused',
  resumed: () => 'resumed',
  recovering: () => 'recovering its directory',
  threadEnded: () => 'its thread was ended',
  restarted: () => 'restarted',
  statusPoll: () => 'status poll',
  seenByProbe: () => 'seen by the probe',
  saidByOthers: () => 'as another member of the cluster says',
  leaderElected: () => 'a leader was elected',
  noLeaderFound: () => 'no leader was found',
  treeReplaced: () => 'the tree was replaced',
  epochEstablished: ({ epoch }) => `epoch ${epoch} is established`,

  diskFailed: () => 'the disk failed',
  storageFailed: ({ action, path, errno, error }) =>
    `cannot ${ACTIONS[action]} ${path}: ${ERRNOS[errno] ?? error}${errno === '' ? '' : ` (${errno})`}`,

  epochUsedUp: () => 'the counter of this epoch is used up',
  noQuorumSupport: () => 'no quorum supports us',
  membersChanged: () => 'the members of the ensemble have changed',
  leaderGone: ({ leader }) => `the leader ${leader} is gone`,
  handedOver: ({ leader }) => `leadership was handed over to ${leader}`,
  leaderUnknown: ({ leader }) => `the leader ${leader} is not in our configuration`,
  leaderLinkClosed: ({ why }) => `the leader's link closed: ${englishReason(why)}`,
  leaderUnreachable: ({ why }) => `the leader cannot be reached: ${englishReason(why)}`,
  leaderSilent: ({ limit, ticks }) => `the leader was silent for ${limit} (${ticks} ticks)`,
  noQuorumInSync: ({ ticks, phase }) => `no quorum in step within initLimit (${ticks} ticks), phase ${phase}`,
  tooFewVoters: ({ inTouch, voters }) => `only ${inTouch} of ${voters} voters are in touch`,
  learnerAhead: ({ server, epoch, zxid }) =>
    `server ${server} knows more than we do (epoch ${epoch}, zxid ${zxid})`,
  badEpoch: ({ epoch }) => `LEADERINFO of epoch ${epoch}`,
  epochTooLow: ({ epoch, accepted }) => `the leader's epoch ${epoch} is below ${accepted}, which we accepted`,
  truncBeyondLog: ({ to, end }) => `TRUNC to ${to}, our log ends at ${end}`,
  cannotTruncate: ({ to, end }) =>
    `back to ${to} we cannot go: our files end at ${end} and reach no further back`,
  snapBeyondEpoch: ({ zxid, epoch }) => `SNAP at ${zxid} in epoch ${epoch}`,
  proposalGap: ({ zxid, last, epoch }) => `proposal ${zxid} does not follow ${last} in epoch ${epoch}`,
  commitGap: ({ zxid, next }) => `commit of ${zxid}, next is ${next ?? 'none'}`,
  newLeaderTooSoon: ({ zxid, phase, epoch }) => `NEWLEADER of ${zxid} while ${phase} in epoch ${epoch}`,
  upToDateTooSoon: ({ phase }) => `UPTODATE while ${phase}`,
  packetFromLeader: ({ packet }) => `${packet} from a leader`,
  wrongPacket: ({ packet, expected }) => `${packet} instead of ${EXPECTED[expected]}`,

  tooManySilentLinks: () => 'too many links in silence',
  learnerTooFarBehind: () => 'too far behind while it synchronizes',
  proposalUnacknowledged: () => 'a proposal unacknowledged for syncLimit',
  learnerReturned: () => 'the same learner came again',
  syncBacklog: () => 'too much waits behind a sync',
  laterConfiguration: () => 'it has a later configuration than ours',
  learnerHasOurSid: () => 'it says that it has our sid',
  tooManyLearners: () => 'too many learners',
  learnerSilent: ({ limit }) => `silent for ${limit}`,
  packetWhile: ({ packet, phase }) => `${packet} while ${phase}`,
  packetFromLearner: ({ packet, phase }) => `${packet} from a learner that is ${phase}`,
  voterAsObserver: ({ server }) => `server ${server} is a voter and greets as an observer`,
  badAcceptedEpoch: ({ epoch }) => `it says that it accepted epoch ${epoch}`,

  closedByOther: () => 'the other side closed it',
  readsTooSlowly: () => 'it reads too slowly',
  notLeading: () => 'we do not lead',
  diskBacklog: () => 'more than can wait for our disk',
  linkSilent: () => 'nothing was heard on it for long',
  largerSidDials: () => 'the larger sid dials back',
  sidTaken: () => 'another server has our sid',
  weDialBack: () => 'we have the larger sid and dial back',
  memberReturned: () => 'the member came again',
  tooManyStrangers: () => 'too many strangers',
  newerLink: () => 'a newer link of the same member',
  dialledMeanwhile: () => 'the member dialled us meanwhile',
  linkCut: ({ at }) => `the link to ${at} is cut`,
  dialTimeout: ({ withinMs }) => `no answer within ${withinMs} ms`,
  electionPortError: ({ error }) => `election port: ${error}`,
  quorumPortError: ({ why }) => `quorum port: ${englishReason(why)}`,

  tlsMissing: () => 'it does not use TLS, which sslQuorum=true demands',
  tlsClosed: () => 'it closed the connection during the TLS handshake; its log may say why',
  tlsFailed: ({ error }) => `TLS handshake failed: ${error}`,
  certificateMissing: () => 'it sent no certificate',
  certificateExpired: () => 'its certificate has expired',
  certificateNotYetValid: () => 'its certificate is not valid yet',
  certificateRejected: ({ error }) => `it rejects the certificate of this member (${error})`,
  certificateUntrusted: ({ trustStore, error }) =>
    `no authority in ${trustStore} has signed its certificate (${error})`,
  certificateOfOther: ({ names, host, setting }) =>
    `its certificate is for ${names}, not for ${host}; ${setting}=false would accept it`,
  loginMissing: () => 'it does not log in, and quorum.auth.serverRequireSasl is set',
  loginRefused: ({ user }) => `the login of ${user} was refused`,
  loginFailed: ({ error }) => `its login failed: ${error}`,

  clientClosed: () => 'the client closed the connection',
  tooManyBytesBeforeSession: () => 'too many bytes before the session was open',
  telnetClosed: () => 'telnet hung up',
  authenticationRequired: () => 'authentication is required',
  notServingClients: () => 'not serving',
  noLeaderForWrites: () => 'there is no leader, and the client did not ask to read only',
  sessionMoved: () => 'the session moved to another connection',
  noSessionInTime: () => 'no session within the time for it',
  sessionClosed: () => 'session closed',
  sessionExpired: () => 'session expired',
  frameTooLong: ({ bytes, maxBytes }) => `a frame of ${bytes} bytes (jute.maxbuffer ${maxBytes})`,
  noRequestHeader: ({ bytes }) => `a request of ${bytes} bytes has no header`,
  notForClients: ({ operation }) => `operation ${operation} is not for clients`,
  authenticationFailed: ({ scheme }) => `authentication by ${JSON.stringify(scheme)} failed`,
  malformedAuthentication: ({ error }) => `malformed authentication: ${error}`,
  malformedConnectRequest: ({ error }) => `malformed ConnectRequest: ${error}`,
  clientAhead: ({ seen, last }) => `the client has seen zxid ${seen}, our last is ${last}`,
  noLeaderForSession: ({ session }) => `there is no leader to ask about session ${session}`,
  sessionRefused: ({ session }) => `session ${session} is expired, unknown or not the client's`,
};

/** Returns the English text of a reason, which events carry in their `cause` field. */
export function englishReason(reason: Reason): string {
  return textOf(ENGLISH, reason);
}

/** Returns the text of a reason in the language of `texts`. */
export function textOf(texts: ReasonTexts, reason: Reason): string {
  const text = texts[reason.code] as (facts: Reason) => string;
  return text(reason);
}

/** A structured reason together with its English text (`cause`), which earlier Vivarium releases read. */
export interface Caused {
  readonly cause: string;
  readonly reason: Reason;
}

/** Returns a reason together with its English text, as `{ cause, reason }` to be spread into an event. */
export function because(reason: Reason): Caused {
  return { cause: englishReason(reason), reason };
}
