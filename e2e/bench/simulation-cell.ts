import { simulate } from '@vivarium/sim';
import { SIMULATION_CELL } from './cells.ts';
import type { Figures } from './figures.ts';

const MEMBERS = 5;
const MINUTES = 10;
/**
 * Minimum number of client operations in a simulator run. With fewer operations, checking their results would be too
 * small a part of the measured CPU time.
 */
const OPERATIONS_MIN = 1_600;
const US_PER_SECOND = 1e6;

/**
 * Measures the CPU time of whole simulator runs in this process, each with a different seed. The first run only warms
 * up the JIT compiler.
 */
export function measureSimulation(repetitions: number, figures: Figures): void {
  for (let seed = 0; seed <= repetitions; seed++) {
    const before = process.cpuUsage();
    const { status, operations } = simulate({ seed, members: MEMBERS, observers: 0, minutes: MINUTES });
    const { user, system } = process.cpuUsage(before);
    if (status !== 'passed' || operations < OPERATIONS_MIN) {
      console.error(`seed ${seed} does not count: ${status}, ${operations} operations`);
    } else if (seed > 0) figures.note(SIMULATION_CELL, 'vivarium', (user + system) / US_PER_SECOND);
  }
}
