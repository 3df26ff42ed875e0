import { createHash } from 'node:crypto';
import { putNewest } from '../../base/put-newest.ts';
import type { LogEntry } from './log-entry.ts';
import type { LogEvent } from './log-event.ts';
import { type LogTime, levelIn } from './log-line.ts';
import { isOfClients, isOfMachine, type LogLineKind, meaningOf } from './meanings.ts';
import { quoteEntry } from './quote-entry.ts';
import { ends } from './recoveries.ts';
import { type Occasion, withEntry } from './recurrence.ts';

/** An entry that may show why a member does not serve, and that `classifyEntry` does not know. */
export interface Complaint {
  readonly quote: string;
  readonly meaning: LogLineKind | null;
  /** Number of entries that differ from it only in their numbers. */
  readonly count: number;
  readonly atMs: number | null;
}

/** Warnings of the running process that differ only in their numbers and paths. */
export interface Repeat extends Pick<Complaint, 'quote' | 'meaning'> {
  /** Equal for the same warning in the logs of all members. */
  readonly id: string;
  /** Set if `classifyEntry` knows the warning. */
  readonly kind: LogEvent['kind'] | null;
  readonly occasions: readonly Occasion[];
}

/** The errors and the starts of a member. */
export interface MemberErrors {
  /** The error with which its last process ended, or refused to start. */
  readonly fatal: (Complaint & { readonly exitCode: number | null; readonly isRestarted: boolean }) | null;
  /** Its other warnings and errors since it last served, the most repeated first. */
  readonly warnings: readonly Complaint[];
  readonly repeats: readonly Repeat[];
  /** The starts after which it joined or served. */
  readonly starts: readonly Occasion[];
  /** The elections of the running process after which it joined or served again. */
  readonly elections: readonly Occasion[];
}

type TimedComplaint = Omit<Complaint, 'atMs'> & { readonly time: LogTime | null };
type Tally = TimedComplaint & Pick<Repeat, 'kind'> & { readonly occasions: readonly Occasion<LogTime>[] };

const WARNINGS_MAX = 200;
/** The last words of Apache's server, of a JVM, and of our own server. */
const FATAL =
  /exiting abnormally|Severe unrecoverable error|Unable to load database|Exception in thread "main"|\. Exiting\.?$|, exiting \.\.\.|but next pending txn|Not able to truncate the log|participate in leader election any longer|^Error: |^Error occurred during initialization|^Unrecognized (?:VM )?option|^Invalid (?:maximum|initial) heap|^# (?:A fatal error|There is insufficient memory)|^FATAL ERROR in native|^vivarium server: /;
const JVM_REFUSES =
  /^(?:Error occurred during init|Unrecognized (?:VM )?option|Invalid \w+ heap|Error: (?:Could not find|Linkage))/;
const EXIT = /Exiting JVM with code (\d+)/;
/** Warnings of each start, election and closed connection, which say nothing about a cause. */
const NOISE = new RegExp(
  [
    'ZooKeeperServer not running|ZK down|not currently serving requests|Unable to read additional data',
    'EndOfStreamException|CancelledKeyException|Connection request from old client',
    'Interrupt(?:ing|ed)|Send worker leaving|Connection broken for id|Exception when using channel|GOODBYE',
    'PeerState set to LOOKING|QuorumPeer main thread exited|Restarting Leader Election|Exception while shutting down',
    'is not configured, using default|Either no config or no quorum|No server failure will be tolerated',
    'Non-optimi?a?l configuration|log4j:WARN|SLF4J|ServletContextHandler|contextPath|uncovered http methods',
    'Unable to load jetty|Failed to register with JMX|Unable to find proposals from txnlog|Got zxid 0x\\S+ expected',
    'Exception when (?:following|observing) the leader|Unexpected exception, (?:tries|retries|connectToLeader)|Failed connect to',
  ].join('|'),
);
/** Apache logs these when it closes a client's connection after an exception. They explain no outage, but count while it serves. */
const CLOSED = /[Cc]lose of session|Closing session 0x|Closing connection to \//;
/** Warnings that are routine for a serving member, mostly about a client or a peer that went away. */
const ROUTINE = new RegExp(
  [
    'Connection reset|Broken pipe|Connection timed out|ClosedChannelException|closed or closing NettyServerCnxn',
    'Error sending data synchronously|Error closing a command socket|Failed to unregister|messages about connections',
    'No route to host|Operation timed out|forcibly closed|connection was aborted|null socket|connection has no data',
    '(?:[Cc]lose of session|Closing connection to /)[^]*(?:EOFException|CloseRequestException|Socket (?:is )?closed|: null\\b)',
    '(?:in LearnerHandler|causing shutdown while sock)(?![^]*java\\.lang\\.)',
    'exception during packet send|First packet .* is not FOLLOWERINFO',
    'Current zxid \\S+ is <=|for quorum authorization|skipACL is set|Clobbering already-set',
    'trustStore.location not specified',
    // These accompany another entry, which names the problem.
    'Dumping request buffer|SASL authentication failure|requires client SASL authentication',
    'No password found for user|not found in list of DIGEST-MD5',
  ].join('|'),
);
/** Problems that have a finding of their own, and that explain the exit of the same process. */
const CAUSES: readonly LogEvent['kind'][] = [
  'cannot-load',
  'epoch-files',
  'disk-full',
  'out-of-memory',
  'cannot-listen',
  'oversized-transaction',
];

