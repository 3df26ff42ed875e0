import { expect, it, onTestFinished, vi } from 'vitest';
import { checkViews } from '../../../src/source/ensemble/tree/view-check.ts';
import { ShownZnodes } from '../../../src/stream/shown-znodes.ts';

it('reads the znodes in view in turn, and reports a watch whose answers are late', async () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const inView = { lists: ['/'], stats: ['/a', '/b', '/'], values: [] };
  const hub = {
    shown: [new ShownZnodes({ open: [], focus: '/open', inView })],
    get nowMs() {
      return Date.now();
    },
  };
  let delayMs = 1;
  const check = vi.fn(
    (_path: string) => new Promise<boolean>((resolve) => setTimeout(resolve, delayMs, true)),
  );
  const onBehind = vi.fn();
  const stop = checkViews(hub, { check }, onBehind);
  await vi.advanceTimersByTimeAsync(31_000);
  expect(check.mock.calls.flat()).toEqual(['/open', '/', '/open', '/a', '/open', '/']);
  expect(onBehind).toHaveBeenLastCalledWith(null);
  delayMs = 7_000;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onBehind).toHaveBeenLastCalledWith(29_400);
  delayMs = 1;
  await vi.advanceTimersByTimeAsync(5_000);
  expect(onBehind).toHaveBeenLastCalledWith(null);
  stop();
});
