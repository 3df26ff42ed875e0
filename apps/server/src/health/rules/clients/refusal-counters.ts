import type { FindingLevel } from '@vivarium/contract';

export interface RefusalCounter {
  readonly level: FindingLevel;
  /** The least rise in a minute that is a finding. */
  readonly least: number;
  /** Set if Vivarium's own attempts raise it while it has no session. */
  readonly mayBeOwn?: true;
  /** Set if it can rise by one on a follower whose leader is lost. */
  readonly risesInElection?: true;
}

const REFUSAL = { level: 'soon', least: 3 } as const;
const HINT = { level: 'advice', least: 3 } as const;
const FAULT = { level: 'soon', least: 1 } as const;

/** The counters of refusals and errors in `mntr`, as in Apache's ServerMetrics and ServerStats. */
export const COUNTERS = {
  ensemble_auth_fail: { ...REFUSAL, mayBeOwn: true },
  unsuccessful_handshake: { ...REFUSAL, mayBeOwn: true },
  tls_handshake_exceeded: REFUSAL,
  large_requests_rejected: REFUSAL,
  throttled_ops: REFUSAL,
  stale_requests_dropped: HINT,
  request_throttle_wait_count: HINT,
  sessionless_connections_expired: HINT,
  snapshot_rate_limited_count: HINT,
  restore_rate_limited_count: HINT,
  snapshot_error_count: FAULT,
  restore_error_count: FAULT,
  // FollowerRequestProcessor ends with "Socket closed" if it forwards a write at that moment.
  unrecoverable_error_count: { ...FAULT, risesInElection: true },
  quit_leading_due_to_disloyal_voter: FAULT,
} satisfies Record<string, RefusalCounter>;

export type RefusalCounterName = keyof typeof COUNTERS;

/**
 * Other rules report `connection_rejected`, `stale_sessions_expired`, `digest_mismatches_count` and the counters by
 * namespace. `connection_drop_count`, `stale_requests`, `stale_replies` and `cnxn_closed_without_zk_server_running` rise
 * with every four-letter command, closed client or election. Summaries, which begin with `avg_` and the like, count no
 * events. `auth_failed_count` counts failed TLS handshakes again, and never a wrong password.
 */
const ELSEWHERE = /^(connection_rejected|auth_failed_count)$|_per_namespace|^(avg|min|max|cnt|sum|p\d+)_|[{]/;
const SOUNDS_BAD = /error|fail|reject|refus|denied|exceed/;

/** Returns how to judge a metric, named without `zk_`; null if it counts no refusals or errors. */
export function counterOf(name: string): RefusalCounter | null {
  if (isKnown(name)) return COUNTERS[name];
  // Later versions and forks add counters.
  return SOUNDS_BAD.test(name) && !ELSEWHERE.test(name) ? HINT : null;
}

export function isKnown(name: string): name is RefusalCounterName {
  return Object.hasOwn(COUNTERS, name);
}
