import { hex64 } from '@vivarium/jute';
import { clientExpiries } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import type { LoggedEvent } from '../../src/history/activity/store/event-log.ts';
import { sessionRecordsIn } from '../../src/history/activity/store/session-end-store.ts';
import { upgradeEvent } from '../../src/storage/upgrade/events.ts';
import { endsBench } from './ends-bench.ts';

/** Negative as a signed number, like the ids of members above 127. */
const ID = 0xf000_0000_0000_0001n;

/** Polls a session that is connected but silent at 25 s, and gone at 40 s. */
function silentSession(counted: number | null) {
  let nowMs = 25_000;
  const answers = [0, counted].map((n) => ({ outcome: 'text', text: `zk_stale_sessions_expired\t${n}\n` }));
  const mntr = () => (counted === null ? null : answers[Number(nowMs > 25_000)]);
  const bench = endsBench({}, { wallMs: () => nowMs, mntr });
  bench.list([[ID, 30]]);
  bench.ends.step();
  nowMs = 40_000;
  bench.list([]);
  bench.ends.step();
  return bench;
}

it.each([
  [1, 'expired'],
  [null, 'expired'],
  [0, 'unknown'],
])('calls a silent session that is gone after its deadline, with %s counted, %s', (counted, how) => {
  const { ends } = silentSession(counted);
  expect(ends.records.ends).toMatchObject([
    { how, evidence: ['dump', 'deadline', 'silence'], count: 1, clients: [{ host: '10.0.0.7' }] },
  ]);
  expect(ends.unheardAt(ID, 31_000)?.host).toBe('10.0.0.7');
});

it('withdraws a lost session once it has turned out not to have expired', () => {
  const { ends, added } = endsBench();
  const [refuted, unanswered, known] = [
    { id: null, atMs: 1 },
    { id: null, atMs: 2 },
    { id: 7n, atMs: 3 },
  ];
  ends.readLost([refuted, unanswered, known]);
  ends.step();
  ends.readLost([unanswered, known]);
  ends.step();
  expect(ends.records.ends.map(({ atMs }) => atMs)).toEqual([2, 3]);
  expect(added.at(-1)?.ends).toMatchObject([{ atMs: 1, revision: 2, count: 0 }]);
  ends.readLost([unanswered]);
  ends.step();
  expect(ends.records.ends.map(({ atMs }) => atMs)).toEqual([2]);
});

it.each([
  ['was closed', ['closed'], null, 2],
  ['was closed at another member', ['disconnected'], 'closed', 2],
  ['could not be closed', ['closed'], 'expires', 1],
  ['was cut off', ['disconnected'], null, 1],
] as const)(
  'counts the clients’ expiries beside an own session that %s',
  async (_title, states, outcome, count) => {
    let nowMs = 10_000;
    const answers = [0, 2].map((n) => ({ outcome: 'text', text: `zk_stale_sessions_expired\t${n}\n` }));
    const mntr = () => answers[Number(nowMs > 10_000)];
    const { ends, list, ownSessions } = endsBench({}, { wallMs: () => nowMs, mntr });
    const follow = ownSessions.follower(30_000);
    follow({ name: 'connected', sessionId: hex64(ID), timeoutMs: 30_000 } as never);
    list([[ID, 35]]);
    ends.step();
    for (const name of states) follow({ name } as never);
    const abandoned = { sessionId: hex64(ID), closeAt: async () => outcome };
    if (outcome !== null) ownSessions.close(abandoned as never, [{ host: '10.0.0.1', port: 0 }]);
    await ownSessions.stop();
    nowMs = 45_000;
    list([]);
    ends.step();
    expect(clientExpiries(ends.records.expiries, ends.records.ends)).toMatchObject([{ count }]);
  },
);

it.each(['tap', 'member'] as const)('replaces a polled cause with that from the %s', (source) => {
  const bench = silentSession(1);
  bench[source](ID, 'closed');
  expect(bench.ends.endOf(ID)).toBe('closed');
  bench.ends.step();
  expect(bench.added.flatMap(({ ends }) => ends)).toMatchObject([
    { revision: 1, how: 'expired', count: 1 },
    { revision: 2, count: 0 },
    { revision: 1, how: 'closed', evidence: [source], count: 1 },
  ]);
});

it('takes the cause from a log line, and continues from the stored records after a restart', () => {
  const { ends, added } = silentSession(0);
  ends.readLoggedExpiries([ID]);
  ends.step();
  const stored = { ends: added.flatMap((each) => each.ends), expiries: [] };
  const restarted = endsBench({}, { stored, wallMs: () => 50_000 }).ends;
  expect(restarted.records.ends).toEqual(ends.records.ends);
  expect(restarted.records.ends).toMatchObject([
    { how: 'expired', evidence: expect.arrayContaining(['log']) },
  ]);
});

it('keeps an ended owner of ephemeral znodes however many short sessions follow', () => {
  const { ends, tap } = endsBench({ 1: ['/a'] });
  for (let id = 1n; id < 11_000n; id += 1n) tap(id, 'expired');
  ends.step();
  expect(ends.owners().ended).toMatchObject([{ session: 1n, paths: ['/a'] }]);
  expect(ends.records.ends.filter(({ isOwn }) => !isOwn).map(({ count }) => count)).toEqual([
    5_000, 5_000, 998,
  ]);
});

it('converts the session lines of 0.8.0, in which closed also meant unknown', () => {
  const lines = [
    { atMs: 9_000, kind: 'sessionEnded', session: '0x5', how: 'closed', seenAtMs: 4_000 },
    { atMs: 9_000, kind: 'sessionCause', session: '0x6', how: 'expired', timeoutMs: 4_000 },
    { atMs: 9_500, kind: 'sessionEnded', session: '0x6', how: 'closed' },
  ];
  expect(sessionRecordsIn(lines.map(upgradeEvent) as unknown as LoggedEvent[]).ends).toMatchObject([
    { how: 'unknown', fromMs: 4_000, atMs: 9_000, clients: [{ sessions: ['0x5'] }] },
    { how: 'expired', clients: [{ sessions: ['0x6'], timeoutMs: 4_000 }] },
  ]);
});
