import type { TunnelFault } from './tunnel-faults.ts';

/**
 * Structured reason for an event or a failure: a code with its parameters. It is turned into text only for display,
 * with one `ReasonTexts` table per language. Zxids and session ids are "0x…" text; `at` is host:port.
 */
export type Reason =
  | AnswerReason
  | SourceReason
  | ModeReason
  | StorageReason
  | QuorumReason
  | LearnerReason
  | LinkReason
  | AdmissionReason
  | ClientReason
  | ErrorReason
  /** A message passed on verbatim. It comes from the operating system, or is a server's text that has no known code. */
  | { readonly code: 'quoted'; readonly text: string };

export type ReasonCode = Reason['code'];

/** Narrows `Reason` to the code `C`. This also works if several codes share one member of the union. */
export type ReasonOf<C extends ReasonCode, R extends Reason = Reason> = R extends { readonly code: infer K }
  ? C extends K
    ? R & { readonly code: C }
    : never
  : never;

/** Formatters for all reason codes in one language. A missing code is a compile error. */
export type ReasonTexts = { readonly [C in ReasonCode]: (facts: ReasonOf<C>) => string };

/**
 * An exception that Vivarium caught in its own code. `code` says what failed, so that the page can describe it in every
 * language. `error` is the exception's English message.
 */
type ErrorReason = {
  readonly code: 'malformedPacket' | 'tapFailed' | 'historyFailed' | 'startFailed' | 'memberFailed';
  readonly error: string;
};

/** Why a member gives no status, or does not answer a four-letter command. */
type AnswerReason =
  /** `podStatus` is the status of the member's pod in Kubernetes, such as Pending or CrashLoopBackOff. */
  | { readonly code: 'nothingListens'; readonly at: string; readonly podStatus?: string }
  | { readonly code: 'otherProgram' | 'closedUnanswered' | 'notServing'; readonly at: string }
  /** `jumpHost` is absent behind a SOCKS proxy. `said` quotes `ssh`, and is empty if the cause is not known. */
  | { readonly code: 'notForwarded'; readonly at: string; readonly jumpHost?: string; readonly said?: string }
  /** A member refuses a command, and its AdminServer at `at` has not answered in time. */
  | { readonly code: 'slowAdmin'; readonly at: string }
  | { readonly code: 'noAnswer' | 'noConnection'; readonly at: string; readonly withinMs: number }
  | {
      readonly code: 'answerTooLong';
      readonly at: string;
      readonly command: string;
      readonly maxBytes: number;
    }
  /** The proxy or tunnel at `at` fails, so nothing is known about the members behind it. */
  | {
      readonly code: 'proxyFailed';
      readonly at: string;
      readonly fault: 'down' | 'not-socks' | 'login';
      /** Set if Vivarium runs the tunnel itself. `said` quotes its program. */
      readonly tunnel?: TunnelFault;
      readonly said?: string;
      /** The ZooKeeper services that were found instead of `at`, as `--kube` takes them. */
      readonly candidates?: readonly string[];
    }
  | { readonly code: 'connectionFailed'; readonly at: string; readonly error: string }
  | { readonly code: 'notWhitelisted' | 'notInAllowList'; readonly command: string; readonly at: string }
  | { readonly code: 'unknownToKeeper' | 'notAsked'; readonly command: string }
  /** The answer to `srvr` does not come from a ZooKeeper server. */
  | { readonly code: 'noVersion' }
  | { readonly code: 'noLine'; readonly line: string }
  /**
   * The leader of a ClickHouse Keeper cluster reports that this member does not answer; `seconds` is null if it does
   * not say for how long.
   */
  | { readonly code: 'unheardByLeader'; readonly at: string; readonly seconds: number | null }
  | { readonly code: 'memberStopped' | 'watchesIncomplete' | 'serverIdKnown' }
  | { readonly code: 'memberNotPolled' | 'membersUnknown' };

