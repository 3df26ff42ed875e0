import {
  EnsembleMember,
  Member,
  type MemberInput,
  type Outbox,
  type QuorumView,
  type TxnBody,
} from '@vivarium/engine';
import type { SessionId, TxnHeader, Zxid } from '@vivarium/jute';
import type { Boot, MemberFactory, SimMember } from '../../src/index.ts';

// Creates members with one planted bug each by wrapping or patching production members, which have no hooks for this.

export function sound({ config, recovered, seed, ensemble }: Boot): Member | EnsembleMember {
  if (ensemble === null) return new Member(config, recovered, seed);
  return new EnsembleMember(config, ensemble.peer, ensemble.epochs, recovered, seed);
}

type Again = (input: MemberInput) => void;

export interface Wrong {
  /** Maps an input to the inputs that the member receives instead. Return an empty list to drop the input. */
  readonly before?: (input: MemberInput) => readonly MemberInput[];
  /** Changes the member's output after a step; `again` passes one more input to the member. */
  readonly after?: (outbox: Outbox, again: Again, input: MemberInput) => void;
}

/** Wraps a member and changes its inputs and outputs to plant a bug. */
export class Around implements SimMember {
  private readonly inner: Member | EnsembleMember;
  private readonly wrong: Wrong;
  /** Returns the member's quorum state; absent for a standalone member. */
  readonly quorumView?: () => QuorumView;

  constructor(inner: Member | EnsembleMember, wrong: Wrong) {
    this.inner = inner;
    this.wrong = wrong;
    if (inner instanceof EnsembleMember) this.quorumView = () => inner.quorumView();
  }

  step(input: MemberInput, outbox: Outbox): void {
    for (const each of this.wrong.before?.(input) ?? [input]) this.inner.step(each, outbox);
    this.wrong.after?.(outbox, (more) => this.inner.step(more, outbox), input);
  }

  view() {
    return this.inner.view();
  }

  sessionViews() {
    return this.inner.sessionViews();
  }

  ephemerals() {
    return this.inner.ephemerals();
  }

  treeDigest() {
    return this.inner.treeDigest();
  }

  get lastApplied(): Zxid {
    return (this.inner as EnsembleMember).lastApplied;
  }
}

/** Creates members of an ensemble from a modified class. */
export function of(bugged: typeof EnsembleMember): MemberFactory {
  return ({ config, recovered, seed, ensemble }) => {
    if (ensemble === null) throw new Error('this bug needs an ensemble');
    return new bugged(config, ensemble.peer, ensemble.epochs, recovered, seed);
  };
}

interface Verifier {
  readonly voters: ReadonlySet<number>;
  weight(sid: number): number;
  isQuorum(sids: Iterable<number>): boolean;
}

/** Private fields of a member that the planted bugs change. */
export interface Insides {
  readonly service: {
    readonly watches: Record<'addData' | 'addPersistent', (path: string, watcher: object) => void>;
    readonly tree: { ephemeralsOf: (session: SessionId) => readonly string[] };
    readonly sessions: { find(id: SessionId): object | undefined; remove(id: SessionId): void };
    readonly pipeline: { readonly proposals: Iterable<{ readonly header: TxnHeader; body: TxnBody }> };
  };
  readonly peer: {
    readonly identity: { verifier: Verifier };
    readonly configuration: {
      readonly votersInForce: ReadonlySet<number>;
      isQuorum(sids: Iterable<number>): boolean;
    };
    readonly leader: {
      readonly proposals: { revoke: (sid: number) => void };
      readonly handOver: { readonly isRunning: boolean };
    } | null;
    readonly learner: { cutAt: Zxid } | null;
  };
}

export function insidesOf(member: Member | EnsembleMember): Insides {
  return member as unknown as Insides;
}
