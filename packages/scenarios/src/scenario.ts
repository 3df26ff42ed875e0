import type { FactLog } from './fact.ts';
import { Play, type PlayOptions } from './play.ts';
import { competingLock } from './plays/competing-lock.ts';
import { configurationBroadcast } from './plays/configuration-broadcast.ts';
import { groupMembership } from './plays/group-membership.ts';
import { masterElection } from './plays/master-election.ts';
import { workQueue } from './plays/work-queue.ts';

/** The scenarios. Each serves as a test, a demo and the documentation of a recipe. */
export const SCENARIOS = {
  masterElection,
  competingLock,
  configurationBroadcast,
  groupMembership,
  workQueue,
} as const satisfies Record<string, (play: Play, root: string) => Promise<void>>;

export type ScenarioName = keyof typeof SCENARIOS;

/**
 * Runs a scenario below `root`, which should not exist yet. Resolves with the scenario's event log if everything
 * happened as expected; otherwise rejects with PlayFailure. In both cases its sessions are closed and its nodes remain.
 */
export async function perform(name: ScenarioName, root: string, options: PlayOptions): Promise<FactLog> {
  const play = new Play(options);
  try {
    await SCENARIOS[name](play, root);
    return play.log;
  } finally {
    await play.end();
  }
}
