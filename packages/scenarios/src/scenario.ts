import type { FactLog } from './fact.ts';
import { type ScenarioOptions, ScenarioRun } from './scenario-run.ts';
import { competingLock } from './scenarios/competing-lock.ts';
import { configurationBroadcast } from './scenarios/configuration-broadcast.ts';
import { groupMembership } from './scenarios/group-membership.ts';
import { masterElection } from './scenarios/master-election.ts';
import { workQueue } from './scenarios/work-queue.ts';

/** The scenarios. Each serves as a test, a demo and the documentation of a recipe. */
export const SCENARIOS = {
  masterElection,
  competingLock,
  configurationBroadcast,
  groupMembership,
  workQueue,
} as const satisfies Record<string, (run: ScenarioRun, root: string) => Promise<void>>;

export type ScenarioName = keyof typeof SCENARIOS;

/**
 * Runs a scenario below `root`, which should not exist yet. Resolves with the scenario's event log if everything
 * happened as expected; otherwise rejects with `ScenarioFailure`. In both cases its sessions are closed and its nodes remain.
 */
export async function perform(name: ScenarioName, root: string, options: ScenarioOptions): Promise<FactLog> {
  const run = new ScenarioRun(options);
  try {
    await SCENARIOS[name](run, root);
    return run.log;
  } finally {
    await run.end();
  }
}