/** Why a data source is off, is waiting or has failed. `dataSourceName` in the API contract describes the data sources. */
type SourceReason =
  | {
      readonly code:
        | 'statusBlocked'
        | 'notZooKeeper'
        | 'noConfiguration'
        | 'sslQuorum'
        | 'oldProtocol'
        | 'observersCounted'
        | 'membersElsewhere'
        | 'singleServer'
        | 'belowChroot'
        | 'probeNotStarted'
        | 'tapNotStarted'
        | 'noQuorumPort'
        | 'onlyWholeCopy'
        | 'historyTakenBack'
        | 'historyTooSlow';
    }
  | { readonly code: 'unknownServerIds' | 'idsNeedServing' | 'sharedAddress'; readonly at: readonly string[] }
  | {
      readonly code:
        | 'electionPortSilent'
        | 'electionPortBusy'
        | 'electionPortRefused'
        | 'electionPortClosed'
        /** The election port closed the connection before its first answer. */
        | 'electionPortClosedFirst'
        | 'quorumPortBusy'
        | 'quorumPortRefused'
        | 'quorumPortClosed'
        | 'quorumPortClosedAtGreeting'
        | 'leaderClosed';
      readonly at: string;
    }
  | {
      readonly code: 'electionPortFailed' | 'electionPortGarbled';
      readonly at: string;
      readonly error: string;
    }
  | { readonly code: 'quorumPortClosedWhile'; readonly at: string; readonly phase: string }
  | { readonly code: 'tapBehind' | 'tapTooSlow'; readonly seconds: number }
  | { readonly code: 'nextCopy' | 'copyTooSlow'; readonly minutes: number }
  | { readonly code: 'copyCutOff'; readonly at: string; readonly minutes: number }
  | { readonly code: 'historyUnwritable'; readonly directory: string; readonly error: string }
  /** The transaction history on disk was damaged. It was moved aside, and a new history was started. */
  | { readonly code: 'historySetAside'; readonly error: string };

/** Why a member changed its mode or stopped serving, or how its mode was observed. */
type ModeReason =
  | {
      readonly code:
        | 'started'
        | 'paused'
        | 'resumed'
        | 'recovering'
        | 'threadEnded'
        | 'restarted'
        | 'statusPoll'
        | 'seenByProbe'
        | 'saidByOthers'
        | 'leaderElected'
        | 'noLeaderFound'
        | 'treeReplaced';
    }
  | { readonly code: 'epochEstablished'; readonly epoch: number };

export type StorageAction =
  | 'makeDirectory'
  | 'readDirectory'
  | 'writeDirectory'
  | 'prepareDirectory'
  | 'lock'
  | 'read'
  | 'writeSnapshot'
  | 'writeLog'
  | 'closeLog'
  | 'createLog'
  | 'storeEpoch'
  | 'cutLog'
  | 'readLog';

type StorageReason =
  | { readonly code: 'diskFailed' }
  | {
      readonly code: 'storageFailed';
      readonly action: StorageAction;
      readonly path: string;
      /** Error code of the system call: ENOSPC, EIO, …; "" if it has none. */
      readonly errno: string;
      readonly error: string;
    };

/** Why a member stopped leading, following or observing and started a new election. */
type QuorumReason =
  | { readonly code: 'epochUsedUp' | 'noQuorumSupport' | 'membersChanged' }
  | { readonly code: 'leaderGone' | 'leaderUnknown' | 'handedOver'; readonly leader: number }
  | { readonly code: 'leaderLinkClosed' | 'leaderUnreachable'; readonly why: Reason }
  | { readonly code: 'leaderSilent'; readonly limit: 'initLimit' | 'syncLimit'; readonly ticks: number }
  | { readonly code: 'noQuorumInSync'; readonly ticks: number; readonly phase: string }
  | { readonly code: 'tooFewVoters'; readonly inTouch: number; readonly voters: number }
  | {
      readonly code: 'learnerAhead';
      readonly server: number;
      readonly epoch: number;
      readonly zxid: number;
    }
  | { readonly code: 'badEpoch'; readonly epoch: number }
  | { readonly code: 'epochTooLow'; readonly epoch: number; readonly accepted: number }
  | { readonly code: 'truncBeyondLog' | 'cannotTruncate'; readonly to: string; readonly end: string }
  | { readonly code: 'snapBeyondEpoch'; readonly zxid: string; readonly epoch: number }
  | {
      readonly code: 'proposalGap';
      readonly zxid: string;
      readonly last: string;
      readonly epoch: number;
    }
  | { readonly code: 'commitGap'; readonly zxid: string; readonly next: string | null }
  | {
      readonly code: 'newLeaderTooSoon';
      readonly zxid: string;
      readonly phase: string;
      readonly epoch: number;
    }
  | { readonly code: 'upToDateTooSoon'; readonly phase: string }
  | { readonly code: 'packetFromLeader'; readonly packet: string }
  | { readonly code: 'wrongPacket'; readonly packet: string; readonly expected: ExpectedPacket };

