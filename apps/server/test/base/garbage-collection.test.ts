import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { chooseFleetFlags } from '../../src/base/garbage-collection.ts';

it('tunes the collector with flags that this Node.js accepts while it runs', () => {
  const flags = chooseFleetFlags([], '--max-old-space-size=2048 --require /opt/parallel/hook.cjs');
  expect(flags).toContain('--no-parallel-scavenge');
  const script = `
    for (const flag of ${JSON.stringify(flags)}) require('node:v8').setFlagsFromString(flag);
    let kept = [];
    for (let n = 0; n < 3e6; n += 1) kept = n % 5e5 === 0 ? [] : (kept.push({ n }), kept);`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

it.each([
  [['--single-threaded-gc'], ''],
  [['--parallel_scavenge'], ''],
  [['--heap-growing-percent=20'], ''],
  [[], '--enable-source-maps "--max-semi-space-size=64"'],
])('leaves the collector alone if the user has passed %j or "%s"', (execArgv, nodeOptions) => {
  expect(chooseFleetFlags(execArgv, nodeOptions)).toEqual([]);
});

it('shrinks the heap after a large job, but not while another job runs', () => {
  const module = new URL('../../src/base/garbage-collection.ts', import.meta.url).href;
  const script = `
    const { trackJobMemory, LARGE_JOB_ZNODES } = await import(${JSON.stringify(module)});
    const { mock } = await import('node:test');
    mock.timers.enable({ apis: ['setTimeout'] });
    const [endLarge, endSmall] = [trackJobMemory('writes'), trackJobMemory('writes')];
    let kept = Array.from({ length: 1e6 }, (_, n) => ({ n }));
    kept = null;
    const heaps = [() => endLarge(LARGE_JOB_ZNODES), () => endSmall(1)].map((end) => {
      end();
      mock.timers.tick(1_000);
      return process.memoryUsage().heapTotal;
    });
    console.log(heaps[1] / heaps[0], typeof gc);`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  const [ratio, type] = stdout.trim().split(' ');
  expect(Number(ratio)).toBeLessThan(0.5);
  expect(type).toBe('undefined');
});
