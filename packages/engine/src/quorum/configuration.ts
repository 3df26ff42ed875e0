import type { DiskOrder } from '../ports/outbox.ts';
import { type MemberAddress, type Membership, membershipText, verifierOf } from './membership.ts';
import { JointVerifier } from './verifier/joint.ts';
import type { QuorumVerifier } from './verifier/verifier.ts';

type StoreOrder = Extract<DiskOrder, { type: 'storeConfiguration' }>;

/**
 * Holds the committed ensemble configuration and, during a reconfig, the proposed one. While both exist, every decision
 * needs a quorum of each, because the next leader may be elected under either.
 */
export class QuorumConfiguration implements QuorumVerifier {
  current: Membership;
  /** Text of the committed configuration. */
  text: string;
  /** Null unless a later configuration was proposed. */
  proposed: Membership | null;
  /** Members of the committed and the proposed configuration. For a member in both, the committed address wins. */
  members: ReadonlyMap<number, MemberAddress>;
  /** This server's own `server.N` entry. The last known one is kept after the server has left the ensemble. */
  own: MemberAddress | undefined;
  private verifier: QuorumVerifier;
  private readonly sid: number;
  private readonly order: (order: StoreOrder) => void;

  /** `order` is a callback that queues a disk write of the configuration; disk writes complete in sequence. */
  constructor(
    sid: number,
    current: Membership,
    proposed: Membership | null,
    order: (order: StoreOrder) => void,
  ) {
    this.sid = sid;
    this.order = order;
    this.current = current;
    this.text = membershipText(current);
    // Ignore a proposed configuration that is already committed; a crash can leave its file behind.
    this.proposed = proposed !== null && proposed.version > current.version ? proposed : null;
    this.members = this.allMembers();
    this.own = this.members.get(sid);
    this.verifier = this.verifierOfBoth();
  }

  get version(): number {
    return this.current.version;
  }

  /** The latest configuration that this member knows. Source: Apache's lastSeenQuorumVerifier. */
  get latest(): Membership {
    return this.proposed ?? this.current;
  }

  get inForce(): QuorumVerifier {
    return verifierOf(this.current);
  }

  get votersInForce(): ReadonlySet<number> {
    return this.inForce.voters;
  }

  get voters(): ReadonlySet<number> {
    return this.verifier.voters;
  }

  weight(sid: number): number {
    return this.verifier.weight(sid);
  }

  isQuorum(sids: Iterable<number>): boolean {
    return this.verifier.isQuorum(sids);
  }

  /**
   * Records a configuration that the leader proposes. It replaces an uncommitted proposal of an earlier leader, even
   * one with a higher version.
   */
  propose(next: Membership): void {
    if (next.version === this.latest.version) return;
    this.proposed = next.version > this.version ? next : null;
    this.order({
      type: 'storeConfiguration',
      name: 'proposed',
      text: membershipText(this.latest),
      version: this.latest.version,
    });
    this.settle();
  }

  /** Makes `next` the committed configuration. Returns false, and changes nothing, unless its version is newer. */
  commit(next: Membership): boolean {
    if (next.version <= this.version) return false;
    this.current = next;
    this.text = membershipText(next);
    if (this.proposed !== null && this.proposed.version <= next.version) this.proposed = null;
    this.order({ type: 'storeConfiguration', name: 'committed', text: this.text, version: next.version });
    this.settle();
    return true;
  }

  private settle(): void {
    this.members = this.allMembers();
    this.own = this.members.get(this.sid) ?? this.own;
    this.verifier = this.verifierOfBoth();
  }

  private allMembers(): ReadonlyMap<number, MemberAddress> {
    const { current, proposed } = this;
    return proposed === null ? current.members : new Map([...proposed.members, ...current.members]);
  }

  private verifierOfBoth(): QuorumVerifier {
    const current = verifierOf(this.current);
    return this.proposed === null ? current : new JointVerifier(current, verifierOf(this.proposed));
  }
}

/** True if two configurations have the same server lines, ignoring client addresses, which elections do not use. */
export function haveSameMembers(one: Membership, other: Membership): boolean {
  if (one.members.size !== other.members.size) return false;
  for (const [sid, { host, quorumPort, electionPort, role }] of one.members) {
    const theirs = other.members.get(sid);
    const isSame =
      theirs?.host === host &&
      theirs.quorumPort === quorumPort &&
      theirs.electionPort === electionPort &&
      theirs.role === role;
    if (!isSame) return false;
  }
  return true;
}
