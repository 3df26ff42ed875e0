import { expect } from '@playwright/test';
import type { Ensemble, EnsembleMember } from '../../../../harness/index.ts';
import { PATIENCE_MS } from '../../../../harness/page.ts';

/** The rules that follow from an ensemble's configuration. */
export interface Rules {
  /** Whether the leader answers `srvr` with its mode. */
  readonly isLeaderSeen: boolean;
  readonly isQuorum: (sids: readonly number[]) => boolean;
}

/** The state of the servers. */
export interface Truth extends Rules {
  readonly ensemble: Ensemble;
  readonly running: readonly EnsembleMember[];
  /** Null without a quorum. */
  readonly leader: EnsembleMember | null;
}

/** Waits until the running members have settled as the quorum rule predicts, and returns their state by `srvr`. */
export async function truthOf(
  ensemble: Ensemble,
  { isQuorum = (sids) => sids.length >= 2, isLeaderSeen = true }: Partial<Rules>,
): Promise<Truth> {
  const running = ensemble.members.filter(({ server }) => server.pid !== undefined);
  const voters = running.filter(({ isObserver }) => !isObserver);
  const hasQuorum = isQuorum(voters.map(({ sid }) => sid));
  let leader: EnsembleMember | null = null;
  await expect(async () => {
    const modes = await ensemble.modes();
    const rest = running.filter(({ sid }) => modes.get(sid) !== 'follower' && modes.get(sid) !== 'observer');
    const settled = hasQuorum ? [isLeaderSeen ? 'leader' : 'none'] : running.map(() => 'none');
    expect(rest.map(({ sid }) => modes.get(sid) ?? 'none')).toEqual(settled);
    leader = hasQuorum ? (rest[0] ?? null) : null;
  }).toPass({ timeout: PATIENCE_MS, intervals: [200] });
  return { ensemble, running, leader, isLeaderSeen, isQuorum };
}
