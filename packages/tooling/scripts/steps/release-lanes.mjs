/** @import { Unit } from './release-types.ts' */

/**
 * Starts the units in their order, each as soon as one of `count` lanes is free. A stage that runs alone needs all lanes.
 * Once `isOver` returns true, no unit starts, and those that run are awaited.
 * @param {readonly Unit[]} units
 * @param {number} count
 * @param {(unit: Unit, lane: number) => Promise<void>} run
 * @param {() => boolean} isOver
 */
export async function runInLanes(units, count, run, isOver) {
  const running = new Map();
  for (const unit of units) {
    const { runsAlone } = unit.stage;
    while (running.size >= (runsAlone ? 1 : count)) await Promise.race(running.values());
    if (isOver()) break;
    let lane = 1;
    while (running.has(lane)) lane += 1;
    const ended = run(unit, lane).then(() => running.delete(lane));
    running.set(lane, ended);
    if (runsAlone) await ended;
  }
  await Promise.all(running.values());
}
