import type { ApplicationEntry } from '@vivarium/contract';

/** Whether to say what ZooKeeper did before a change: only if ZooKeeper had trouble, or the application may have failed. */
export function mentionsZooKeeper({ what, how, zookeeper: { state, failover } }: ApplicationEntry): boolean {
  const hadTrouble = failover !== null || (state !== 'led' && state !== 'unobserved');
  const mayHaveFailed = what === 'noLeader' || what === 'unitsDown' || (what === 'left' && how !== 'closed');
  return hadTrouble || mayHaveFailed;
}
