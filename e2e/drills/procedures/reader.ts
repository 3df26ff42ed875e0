import assert from 'node:assert/strict';
import type { DrillMember } from '../drill-member.ts';
import type { Scene } from '../scene.ts';
import { type Step, Stopped, stepsOf } from './manual-steps.ts';
import { foldersOf, type Printed, untilServing, type Values } from './shell.ts';

/** Carries out the first step of two procedures, and returns the only leader. */
async function leaderAmong(members: readonly DrillMember[], step: Step): Promise<DrillMember> {
  const modes = await Promise.all(members.map((on) => step(1, { on })));
  const [leader, ...rivals] = members.filter((_, at) => /leader|standalone/.test(modes[at] ?? ''));
  if (modes.includes('') || leader === undefined || rivals.length > 0) throw new Stopped(1, modes.join());
  return leader;
}

const restartSteps = (scene: Scene): Step => stepsOf(scene, 'Restart members one by one', 6);

/** Step 2 of a restore links to this step of a restart. */
async function checkForDeletedLogs(scene: Scene, on: DrillMember): Promise<void> {
  await restartSteps(scene)(2, { on, stopsIf: ({ output }) => output !== '' });
}

export async function restartOneByOne(scene: Scene, change: Values): Promise<void> {
  const { members } = scene;
  const step = restartSteps(scene);
  const leader = await leaderAmong(members, step);
  for (const on of members) await checkForDeletedLogs(scene, on);
  for (const on of members) await step(3, { on, stopsIf: ({ code }: Printed) => code !== 0 && code !== 1 });
  await step(4, {
    values: { ALL: scene.addresses.join() },
    stopsIf: ({ output }) => /\((data-differs|files-missing|member-identity|next-election)\)/.test(output),
  });
  await step(5, { values: { LEADER: leader.address } });
  for (const on of [...members.filter((each) => each !== leader), leader]) {
    Object.assign(on.config, change);
    await step(6, { on });
    await untilServing(scene);
    await leaderAmong(members, step);
  }
}

/** With `hasChosen`, the reader has been stopped before, and has chosen the ensemble's tree. */
export async function replaceData(scene: Scene, on: DrillMember, { hasChosen = false } = {}): Promise<void> {
  const others = scene.members.filter((each) => each !== on);
  const step = stepsOf(scene, 'Replace the data of one member', 6);
  const values = {
    LEADER: (await leaderAmong(others, step)).address,
    FOLDERS: scene.members.map(foldersOf).join(' '),
  };
  if (!hasChosen) {
    const history = await step(2, {
      values,
      stopsIf: ({ output }) => /"agree": false|Do not start/.test(output),
    });
    assert.match(history, /"agree": /);
    const writes = await step(3, {
      on,
      values,
      stopsIf: ({ output }) => /^ +(missing|different|undeleted) /m.test(output),
    });
    assert.match(writes, /Equal: \d/);
  }
  await step(4, { values });
  await step(5, { on });
  await leaderAmong(others, step);
  await step(6, { on });
  await untilServing(scene);
}

/** Backs up a member that still serves. In a loop of elections, it can stop serving before the backup has a session. */
async function backUp(on: DrillMember, step: Step): Promise<boolean> {
  if ((await on.mode()) === undefined) return false;
  try {
    await step(2, { on });
    return true;
  } catch (error) {
    if (error instanceof Stopped && (await on.mode()) === undefined) return false;
    throw error;
  }
}

/**
 * Begins after the applications have stopped. Returns the writes that step 4 has listed, and that this reader gives up.
 * @param source null if `vivarium repair` has written the folder
 */
export async function restoreEnsemble(scene: Scene, source: string | null): Promise<string> {
  const { members } = scene;
  const step = stepsOf(scene, 'Restore the ensemble', 8);
  const copies: string[] = [];
  for (const on of members) {
    const isSaved = await backUp(on, step);
    if (!isSaved && on.isRunning) await checkForDeletedLogs(scene, on);
    copies.push(isSaved ? `saved/${on.address}` : foldersOf(on));
  }
  if (source !== null) await step(3, { values: { SOURCE: source } });
  const lost = await step(4, {
    values: { COPY: copies.join(' ') },
    stopsIf: ({ output }) => !output.includes('Equal: '),
  });
  for (const number of [5, 6, 7]) for (const on of members) await step(number, { on });
  await untilServing(scene);
  for (const on of members) await step(8, { on });
  return lost;
}