/** Collects the errors of one member that no pattern knows, and the times of its warnings and starts. */
export class MemberErrorCollector {
  #fatal: (TimedComplaint & { exitCode: number | null; isRestarted: boolean; readonly rank: number }) | null =
    null;
  readonly #warnings = new Map<string, Tally>();
  #starts: readonly Occasion<LogTime>[] = [];
  /** Time of a start that has not led to serving yet. Apache logs one start up to three times. */
  #startedAt: LogTime | null = null;
  #elections: readonly Occasion<LogTime>[] = [];
  /** Time of an election that has not led to serving yet. */
  #electedAt: LogTime | null = null;
  #lastError: TimedComplaint | null = null;
  /** An error of this process for which it could not open a data file. Apache goes on, and fails with another message. */
  #unreadable: TimedComplaint | null = null;
  #isExplained = false;
  #cannotListen = false;
  /** The entry that says that `clientPort` is not set, until a port is opened all the same. */
  #portless: { readonly quote: string; isRunning: boolean } | null = null;

  /** Whether the machine keeps the running process from reading its data files. They are then not damaged. */
  get cannotRead(): boolean {
    return this.#unreadable !== null;
  }

  /** Whether a known error has ended the process. A JVM that cannot start prints it without a time or a level. */
  get hasKnownEnd(): boolean {
    return this.#fatal !== null && this.#fatal.meaning !== null;
  }

  /** Call it before the entry's events are judged by `cannotRead`. */
  add(entry: LogEntry, events: readonly LogEvent[], time: LogTime | null): void {
    for (const { kind } of events) {
      this.#recover(kind);
      this.#followListener(kind);
      this.#countElection(kind, time);
      this.#countStart(kind, time);
    }
    this.#followClientPort(entry, events);
    // A JVM that cannot start logs no line that counts as a start.
    if (JVM_REFUSES.test(entry.head)) this.#recover('starting');
    const level = levelIn(entry.head);
    const isError = level === 'ERROR' || level === 'FATAL';
    const isFatal = level !== 'INFO' && level !== 'DEBUG' && (level === 'FATAL' || FATAL.test(entry.head));
    if (!isFatal && !isError && level !== 'WARN') return;

    const exit = EXIT.exec(entry.head)?.[1];
    if (exit !== undefined) {
      this.#exit(Number(exit));
      return;
    }
    const text = [entry.head, ...entry.exceptions].join('\n');
    const meaning = meaningOf(text);
    const isNoise = !isFatal && meaning === null && NOISE.test(text);
    if (isNoise && events.length === 0) return;
    const complaint = { quote: quoteEntry(entry), meaning, count: 1, time };
    const isOfClient = !isFatal && (meaning === null ? CLOSED.test(text) : isOfClients(meaning));
    this.#tally(text, { ...complaint, count: isOfClient ? 0 : 1 }, events[0]?.kind ?? null);
    if (isNoise || isOfClient) return;
    if (isOfMachine(meaning) && entry.frames.some((frame) => /\.(?:loadDataBase|restore)\(/.test(frame)))
      this.#unreadable = complaint;
    if (!this.cannotRead && this.#hasKnownCause(events, meaning)) {
      this.#isExplained = true;
      this.#fatal = null;
    }
    if (isError) this.#lastError = complaint;
    if (isFatal) this.#end(this.#unreadable ?? complaint, entry.exceptions.length > 0);
  }

  report(toMs: (time: LogTime) => number): MemberErrors {
    const timed = ({ quote, meaning, count, time }: TimedComplaint): Complaint => ({
      quote,
      meaning,
      count,
      atMs: time && toMs(time),
    });
    const inMs = ({ at, count }: Occasion<LogTime>): Occasion => ({ at: toMs(at), count });
    const fatal = this.#fatal;
    const portless: Complaint[] = this.#portless?.isRunning
      ? [{ quote: this.#portless.quote, meaning: 'no-client-port', count: 1, atMs: null }]
      : [];
    return {
      fatal: fatal && { ...timed(fatal), exitCode: fatal.exitCode, isRestarted: fatal.isRestarted },
      warnings: [...this.#warnings.values()]
        .filter(({ count, meaning, kind }) => count > 0 && (meaning !== null || kind === null))
        .map(timed)
        .concat(portless)
        .sort((a, b) => b.count - a.count),
      repeats: [...this.#warnings].map(([id, { quote, meaning, kind, occasions }]) => ({
        id,
        quote,
        meaning,
        kind,
        occasions: occasions.map(inMs),
      })),
      starts: this.#starts.map(inMs),
      elections: this.#elections.map(inMs),
    };
  }

  #hasKnownCause(events: readonly LogEvent[], meaning: LogLineKind | null): boolean {
    return meaning === 'listener-gone'
      ? this.#cannotListen
      : events.some(({ kind }) => CAUSES.includes(kind));
  }

  /** The listener has a thread of its own, so an election can begin between its failed binds and its end. */
  #followListener(kind: LogEvent['kind']): void {
    if (kind === 'cannot-listen') this.#cannotListen = true;
    if (ends(kind, 'cannot-listen')) this.#cannotListen = false;
  }

