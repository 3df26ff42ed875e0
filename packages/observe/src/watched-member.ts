import type { Mode } from '@vivarium/timeline';
import { HandshakeBackOff } from './back-off.ts';
import type { Answer, Ask, Where } from './four-letter-word.ts';
import { MonitorReading } from './monitor-reading.ts';
import { SessionSigns } from './session-signs.ts';

export interface PolledMember extends Where {
  readonly id: number;
  readonly name: string;
  /** The member's role; absent if the ensemble's configuration is unknown. */
  readonly role?: 'voter' | 'observer';
  /** Set if the address is the near end of a tunnel. A refusal there counts only while other members answer. */
  readonly isForwarded?: boolean;
}

/** A four-letter command queued by `inTurn`, to be sent in place of a `srvr` poll. */
interface QueuedCommand {
  readonly word: string;
  readonly ask: Ask;
  readonly answered: (answer: Answer) => void;
}

/** What the status poller remembers of one member. */
export interface PollState {
  member: PolledMember;
  busy: boolean;
  mode: Mode | null;
  /** Whether the address was last reported as shared by several servers. */
  isShared: boolean;
  /** Outcome of the last `srvr`. */
  last: Answer['outcome'] | null;
  readonly mntr: MonitorReading;
  /** When to read `mntr` out of turn, because the member has taken a new role. */
  mntrDueAtMs: number | null;
  /** Configuration problems that the member reported last, as text. */
  faults: string;
  /** Whether the member's last answer reported a full disk. */
  isDiskFull: boolean;
  roundsUntilMntr: number;
  /** Send time of the last `srvr` that the member answered; null until the member has answered once. */
  askedAtMs: number | null;
  readonly session: SessionSigns;
  /** When the member last seemed to lose its role. */
  shakenAtMs: number;
  /** Send time of the first `srvr` that found the member absent, while that waits to be reported. */
  absentAtMs: number | null;
  /** When its port was last found closed; null if it has answered since. */
  closedAtMs: number | null;
  /** How often its outcome has changed since it last served. */
  changes: number;
  readonly backOff: HandshakeBackOff;
  cancelRetry: (() => void) | null;
  /** Whether its last connection broke without an answer, and that waits to be reported. */
  wasDropped: boolean;
  linesPerCommand: number;
  turns: number;
  waiting: QueuedCommand[];
}

export function watch(member: PolledMember): PollState {
  return {
    member,
    busy: false,
    mode: null,
    isShared: false,
    last: null,
    mntr: new MonitorReading(),
    mntrDueAtMs: null,
    faults: '[]',
    isDiskFull: false,
    roundsUntilMntr: 0,
    askedAtMs: null,
    session: new SessionSigns(),
    shakenAtMs: Number.NEGATIVE_INFINITY,
    absentAtMs: null,
    closedAtMs: null,
    changes: 0,
    backOff: new HandshakeBackOff(),
    cancelRetry: null,
    wasDropped: false,
    linesPerCommand: 1,
    turns: 0,
    waiting: [],
  };
}

export function addressOf({ host, port }: { readonly host: string; readonly port: number }): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
