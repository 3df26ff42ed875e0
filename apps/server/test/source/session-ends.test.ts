import { expect, it } from 'vitest';
import type { CollectorDeps, Follow } from '../../src/health/engine/collector.ts';
import { sessionEnds } from '../../src/health/facts/session-ends.ts';
import { readOnce } from '../health/rule-bench.ts';
import { endsBench } from './ends-bench.ts';

/** Negative as a signed number, like the ids of members above 127. */
const ID = 0xf000_0000_0000_0001n;

it.each(['tap', 'member'] as const)(
  'prefers the cause from the %s to an inferred one, in either order',
  (source) => {
    const bench = endsBench();
    bench.ends.inferExpiry(ID);
    expect(bench.ends.endOf(ID)).toBe('expired');
    bench[source](ID, 'closed');
    bench.ends.inferExpiry(ID);
    expect(bench.ends.endOf(ID)).toBe('closed');
  },
);

it('announces once a client that two whole answers to cons lack, with its cause if that is known', () => {
  const { ends, cons } = endsBench();
  const left: unknown[] = [];
  ends.listen((session, how) => left.push(`${session} ${how}`));
  cons([1n, 2n, 4n]);
  cons([]);
  cons([], false);
  ends.inferExpiry(2n);
  cons([4n]);
  cons([4n]);
  expect(left).toEqual(['1 null', '2 expired']);
  expect(ends.timeoutOf(1n)).toBe(30_000);
});

it('keeps an ended owner of ephemeral znodes however many short sessions follow', () => {
  const { ends, tap } = endsBench({ 1: ['/a'] });
  for (let id = 1n; id < 11_000n; id += 1n) tap(id, 'expired');
  expect(ends.owners()?.ended).toMatchObject([{ session: 1n, paths: ['/a'] }]);
});

it.each([
  { reported: null, counted: 1, how: 'expired' },
  { reported: null, counted: 0, how: null },
  { reported: 'closed', counted: 1, how: 'closed' },
  { reported: 'expired', counted: 0, how: 'expired' },
] as const)('agrees with Health on a silent session: tap $reported, $counted counted', async (given) => {
  const { ends, tap } = endsBench();
  const source = { writer: { clients: { own: { sessions: { expired: [] } } } } };
  const facts = new Map<string, unknown>();
  const follow = (({ name }) =>
    () => ({ value: facts.get(name) })) as Follow;
  const reader = sessionEnds.open({ source, sessionEnds: ends } as unknown as CollectorDeps, follow);
  const read = (atMs: number, sessions: object[], expired: number) => {
    const metrics = { zk_server_state: 'leader', zk_stale_sessions_expired: String(expired) };
    facts.set('sessions', { expiriesAtMs: atMs, sessions });
    facts.set('mntr', [{ member: { address: 'one' }, atMs, value: new Map(Object.entries(metrics)) }]);
    return readOnce(reader, { nowMs: atMs, pace: 'watched' });
  };
  await read(25_000, [{ id: ID, address: 'app:1', timeoutMs: 30_000, expiresMs: 30_000, ephemerals: [] }], 0);
  if (given.reported !== null) tap(ID, given.reported);
  const { value } = await read(40_000, [], given.counted);
  expect([ends.endOf(ID), value?.confirmed.length]).toEqual([given.how, given.how === 'expired' ? 1 : 0]);
  expect(ends.unheardAt(ID, 31_000)?.address).toBe('app:1');
});
