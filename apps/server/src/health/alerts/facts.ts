import type { MemberSample } from '../../history/series/member-sample.ts';

/** Snapshot of an ensemble's state, on which alert rules are evaluated. */
export interface Facts {
  readonly nowMs: number;
  readonly members: readonly MemberFacts[];
  /** Whether the ensemble has a leader, or is a standalone server that serves requests; null while unknown. */
  readonly isLed: boolean | null;
  /** Times of the elections of new leaders, oldest first. The first election after a start does not count. */
  readonly elections: readonly number[];
  /** Highest znode count that any member reports, now and a day ago; null if unknown. */
  readonly znodes: number | null;
  readonly znodesDayAgo: number | null;
  readonly certificates: readonly CertificateFacts[];
  /** Whether audit records can be written. */
  readonly canAudit: boolean;
}

export interface MemberFacts {
  readonly name: string;
  /** Whether the member is not responding; null until a poll has succeeded or failed. */
  readonly isSilent: boolean | null;
  /** Whether the member reports that it is the leader. */
  readonly leads: boolean;
  /** The latest two samples, newest first. */
  readonly samples: readonly MemberSample[];
}

export interface CertificateFacts {
  /** `host:port` of the server, or a name for the dashboard's own certificate. */
  readonly name: string;
  readonly endsMs: number;
}
