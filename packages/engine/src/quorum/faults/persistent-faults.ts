import { englishReason, type Reason, type StandingFault } from '@vivarium/timeline';
import type { Membership } from '../membership.ts';
import { RepeatedFaults } from './repeated-faults.ts';
import { firstDifference } from './server-lines.ts';

/** Maximum number of members whose server lists are stored. Only forged server ids could exceed this. */
const LISTS_MAX = 64;
/** Maximum length of the server list that another member sends, in characters. No real list is longer. */
const LIST_CHARS_MAX = 64 * 1024;
/**
 * A fault is reported after this many new connections have used the server id of a member that is already connected.
 */
const CLAIMS = 3;
/** Window for counting duplicate uses of a server id. The fault clears this long after the last duplicate. */
const CLAIM_SPAN_MS = 30_000;

/** Number of consecutive certificate or login failures with a member after which a fault is reported. */
const REFUSALS = 2;
/** A certificate or login fault clears this long after the last failure. Members retry at least once a minute. */
const REFUSAL_SPAN_MS = 150_000;

type FaultOf<Kind extends StandingFault['kind']> = StandingFault & { readonly kind: Kind };

/** Detects errors in the configuration of the ensemble from what other members send. */
export class PersistentFaults {
  private readonly self: number;
  private membership: Membership;
  private readonly changed: (faults: readonly StandingFault[]) => void;
  private even: readonly StandingFault[];
  private readonly lists = new Map<number, { readonly text: string; readonly fault: StandingFault | null }>();
  private readonly twice = new RepeatedFaults<number, FaultOf<'sidTwice'>>(CLAIMS, CLAIM_SPAN_MS);
  private readonly refused = new RepeatedFaults<string, FaultOf<'memberRefused'>>(REFUSALS, REFUSAL_SPAN_MS);
  private standing: readonly StandingFault[];

  /** `changed` is called with all current faults whenever they change. */
  constructor(self: number, membership: Membership, changed: (faults: readonly StandingFault[]) => void) {
    this.self = self;
    this.membership = membership;
    this.changed = changed;
    this.even = evenVoters(membership);
    this.standing = this.even;
  }

  /** Re-checks the voter count and the other members' server lists against a new configuration. */
  reconfigured(membership: Membership): void {
    // The others get this version too, but send their lists again only in the next election.
    if (membership.version > this.membership.version) this.lists.clear();
    this.membership = membership;
    this.even = evenVoters(membership);
    for (const [sid, { text }] of this.lists) this.lists.set(sid, { text, fault: this.compared(sid, text) });
    this.settle();
  }

  get all(): readonly StandingFault[] {
    return this.standing;
  }

  /** Reports the faults that were found in our own configuration at startup. */
  begin(): void {
    if (this.standing.length > 0) this.changed(this.standing);
  }

  /** Checks the server list of another member; `text` is empty if it sent none. */
  listed(sid: number, text: string): void {
    const known = this.lists.get(sid);
    if (text === '' || text === known?.text || text.length > LIST_CHARS_MAX) return;
    if (known === undefined && this.lists.size >= LISTS_MAX) return;
    const fault = this.compared(sid, text);
    this.lists.set(sid, { text, fault });
    if (fault !== null || (known !== undefined && known.fault !== null)) this.settle();
  }

  /** Call when a new connection uses a server id that is already taken, by this member or by a connected member. */
  claimed(sid: number, address: string | null, nowMs: number): void {
    if (!this.membership.members.has(sid)) return;
    // Two servers with the same id connect alternately. Keep the address reported first, so that the fault is stable.
    const fault = this.twice.get(sid) ?? ({ kind: 'sidTwice', sid, address } as const);
    // If `sid` is our own id, two servers certainly share it, so report the fault at once. Any other id is reported
    // only after `CLAIMS` duplicate connections.
    this.twice.report(sid, fault, nowMs, sid === this.self);
    this.settle();
  }

  /**
   * Call after each certificate or login check on a connection with the member at address `at`. `reason` says why the
   * check failed; it is null if the check passed.
   */
  checked(at: string, reason: Reason | null, nowMs: number): void {
    if (reason === null) this.refused.forget(at);
    else {
      const known = this.refused.get(at);
      const isSame = known !== undefined && englishReason(known.reason) === englishReason(reason);
      this.refused.report(at, isSame ? known : { kind: 'memberRefused', at, reason }, nowMs);
    }
    this.settle();
  }

  tick(nowMs: number): void {
    const isClaimOver = this.twice.tick(nowMs);
    if (this.refused.tick(nowMs) || isClaimOver) this.settle();
  }

  private compared(sid: number, text: string): StandingFault | null {
    // With dynamic reconfiguration, skip non-members. A server that has left or not yet joined has a different list.
    if (this.membership.version > 0 && !this.membership.members.has(sid)) return null;
    const difference = firstDifference(this.membership, text);
    return difference === null ? null : { kind: 'listsDiffer', by: sid, ...difference };
  }

  private settle(): void {
    const differing: StandingFault[] = [];
    for (const { fault } of this.lists.values()) if (fault !== null) differing.push(fault);
    const next = [...this.even, ...this.twice.all, ...differing, ...this.refused.all];
    const isNew = next.length !== this.standing.length || next.some((each) => !this.standing.includes(each));
    if (!isNew) return;
    this.standing = next;
    this.changed(next);
  }
}

function evenVoters({ members, groups }: Membership): readonly StandingFault[] {
  const voters = [...members.values()].filter(({ role }) => role === 'participant').length;
  // With weights, the number of voters does not matter.
  return voters % 2 === 0 && groups === null ? [{ kind: 'evenVoters', voters }] : [];
}
