import type { MemberView } from '@vivarium/contract';

type Counter =
  | 'zxid'
  | 'lagTxns'
  | 'polledAtMs'
  | 'answerMs'
  | 'uptimeMs'
  | 'received'
  | 'sent'
  | 'latencyMs'
  | 'outstanding'
  | 'connections'
  | 'clientCounts'
  | 'sessions'
  | 'nodeCount'
  | 'figures';

/** A member without the counters that change with nearly every answer. */
export interface MemberState extends Omit<MemberView, Counter> {
  /** Null if it has never answered, and otherwise absent. */
  readonly polledAtMs?: number | null;
  readonly figures?: { readonly followersInSync?: number | undefined };
}

export function withoutCounters(member: MemberView): MemberState {
  const { zxid, lagTxns, polledAtMs, answerMs, uptimeMs, received, sent, latencyMs, ...rest } = member;
  const { outstanding, connections, clientCounts, sessions, nodeCount, figures, ...state } = rest;
  const kept = { figures: { followersInSync: figures?.followersInSync } };
  return Object.assign(state, kept, polledAtMs === null ? { polledAtMs } : null);
}
