import type { Unit } from './release-progress.mjs';

export function runInLanes(
  units: readonly Unit[],
  count: number,
  run: (unit: Unit, lane: number) => Promise<void>,
  isOver: () => boolean,
): Promise<void>;
