import type { QuorumView, Reason } from '@vivarium/engine';
import type { ZooConfig } from '../config/zoo-config.ts';
import type { Metric } from '../metrics/metric.ts';
import type { MemberPort } from '../server/member-port.ts';

/** Server state needed to answer four-letter commands. */
export interface WordContext {
  /** The running member; null until it serves clients. */
  readonly member: MemberPort | null;
  /** Returns this member's view of the quorum; null for a standalone server. */
  readonly quorum: () => QuorumView | null;
  readonly config: ZooConfig;
  /** The client ports that are bound, for plaintext and for TLS; -1 if there is no such port. */
  readonly clientPort: number;
  readonly secureClientPort: number;
  /** Returns the total size of the snapshot files (`data`) and of the log files (`log`). */
  readonly directorySizes: () => { readonly data: number; readonly log: number };
  readonly metrics: () => readonly Metric[];
  /** Returns the reason if the member stopped serving because its disk is full; otherwise null. */
  readonly diskFull: () => Reason | null;
  readonly now: () => { readonly monotonicMs: number; readonly wallMs: number };
}

/** The connection that sent the command. */
export interface CommandSender {
  readonly address: string;
  readonly port: number;
  /** The bytes received on the connection, starting with the four-letter command. */
  readonly chunk: Uint8Array;
}
