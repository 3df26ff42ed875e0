import { expect, it } from 'vitest';
import { dashboardDisk } from '../../../src/health/rules/dashboard/dashboard-disk.ts';
import { judge } from '../rule-bench.ts';

const MIB = 2 ** 20;

it.each([
  [0, ['now']],
  [99 * MIB, ['soon']],
  [100 * MIB, []],
  [null, []],
])('dashboard-disk reports %s free bytes with the levels %j', (freeBytes, levels) => {
  const { findings } = judge(dashboardDisk, { freeSpace: { freeBytes } });
  expect(findings.map(({ level }) => level)).toEqual(levels);
});
