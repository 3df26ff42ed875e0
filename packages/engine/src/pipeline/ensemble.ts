import type { ErrorCode, Zxid } from '@vivarium/jute';
import type { LoggedEntry } from '../ports/logged-entry.ts';
import type { ForwardedRequest } from '../ports/replica.ts';
import type { Membership } from '../quorum/membership.ts';
import type { ReconfigRequest } from '../quorum/plan-reconfiguration.ts';

/** Interface through which the request pipeline talks to the rest of the ensemble. */
export interface Ensemble {
  /** True while this member is the leader. */
  readonly leads: boolean;
  /** Sends a write to the leader. */
  forward(request: ForwardedRequest): void;
  /** Broadcasts a proposal that this leader has appended to its own log. Only for the leader. */
  proposed(entry: LoggedEntry): void;
  /** Returns the membership that a reconfig request would produce, or an error code. Only for the leader. */
  planReconfiguration(request: ReconfigRequest, zxid: Zxid): Membership | ErrorCode;
  /** Stores a proposed configuration; call before its reconfig transaction is logged. */
  proposeConfiguration(next: Membership): void;
  /** Text of the committed configuration. */
  readonly configuration: string;
  /** Starts a leader hand-over to server `to` (null: any voter). Returns an error code if that is not possible. */
  handOver(to: number | null): ErrorCode;
  /** Asks the ensemble to confirm a client's `sync` request. `Pipeline.synced` is called on confirmation. */
  sync(): void;
}