export type ExpectedPacket =
  | 'LEADERINFO'
  | 'ACKEPOCH'
  | 'DIFF, TRUNC or SNAP'
  /** A SNAP, which the learner needs because it could not truncate its log. */
  | 'neededSnap'
  | 'greeting'
  | 'newLeaderAck';

/** Why a leader closed the connection of a learner. */
type LearnerReason =
  | {
      readonly code:
        | 'tooManySilentLinks'
        | 'learnerTooFarBehind'
        | 'proposalUnacknowledged'
        | 'learnerReturned'
        | 'syncBacklog'
        | 'laterConfiguration'
        | 'learnerHasOurSid'
        | 'tooManyLearners';
    }
  | { readonly code: 'learnerSilent'; readonly limit: 'initLimit' | 'syncLimit' }
  | { readonly code: 'packetWhile' | 'packetFromLearner'; readonly packet: string; readonly phase: string }
  | { readonly code: 'voterAsObserver'; readonly server: number }
  | { readonly code: 'badAcceptedEpoch'; readonly epoch: number };

/** Why a connection between two members ended. */
type LinkReason =
  | {
      readonly code:
        | 'closedByOther'
        | 'readsTooSlowly'
        | 'notLeading'
        | 'diskBacklog'
        | 'linkSilent'
        | 'largerSidDials'
        | 'sidTaken'
        | 'weDialBack'
        | 'memberReturned'
        | 'tooManyStrangers'
        | 'newerLink'
        | 'dialledMeanwhile';
    }
  | { readonly code: 'linkCut'; readonly at: string }
  | { readonly code: 'dialTimeout'; readonly withinMs: number }
  | { readonly code: 'electionPortError'; readonly error: string }
  | { readonly code: 'quorumPortError'; readonly why: Reason };

/** Why a member does not accept the certificate or the login of another one. */
type AdmissionReason =
  | {
      readonly code:
        | 'tlsMissing'
        | 'tlsClosed'
        | 'certificateMissing'
        | 'certificateExpired'
        | 'certificateNotYetValid'
        | 'loginMissing';
    }
  | { readonly code: 'tlsFailed' | 'certificateRejected' | 'loginFailed'; readonly error: string }
  | { readonly code: 'certificateUntrusted'; readonly trustStore: string; readonly error: string }
  | {
      readonly code: 'certificateOfOther';
      readonly names: string;
      readonly host: string;
      /** Name of the setting that turns host name verification off. */
      readonly setting: string;
    }
  | { readonly code: 'loginRefused'; readonly user: string };

/** Why the connection of a client ended. */
type ClientReason =
  | {
      readonly code:
        | 'clientClosed'
        | 'tooManyBytesBeforeSession'
        | 'telnetClosed'
        | 'authenticationRequired'
        | 'notServingClients'
        | 'noLeaderForWrites'
        | 'sessionMoved'
        | 'noSessionInTime'
        | 'sessionClosed'
        | 'sessionExpired';
    }
  | { readonly code: 'frameTooLong'; readonly bytes: number; readonly maxBytes: number }
  | { readonly code: 'noRequestHeader'; readonly bytes: number }
  | { readonly code: 'notForClients'; readonly operation: number }
  | { readonly code: 'authenticationFailed'; readonly scheme: string | null }
  | { readonly code: 'malformedAuthentication' | 'malformedConnectRequest'; readonly error: string }
  | { readonly code: 'clientAhead'; readonly seen: string; readonly last: string }
  | { readonly code: 'noLeaderForSession' | 'sessionRefused'; readonly session: string };

/** Whether an embedded member has stopped because somebody asked for that, and not because it failed. */
export function isStoppedOnRequest({ code }: { readonly code: string }): boolean {
  return code === 'threadEnded' || code === 'restarted';
}
