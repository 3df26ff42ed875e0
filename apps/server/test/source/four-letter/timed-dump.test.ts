import { expect, it } from 'vitest';
import { parseDump } from '../../../src/source/four-letter/parse-dump.ts';
import { timedDump } from '../../../src/source/four-letter/timed-dump.ts';

const AT_MS = Date.UTC(2026, 11, 18, 5, 19, 17);
const TIMEOUTS = new Map([
  [1n, 6_000],
  [2n, 10_000],
  [3n, 30_000],
]);

/** Returns the time from `AT_MS` until each session expires, ms. */
function leftOf(text: string, timeouts: ReadonlyMap<bigint, number> = TIMEOUTS): (number | null)[] {
  return [...timedDump(parseDump(text), timeouts, AT_MS).expiries.values()].map(
    (expiresMs) => expiresMs && expiresMs - AT_MS,
  );
}

function sets(dates: readonly string[]): string {
  const [empty, ...others] = dates;
  const lines = others.map((date, index) => `1 expire at ${date}:\n\t0x${index + 1}\n`);
  return `SessionTracker dump:\nSession Sets (4)/(3):\n0 expire at ${empty}:\n${lines.join('')}`;
}

it('computes when sessions expire for members in any time zone', () => {
  // Output of 3.5 to 3.9 with user.timezone=Asia/Shanghai, America/Chicago and Asia/Kathmandu.
  const zones: [string, string[]][] = [
    ['CST 2026', ['13:19:20', '13:19:22', '13:19:26', '13:19:44']],
    ['NPT 2026', ['11:04:20', '11:04:22', '11:04:26', '11:04:44']],
    ['GMT+00:00 2026', ['05:19:20', '05:19:22', '05:19:26', '05:19:44']],
  ];
  for (const [zone, times] of zones)
    expect(leftOf(sets(times.map((time) => `Fri Dec 18 ${time} ${zone}`)))).toEqual([5_000, 9_000, 27_000]);
  const chicago = ['23:19:20', '23:19:22', '23:19:26', '23:19:44'].map(
    (time) => `Thu Dec 17 ${time} CST 2026`,
  );
  expect(leftOf(sets(chicago))).toEqual([5_000, 9_000, 27_000]);
});

it('computes session expiry when daylight saving time ends between two sessions', () => {
  const text = sets(
    ['EDT 01:59:59', 'EDT 01:59:59', 'EST 01:00:03', 'EST 01:00:21'].map(
      (time) => `Sun Nov 01 ${time.slice(4)} ${time.slice(0, 3)} 2026`,
    ),
  );
  const atMs = Date.UTC(2026, 10, 1, 5, 59, 54);
  const { expiries } = timedDump(parseDump(text), TIMEOUTS, atMs);
  expect([...expiries.values()].map((ms) => ms && ms - atMs)).toEqual([5_000, 9_000, 27_000]);
});

it('estimates session expiry on ZooKeeper 3.4, which prints the time since its machine started', () => {
  const times = ['08:04:38', '08:04:40', '08:04:42', '08:05:02'];
  const left = leftOf(sets(times.map((time) => `Thu Jan 01 ${time} CST 1970`)));
  for (const [index, really] of [5_600, 7_600, 27_600].entries())
    expect(Math.abs((left[index] ?? Number.NaN) - really)).toBeLessThan(3_000);
});

it('derives a member’s time zone from its own connection if no timeout is known', () => {
  const text = `${sets(['13:19:20', '13:19:22', '13:19:26', '13:19:44'].map((time) => `Fri Dec 18 ${time} CST 2026`))}ephemeral nodes dump:
Sessions with Ephemerals (0):
Connections dump:
Connections Sets (1)/(1):
1 expire at Fri Dec 18 13:19:30 CST 2026:
\tip: /127.0.0.1:39406 sessionId: 0x0
`;
  expect(leftOf(text, new Map())).toEqual([5_000, 9_000, 27_000]);
});

it('returns no session expiry for an unknown time zone or an invalid date', () => {
  const dates = ['13:19:20', '13:19:22', '13:19:26', '13:19:44'].map((time) => `Fri Dec 18 ${time} CST 2026`);
  expect(leftOf(sets(dates), new Map())).toEqual([null, null, null]);
  expect(leftOf(sets(['soon', 'later', 'Fri Foo 18 13:19:20 CST 2026', '']))).toEqual([null, null, null]);
  const anHour = new Map([[3n, 3_600_000]]);
  expect(leftOf(sets(dates), anHour)).toEqual([null, null, null]);
});
