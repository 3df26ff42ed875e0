import type { ReasonCode, ReasonOf } from '../../src/index.ts';

type Samples = {
  readonly [C in ReasonCode]: readonly (readonly [facts: Omit<ReasonOf<C>, 'code'>, text: string])[];
};

/** Sample parameters for each reason code, with the English text that releases up to 0.8 stored as `cause`. */
export const RELEASED_TEXTS: Samples = {
  quoted: [[{ text: 'read ECONNRESET' }, 'read ECONNRESET']],
  malformedPacket: [[{ error: 'vector count -2 at offset 16' }, 'vector count -2 at offset 16']],
  tapFailed: [[{ error: 'transaction type 99' }, 'transaction type 99']],
  historyFailed: [[{ error: 'EIO: i/o error, write' }, 'EIO: i/o error, write']],
  startFailed: [[{ error: 'cannot open port 2181' }, 'cannot open port 2181']],
  memberFailed: [[{ error: 'a reply is out of order' }, 'a reply is out of order']],

  nothingListens: [[{ at: 'zk1:2181' }, 'nothing listens at zk1:2181']],
  otherProgram: [[{ at: 'zk1:2181' }, 'another program listens at zk1:2181']],
  closedUnanswered: [[{ at: 'zk1:2181' }, 'zk1:2181 closed the connection without an answer']],
  notServing: [[{ at: 'zk1:2181' }, 'zk1:2181 runs but serves no requests yet']],
  slowAdmin: [[{ at: 'zk:8080' }, 'the AdminServer at zk:8080 is slow, and will be asked again']],
  noAnswer: [[{ at: 'zk1:2181', withinMs: 5000 }, 'zk1:2181 did not answer within 5000 ms']],
  noConnection: [[{ at: 'zk1:2181', withinMs: 5000 }, 'zk1:2181 took no connection within 5000 ms']],
  answerTooLong: [
    [{ at: 'zk1:2181', command: 'srvr', maxBytes: 9 }, 'zk1:2181 answered srvr with more than 9 bytes'],
  ],
  notForwarded: [[{ at: 'zk1:2181' }, 'the proxy could not connect to zk1:2181']],
  proxyFailed: [[{ at: 'localhost:1080', fault: 'down' }, 'the proxy localhost:1080 does not answer']],
  connectionFailed: [
    [{ at: 'zk1:2181', error: 'getaddrinfo ENOTFOUND zk1' }, 'zk1:2181: getaddrinfo ENOTFOUND zk1'],
  ],
  notWhitelisted: [
    [{ command: 'mntr', at: 'zk1:2181' }, 'mntr is not in 4lw.commands.whitelist of zk1:2181'],
  ],
  notInAllowList: [
    [{ command: 'dump', at: 'zk1:2181' }, 'dump is not in four_letter_word_allow_list of zk1:2181'],
  ],
  unknownToKeeper: [[{ command: 'hash' }, 'ClickHouse Keeper has no command hash']],
  notAsked: [[{ command: 'mntr' }, 'mntr was not asked: the member does not answer srvr']],
  noVersion: [[{}, 'the answer to srvr does not start with a version']],
  noLine: [[{ line: 'Mode' }, 'the answer to srvr has no readable line "Mode"']],
  unheardByLeader: [
    [{ at: 'ch1:9234', seconds: 12 }, 'the leader has heard nothing from ch1:9234 for 12 s'],
    [{ at: 'ch1:9234', seconds: null }, 'the leader has heard nothing from ch1:9234'],
  ],
  memberStopped: [[{}, 'the member does not run now']],
  memberNotPolled: [[{}, 'it is not in the connect string']],
  membersUnknown: [[{}, 'The list of members is unknown, so some may not have been asked']],
  watchesIncomplete: [
    [{}, 'wchc tells neither watches on children nor which watches are recursive: more sessions may be told'],
  ],
  serverIdKnown: [[{}, 'its server id is known by now']],

  statusBlocked: [[{}, 'srvr is not in 4lw.commands.whitelist of any member']],
  notZooKeeper: [[{}, 'no member answers like a ZooKeeper server']],
  noConfiguration: [[{}, 'the servers tell no configuration: they run by themselves, or do not answer yet']],
  sslQuorum: [[{}, 'the members speak TLS with each other (sslQuorum), which probe and tap do not']],
  oldProtocol: [[{}, 'off on ZooKeeper 3.4: probe and tap need the protocols of 3.5']],
  observersCounted: [
    [
      {},
      'off before ZooKeeper 3.5.4: there an observer counts towards the quorum that agrees on an epoch (ZOOKEEPER-2959)',
    ],
  ],
  membersElsewhere: [[{}, 'members that run elsewhere do not tell of themselves']],
  singleServer: [[{}, 'a single server has neither an election port nor a quorum port']],
  belowChroot: [[{}, 'off beside a chroot: the tap sees the whole tree']],
  probeNotStarted: [[{}, 'off: start with --probe to see votes and states']],
  tapNotStarted: [[{}, 'off: start with --tap to see every transaction']],
  noQuorumPort: [[{}, 'no quorum port of a voter is known']],
  onlyWholeCopy: [[{}, 'the leader offers only a whole copy']],
  historyTakenBack: [[{}, 'the leader takes back what was committed: its history is another one']],
  historyTooSlow: [[{}, 'the disk is too slow for it']],
  idsNeedServing: [
    [
      { at: ['zk1:2181'] },
      'waiting for zk1:2181: a member reports its configuration and server id only while it serves',
    ],
  ],
  sharedAddress: [
    [
      { at: ['zk:2181'] },
      'several servers answer at zk:2181, so it has no server id: connect with the address of each member',
    ],
  ],
  unknownServerIds: [
    [
      { at: ['zk1:2181', 'zk2:2181'] },
      'nothing tells which server id zk1:2181, zk2:2181 has: add conf to 4lw.commands.whitelist, or the client port to the server lines of zoo.cfg',
    ],
  ],
  electionPortSilent: [[{ at: 'zk1:3888' }, 'election port zk1:3888 does not answer']],
  electionPortBusy: [[{ at: 'zk1:3888' }, 'election port zk1:3888 takes no connection']],
  electionPortRefused: [[{ at: 'zk1:3888' }, 'election port zk1:3888 refused']],
  electionPortClosed: [[{ at: 'zk1:3888' }, 'election port zk1:3888 closed the connection']],
  electionPortClosedFirst: [
    [{ at: 'zk1:3888' }, 'election port zk1:3888 closed the connection: it may demand TLS or SASL'],
  ],
  electionPortFailed: [[{ at: 'zk1:3888', error: 'EHOSTUNREACH' }, 'election port zk1:3888 : EHOSTUNREACH']],
  electionPortGarbled: [
    [{ at: 'zk1:3888', error: 'a length of -5' }, 'election port zk1:3888: a length of -5'],
  ],
  quorumPortBusy: [[{ at: 'zk1:2888' }, 'quorum port zk1:2888 took no connection']],
  quorumPortRefused: [[{ at: 'zk1:2888' }, 'quorum port zk1:2888 refused: only a leader listens']],
  quorumPortClosed: [[{ at: 'zk1:2888' }, 'quorum port zk1:2888 closed']],
  quorumPortClosedAtGreeting: [
    [
      { at: 'zk1:2888' },
      'zk1:2888 closed the connection at the greeting: it demands TLS or SASL on its quorum port, or has no quorum of its own yet',
    ],
  ],
  quorumPortClosedWhile: [
    [{ at: 'zk1:2888', phase: 'synchronizing' }, 'zk1:2888 closed while synchronizing'],
  ],
  leaderClosed: [[{ at: 'zk1:2888' }, 'the leader at zk1:2888 closed the connection']],
  tapBehind: [[{ seconds: 4 }, 'the tap is 4 s behind the leader']],
  tapTooSlow: [[{ seconds: 30 }, 'the tap disconnected because it was 30 s behind the leader']],
  nextCopy: [[{ minutes: 9 }, 'next copy in 9 min']],
  copyTooSlow: [
    [{ minutes: 9 }, 'the tap gave up a full sync that was too slow for the writes; retrying in 9 min'],
  ],
  copyCutOff: [
    [{ at: 'zk1:2888', minutes: 9 }, 'zk1:2888 closed the connection during the copy; next copy in 9 min'],
  ],
  historySetAside: [[{ error: 'log.1: a record is damaged' }, 'log.1: a record is damaged']],
  historyUnwritable: [[{ directory: '/data', error: 'EACCES' }, 'no history can be kept in /data: EACCES']],

  started: [[{}, 'started']],
  paused: [[{}, 'paused']],
  resumed: [[{}, 'resumed']],
  recovering: [[{}, 'recovering its directory']],
  threadEnded: [[{}, 'its thread was ended']],
  restarted: [[{}, 'restarted']],
  statusPoll: [[{}, 'status poll']],
  seenByProbe: [[{}, 'seen by the probe']],
  saidByOthers: [[{}, 'as another member of the cluster says']],
  leaderElected: [[{}, 'a leader was elected']],
  noLeaderFound: [[{}, 'no leader was found']],
  treeReplaced: [[{}, 'the tree was replaced']],
  epochEstablished: [[{ epoch: 4 }, 'epoch 4 is established']],

  diskFailed: [[{}, 'the disk failed']],
  storageFailed: [
    [
      {
        action: 'writeLog',
        path: '/data/log.1',
        errno: 'ENOSPC',
        error: 'ENOSPC: no space left on device, write',
      },
      'cannot write the transaction log /data/log.1: no space is left on the device: free some space (ENOSPC)',
    ],
    [
      { action: 'readDirectory', path: '/data', errno: 'ELOOP', error: 'ELOOP: too many links' },
      'cannot read the directory /data: ELOOP: too many links (ELOOP)',
    ],
    [{ action: 'cutLog', path: '/data', errno: '', error: 'no log' }, 'cannot cut the log in /data: no log'],
  ],

  membersChanged: [[{}, 'the members of the ensemble have changed']],
  epochUsedUp: [[{}, 'the counter of this epoch is used up']],
  noQuorumSupport: [[{}, 'no quorum supports us']],
  leaderGone: [[{ leader: 2 }, 'the leader 2 is gone']],
  handedOver: [[{ leader: 2 }, 'leadership was handed over to 2']],
  leaderUnknown: [[{ leader: 7 }, 'the leader 7 is not in our configuration']],
  leaderLinkClosed: [
    [{ why: { code: 'closedByOther' } }, "the leader's link closed: the other side closed it"],
    [{ why: { code: 'quoted', text: 'read ECONNRESET' } }, "the leader's link closed: read ECONNRESET"],
  ],
  leaderUnreachable: [
    [
      { why: { code: 'dialTimeout', withinMs: 800 } },
      'the leader cannot be reached: no answer within 800 ms',
    ],
  ],
  leaderSilent: [[{ limit: 'syncLimit', ticks: 5 }, 'the leader was silent for syncLimit (5 ticks)']],
  noQuorumInSync: [
    [{ ticks: 10, phase: 'discovery' }, 'no quorum in step within initLimit (10 ticks), phase discovery'],
  ],
  tooFewVoters: [[{ inTouch: 1, voters: 3 }, 'only 1 of 3 voters are in touch']],
  learnerAhead: [
    [
      { server: 2, epoch: 4, zxid: 17179869190 },
      'server 2 knows more than we do (epoch 4, zxid 17179869190)',
    ],
  ],
  badEpoch: [[{ epoch: -3 }, 'LEADERINFO of epoch -3']],
  epochTooLow: [[{ epoch: 3, accepted: 4 }, "the leader's epoch 3 is below 4, which we accepted"]],
  truncBeyondLog: [
    [{ to: '0x200000009', end: '0x200000003' }, 'TRUNC to 0x200000009, our log ends at 0x200000003'],
  ],
  cannotTruncate: [
    [
      { to: '0x100000001', end: '0x200000003' },
      'back to 0x100000001 we cannot go: our files end at 0x200000003 and reach no further back',
    ],
  ],
  snapBeyondEpoch: [[{ zxid: '0x500000001', epoch: 4 }, 'SNAP at 0x500000001 in epoch 4']],
  proposalGap: [
    [
      { zxid: '0x200000009', last: '0x200000003', epoch: 2 },
      'proposal 0x200000009 does not follow 0x200000003 in epoch 2',
    ],
  ],
  commitGap: [
    [{ zxid: '0x200000009', next: '0x200000004' }, 'commit of 0x200000009, next is 0x200000004'],
    [{ zxid: '0x200000009', next: null }, 'commit of 0x200000009, next is none'],
  ],
  newLeaderTooSoon: [
    [
      { zxid: '0x300000000', phase: 'choosing', epoch: 2 },
      'NEWLEADER of 0x300000000 while choosing in epoch 2',
    ],
  ],
  upToDateTooSoon: [[{ phase: 'syncing' }, 'UPTODATE while syncing']],
  packetFromLeader: [[{ packet: 'ACKEPOCH' }, 'ACKEPOCH from a leader']],
  wrongPacket: [
    [{ packet: 'PING', expected: 'LEADERINFO' }, 'PING instead of LEADERINFO'],
    [{ packet: 'PING', expected: 'ACKEPOCH' }, 'PING instead of ACKEPOCH'],
    [{ packet: 'PING', expected: 'DIFF, TRUNC or SNAP' }, 'PING instead of DIFF, TRUNC or SNAP'],
    [{ packet: 'DIFF', expected: 'neededSnap' }, 'DIFF instead of the SNAP that we need'],
    [{ packet: 'PING', expected: 'greeting' }, 'PING instead of a greeting'],
    [{ packet: 'SYNC', expected: 'newLeaderAck' }, 'SYNC instead of the ack of NEWLEADER'],
  ],

  tooManySilentLinks: [[{}, 'too many links in silence']],
  learnerTooFarBehind: [[{}, 'too far behind while it synchronizes']],
  proposalUnacknowledged: [[{}, 'a proposal unacknowledged for syncLimit']],
  learnerReturned: [[{}, 'the same learner came again']],
  syncBacklog: [[{}, 'too much waits behind a sync']],
  laterConfiguration: [[{}, 'it has a later configuration than ours']],
  learnerHasOurSid: [[{}, 'it says that it has our sid']],
  tooManyLearners: [[{}, 'too many learners']],
  learnerSilent: [[{ limit: 'initLimit' }, 'silent for initLimit']],
  packetWhile: [[{ packet: 'ACK', phase: 'reading' }, 'ACK while reading']],
  packetFromLearner: [[{ packet: 'DIFF', phase: 'active' }, 'DIFF from a learner that is active']],
  voterAsObserver: [[{ server: 2 }, 'server 2 is a voter and greets as an observer']],
  badAcceptedEpoch: [[{ epoch: -3 }, 'it says that it accepted epoch -3']],

  closedByOther: [[{}, 'the other side closed it']],
  readsTooSlowly: [[{}, 'it reads too slowly']],
  notLeading: [[{}, 'we do not lead']],
  diskBacklog: [[{}, 'more than can wait for our disk']],
  linkSilent: [[{}, 'nothing was heard on it for long']],
  largerSidDials: [[{}, 'the larger sid dials back']],
  sidTaken: [[{}, 'another server has our sid']],
  weDialBack: [[{}, 'we have the larger sid and dial back']],
  memberReturned: [[{}, 'the member came again']],
  tooManyStrangers: [[{}, 'too many strangers']],
  newerLink: [[{}, 'a newer link of the same member']],
  dialledMeanwhile: [[{}, 'the member dialled us meanwhile']],
  linkCut: [[{ at: '127.0.0.1:2888' }, 'the link to 127.0.0.1:2888 is cut']],
  dialTimeout: [[{ withinMs: 800 }, 'no answer within 800 ms']],
  electionPortError: [[{ error: 'a message of 9999999 bytes' }, 'election port: a message of 9999999 bytes']],
  quorumPortError: [[{ why: { code: 'diskBacklog' } }, 'quorum port: more than can wait for our disk']],

  tlsMissing: [[{}, 'it does not use TLS, which sslQuorum=true demands']],
  tlsClosed: [[{}, 'it closed the connection during the TLS handshake; its log may say why']],
  tlsFailed: [[{ error: 'wrong version number' }, 'TLS handshake failed: wrong version number']],
  certificateMissing: [[{}, 'it sent no certificate']],
  certificateExpired: [[{}, 'its certificate has expired']],
  certificateNotYetValid: [[{}, 'its certificate is not valid yet']],
  certificateRejected: [
    [
      { error: 'tlsv1 alert unknown ca' },
      'it rejects the certificate of this member (tlsv1 alert unknown ca)',
    ],
  ],
  certificateUntrusted: [
    [
      { trustStore: '/my keys/ca.pem', error: 'SELF_SIGNED_CERT_IN_CHAIN' },
      'no authority in /my keys/ca.pem has signed its certificate (SELF_SIGNED_CERT_IN_CHAIN)',
    ],
  ],
  certificateOfOther: [
    [
      { names: 'DNS:a, DNS:b', host: '10.0.0.7', setting: 'ssl.quorum.hostnameVerification' },
      'its certificate is for DNS:a, DNS:b, not for 10.0.0.7; ssl.quorum.hostnameVerification=false would accept it',
    ],
  ],
  loginMissing: [[{}, 'it does not log in, and quorum.auth.serverRequireSasl is set']],
  loginRefused: [[{ user: 'zk' }, 'the login of zk was refused']],
  loginFailed: [[{ error: 'wrong password of user "zk"' }, 'its login failed: wrong password of user "zk"']],

  clientClosed: [[{}, 'the client closed the connection']],
  tooManyBytesBeforeSession: [[{}, 'too many bytes before the session was open']],
  telnetClosed: [[{}, 'telnet hung up']],
  authenticationRequired: [[{}, 'authentication is required']],
  notServingClients: [[{}, 'not serving']],
  noLeaderForWrites: [[{}, 'there is no leader, and the client did not ask to read only']],
  sessionMoved: [[{}, 'the session moved to another connection']],
  noSessionInTime: [[{}, 'no session within the time for it']],
  sessionClosed: [[{}, 'session closed']],
  sessionExpired: [[{}, 'session expired']],
  frameTooLong: [[{ bytes: 99, maxBytes: 50 }, 'a frame of 99 bytes (jute.maxbuffer 50)']],
  noRequestHeader: [[{ bytes: 3 }, 'a request of 3 bytes has no header']],
  notForClients: [[{ operation: 77 }, 'operation 77 is not for clients']],
  authenticationFailed: [
    [{ scheme: 'kerberos' }, 'authentication by "kerberos" failed'],
    [{ scheme: null }, 'authentication by null failed'],
  ],
  malformedAuthentication: [[{ error: 'a length of -5' }, 'malformed authentication: a length of -5']],
  malformedConnectRequest: [[{ error: 'a length of -5' }, 'malformed ConnectRequest: a length of -5']],
  clientAhead: [
    [
      { seen: '0x200000009', last: '0x200000003' },
      'the client has seen zxid 0x200000009, our last is 0x200000003',
    ],
  ],
  noLeaderForSession: [[{ session: '0x1' }, 'there is no leader to ask about session 0x1']],
  sessionRefused: [[{ session: '0x1' }, "session 0x1 is expired, unknown or not the client's"]],
};
