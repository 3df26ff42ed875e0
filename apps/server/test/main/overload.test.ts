import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { StalledProcess } from '../../../../packages/observe/test/stalled-process.ts';
import { EventLoopDelay } from '../../src/base/event-loop-delay.ts';
import { overloadReporter } from '../../src/health/alerts/overload-reporter.ts';

let host: StalledProcess;
let delay: EventLoopDelay;
let events: string[];
let ensembles: ReturnType<typeof alertsOf>[];

const alertsOf = (mayReportOverload: boolean) => ({
  mayReportOverload,
  isReportingOverload: false,
  reportOverload: vi.fn(function (this: { isReportingOverload: boolean }, sinceMs: number | null) {
    this.isReportingOverload = sinceMs !== null;
  }),
});

function repeatFor(totalMs: number, stallMs: number, runMs: number) {
  for (let ms = 0; ms < totalMs; ms += stallMs + runMs) {
    host.stall(stallMs);
    host.run(runMs);
  }
}

beforeEach(() => {
  host = new StalledProcess();
  events = [];
  ensembles = [false, true, true].map(alertsOf);
  delay = new EventLoopDelay(
    overloadReporter({ alerts: () => ensembles as never, logEvent: (event) => events.push(event) }),
  );
});
afterEach(() => {
  delay.close();
  host.restore();
});

it.each([180, 1_000, 8_000, 25_000])('reports repeated stalls of %i ms as one overload', (stallMs) => {
  repeatFor(100_000, stallMs, 20);
  expect(events).toEqual(['overloaded']);
  expect(ensembles.map((each) => each.isReportingOverload)).toEqual([false, true, false]);
  ensembles.unshift(alertsOf(true));
  host.run(70_000);
  expect(events).toEqual(['overloaded', 'overload-ended']);
  expect(ensembles.some((each) => each.isReportingOverload)).toBe(false);
});

it('does not end an alert from before a restart while the process is still overloaded', () => {
  const restored = Object.assign(alertsOf(true), { isReportingOverload: true });
  ensembles = [restored];
  repeatFor(100_000, 1_000, 20);
  expect(restored.reportOverload).not.toHaveBeenCalledWith(null);
  host.run(70_000);
  expect(restored.isReportingOverload).toBe(false);
});

it.each([
  ['one stop of 25 s', 25_000, 120_000],
  ['a laptop that sleeps and wakes briefly', 900_000, 2_000],
  ['a burst of work every second', 300, 700],
])('reports no overload for %s', (_name, stallMs, runMs) => {
  repeatFor(5 * (stallMs + runMs) + 100_000, stallMs, runMs);
  expect(events).toEqual([]);
});

it('keeps the longest delay for 30 to 60 seconds', () => {
  host.stall(3_100);
  host.run(30_000);
  expect(delay.maxMs).toBe(3_000);
  host.run(30_000);
  expect(delay.maxMs).toBe(0);
});
