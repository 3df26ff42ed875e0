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

it.each([
  ['shrinks the heap after a large job', true, '', 'await sleep(2_300)'],
  ['keeps the heap while another job runs', false, "trackJobMemory('writes')", 'await sleep(1_300)'],
  [
    'keeps a large heap',
    false,
    'globalThis.live = Array.from({ length: 3e6 }, (_, n) => ({ n }))',
    'await sleep(1_300)',
  ],
  [
    'keeps the heap of a busy process',
    false,
    '',
    'for (const end = Date.now() + 1_300; Date.now() < end;) await turn()',
  ],
])('%s', (_, isReleased, prepare, wait) => {
  const module = new URL('../../src/base/garbage-collection.ts', import.meta.url).href;
  const script = `
    const { trackJobMemory, LARGE_JOB_ZNODES } = await import(${JSON.stringify(module)});
    const { setTimeout: sleep, setImmediate: turn } = await import('node:timers/promises');
    const { PerformanceObserver, constants } = await import('node:perf_hooks');
    ${prepare};
    let isCollected = false;
    new PerformanceObserver((list) => {
      const { NODE_PERFORMANCE_GC_FLAGS_ALL_AVAILABLE_GARBAGE: all } = constants;
      isCollected ||= list.getEntries().some(({ detail }) => detail.flags & all);
    }).observe({ entryTypes: ['gc'] });
    await turn();
    trackJobMemory('writes')(LARGE_JOB_ZNODES);
    ${wait};
    await sleep(50);
    console.log(isCollected, typeof gc);`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(stdout.trim()).toBe(`${isReleased} undefined`);
});