  /** A server line or `secureClientPort` can name the port too. Apache opens it before the first election. */
  #followClientPort(entry: LogEntry, events: readonly LogEvent[]): void {
    if (entry.head.includes(' clientPort is not set'))
      this.#portless = { quote: quoteEntry(entry), isRunning: false };
    else if (this.#portless === null) return;
    else if (/binding to port|bound to port|[cC]lientPortAddress is /.test(entry.head)) this.#portless = null;
    else if (events.some(({ kind }) => kind === 'loaded' || kind === 'serving'))
      this.#portless.isRunning = true;
  }

  #countStart(kind: LogEvent['kind'], time: LogTime | null): void {
    if (kind === 'starting') this.#startedAt = time;
    if (kind !== 'joining' && kind !== 'serving') return;
    this.#starts = withEntry(this.#starts, this.#startedAt);
    this.#startedAt = null;
  }

  #countElection(kind: LogEvent['kind'], time: LogTime | null): void {
    if (kind === 'starting') this.#elections = [];
    if (kind === 'loaded') this.#electedAt = time;
    if (kind !== 'serving' && kind !== 'joining') return;
    if (this.#startedAt === null) this.#elections = withEntry(this.#elections, this.#electedAt);
    this.#electedAt = null;
  }

  #recover(kind: LogEvent['kind']): void {
    if (kind !== 'starting' && kind !== 'loaded' && kind !== 'serving') return;
    this.#isExplained = false;
    this.#lastError = null;
    this.#unreadable = null;
    // A member that is restarted in a loop keeps its last error until a start gets further.
    this.#fatal = kind === 'starting' && this.#fatal !== null ? { ...this.#fatal, isRestarted: true } : null;
    if (kind === 'starting') this.#warnings.clear();
    if (kind === 'serving')
      for (const [id, tally] of this.#warnings)
        if (tally.count > 0) this.#warnings.set(id, { ...tally, count: 0 });
  }

  /** One exit is logged several times. The entry with a meaning, or else with an exception, says most. */
  #end(complaint: TimedComplaint, hasException: boolean): void {
    if (this.#isExplained) return;
    const rank = (complaint.meaning === null ? 0 : 1) + (hasException ? 2 : 0);
    const previous = this.#fatal;
    if (previous === null || previous.isRestarted || previous.exitCode !== null || rank > previous.rank)
      this.#fatal = { ...complaint, exitCode: null, isRestarted: false, rank };
  }

  #exit(code: number): void {
    if (code === 0) return;
    if ((this.#fatal === null || this.#fatal.isRestarted) && this.#lastError !== null)
      this.#end(this.#lastError, false);
    if (this.#fatal !== null && !this.#fatal.isRestarted) this.#fatal.exitCode = code;
  }

  #tally(text: string, complaint: TimedComplaint, kind: Repeat['kind']): void {
    const shape = text.replace(/[^\s=,]+/g, (word) => (/[\d/]/.test(word) ? '#' : word)).slice(0, 400);
    const id = createHash('sha256').update(shape).digest('hex').slice(0, 8);
    const before = this.#warnings.get(id);
    const isRoutine = complaint.meaning === null && ROUTINE.test(text);
    const occasions = isRoutine ? [] : withEntry(before?.occasions ?? [], complaint.time);
    putNewest(
      this.#warnings,
      id,
      { ...complaint, kind, occasions, count: (before?.count ?? 0) + complaint.count },
      WARNINGS_MAX,
    );
  }
}
