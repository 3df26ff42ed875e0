import type { EnsembleView, MemberView } from '@vivarium/contract';

export const DOWN = { condition: { state: 'down', reason: 'refused', sinceMs: null } } as const;
export const UNREACHABLE = {
  condition: { state: 'unreachable', reason: 'noWitness', sinceMs: null },
} as const;

export function member(id: number, facts: Partial<MemberView> = {}): MemberView {
  const fields: Omit<MemberView, 'condition'> = {
    id,
    name: `zk-${id}`,
    address: `127.0.0.1:218${id}`,
    embedded: true,
    reason: null,
    mode: 'follower',
    version: '3.9.5',
    zxid: '0x700000001',
    connections: 1,
    sessions: 1,
    uptimeMs: null,
    answerMs: null,
    outstanding: 0,
    nodeCount: 5,
    received: 0,
    sent: 0,
    latencyMs: null,
    polledAtMs: 1,
    role: 'voter',
    epoch: 7,
    lagTxns: 0,
    phase: 'broadcast',
    vote: null,
    sync: null,
    thread: 'running',
    pausedUntilMs: null,
    isolated: false,
    ...facts,
  };
  return { condition: { ...conditionOf(fields), sinceMs: null }, ...fields };
}

/** Returns the usual condition of a member with these fields. */
function conditionOf(fields: Omit<MemberView, 'condition'>): Omit<MemberView['condition'], 'sinceMs'> {
  const { thread, mode, phase } = fields;
  if (thread === 'paused') return { state: 'silent', reason: 'paused' };
  if (thread === 'killed') return { state: 'down', reason: 'refused' };
  if (fields.isPolled === false) return { state: 'unknown', reason: 'notPolled' };
  if (mode === null) return { state: 'unknown', reason: 'statusBlocked' };
  if (phase === 'discovery' || phase === 'synchronization') return { state: 'notServing', reason: 'syncing' };
  if (mode === 'looking')
    return { state: 'notServing', reason: phase === 'election' ? 'electing' : 'saysSo' };
  return {
    state: mode === 'standalone' ? mode : 'serving',
    reason: 'answers',
  };
}

/** Returns three voters, led by zk-2, and an observer. */
export function ensemble(facts: Partial<EnsembleView> = {}): EnsembleView {
  return {
    label: 'local · 3+1 embedded',
    embedded: true,
    capabilities: ['controls', 'closeSessions', 'sandbox', 'memberEvents', 'freeQueries'],
    poll: { command: 'srvr', intervalMs: 250 },
    watchKind: 'recursive watch',
    members: [
      member(1),
      member(2, { mode: 'leader' }),
      member(3),
      member(4, { mode: 'observer', role: 'observer' }),
    ],
    standing: {
      verdict: {
        kind: 'led',
        leader: 2,
        leaderName: 'zk-2',
        inStep: 3,
        voters: 3,
        needed: 2,
        silent: [],
      },
      epoch: 7,
      leader: 2,
      cuts: [],
      reasons: [],
      gapSinceMs: null,
      canary: null,
    },
    failovers: [],
    client: { state: 'connected', session: '0x1', sinceMs: 0 },
    ...facts,
  };
}

/** Returns the default `ensemble()` after it has lost its quorum. */
export function lost(): EnsembleView {
  const whole = ensemble();
  const verdict = { kind: 'noQuorum', answering: 1, voters: 3, needed: 2, silent: [] } as const;
  return { ...whole, standing: { ...whole.standing, verdict: { ...verdict, silent: [] }, leader: null } };
}
