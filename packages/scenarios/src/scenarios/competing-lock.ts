import { HOUR_MS } from '@vivarium/timeline';
import { lockWorker } from '../actors/lock-worker.ts';
import type { Fact } from '../fact.ts';
import type { ScenarioRun } from '../scenario-run.ts';

const WORKERS = ['worker-1', 'worker-2', 'worker-3'] as const;
const ROUNDS = 3;

/**
 * Three processes compete for one lock and get it in the order of their arrival. One crashes while it holds the lock;
 * when its session expires, the next in line gets it. Two processes never hold the lock at the same time.
 */
export async function competingLock(run: ScenarioRun, root: string): Promise<void> {
  const path = `${root}/orders`;
  const work = lockWorker({ path, holdMs: 60, restMs: 20, rounds: ROUNDS });
  // This worker keeps the lock until it crashes.
  const doomed = await run.start('worker-0', lockWorker({ path, holdMs: HOUR_MS, restMs: 0, rounds: 1 }));
  await run.until('the first worker holds the lock', ({ what }) => what === 'holds');
  for (const name of WORKERS) {
    await run.start(name, work);
    await run.until(`${name} waits`, ({ client, what }) => client === name && what === 'waits');
  }
  await run.disturb();
  await doomed.die();
  for (const name of WORKERS) {
    const released = (fact: Fact) => fact.client === name && fact.what === 'released';
    await run.until(
      `${name} has had the lock ${ROUNDS} times`,
      () => run.facts.filter(released).length === ROUNDS,
    );
  }
  checkHolders(run);
}

/**
 * Checks that only one worker holds the lock at a time, and that fencing tokens increase. A worker holds the lock from
 * its `holds` event to its `released` or `died` event.
 */
function checkHolders(run: ScenarioRun): void {
  let holder: string | null = null;
  let token = 0;
  for (const { client, what, zxid } of run.facts) {
    if (what === 'holds') {
      run.must(holder === null, `${client} holds the lock at the same time as ${holder}`);
      run.must((zxid ?? 0) > token, `the token of ${client} is not greater than the one before`);
      holder = client;
      token = zxid ?? 0;
    } else if ((what === 'released' || what === 'died') && client === holder) holder = null;
  }
}
