import { englishReason, type Reason } from '@vivarium/engine';
import { now } from '../server/clock.ts';
import type { Logger } from '../server/logger.ts';
import { reasonOfError } from '../server/reasoned-error.ts';
import type { MemberEnd } from './member-socket.ts';

/** The set of logged faults is cleared when it reaches this size, because any host that connects can add entries. */
const FAULTS_MAX = 1000;
/** A member that stays unreachable is logged again after this time, so that the log shows that it lasts, ms. */
const UNREACHABLE_AGAIN_MS = 60_000;

/** Called with the reason when a connection with a member fails. Called with null when a later connection succeeds. */
export type MemberChecked = (remote: string, reason: Reason | null) => void;

/**
 * Logs why connections with other members fail. Members retry constantly, so each reason is logged once until a
 * connection succeeds. Every failure is also passed to `checked`, unless the address belongs to no member.
 */
export class LinkFaults {
  private readonly logger: Logger;
  private readonly checked: MemberChecked;
  private readonly logged = new Set<string>();
  /** Addresses of the other members to which this member has tried to connect. */
  private readonly members = new Set<string>();
  /** When each unreachable election address was last logged, ms. */
  private readonly unreachableAtMs = new Map<string, number>();

  constructor(logger: Logger, checked: MemberChecked) {
    this.logger = logger;
    this.checked = checked;
  }

  /** Records that this address belongs to a member, so that its connection failures reach the `checked` callback. */
  dialled(address: string): void {
    this.members.add(address);
  }

  /** Logs in Apache's words that a member's election port accepts no connection. */
  unreachable(sid: number, remote: string, error: NodeJS.ErrnoException): void {
    const atMs = now().monotonicMs;
    if (atMs - (this.unreachableAtMs.get(remote) ?? Number.NEGATIVE_INFINITY) < UNREACHABLE_AGAIN_MS) return;
    this.unreachableAtMs.set(remote, atMs);
    // The error for a host with several addresses has no message.
    this.logger.warn(
      `Cannot open channel to ${sid} at election address ${remote} (${error.message || error.code})`,
    );
  }

  reached(remote: string): void {
    this.unreachableAtMs.delete(remote);
  }

  failed(end: MemberEnd, remote: string, error: Error): void {
    const why = reasonOfError(error);
    const reason = englishReason(why);
    if (end.side === 'dialled') this.checked(remote, why);
    else if (this.members.has(end.host)) this.checked(end.host, why);
    const fault = `${placeOf(end, remote)}${reason}`;
    if (this.logged.has(fault)) return;
    if (this.logged.size >= FAULTS_MAX) this.logged.clear();
    this.logged.add(fault);
    const what =
      end.side === 'dialled' ? `cannot connect to ${remote}` : `refusing a connection from ${end.host}`;
    this.logger.error(`${what} (${end.port} port of a member): ${reason}`);
  }

  succeeded(end: MemberEnd, remote: string): void {
    const place = placeOf(end, remote);
    const faults = [...this.logged].filter((fault) => fault.startsWith(place));
    if (faults.length === 0) return;
    for (const fault of faults) this.logged.delete(fault);
    this.checked(end.side === 'dialled' ? remote : end.host, null);
  }
}

/**
 * Returns the prefix of a peer's entries in the set of logged faults. Omits the source port of an inbound connection,
 * because it differs on every attempt.
 */
const placeOf = ({ side, port, host }: MemberEnd, remote: string): string =>
  `${side} ${port} ${side === 'dialled' ? remote : host} `;
