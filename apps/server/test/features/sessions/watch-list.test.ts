import { SESSION_PATHS_MAX, WATCH_ROWS_MAX } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { listWatches } from '../../../src/features/sessions/watch-list.ts';

const paths = (count: number, prefix = '/p') => Array.from({ length: count }, (_, n) => `${prefix}${n}`);

it.each(['session', 'path'] as const)('ranks sessions in a list by %s', (by) => {
  const list = listWatches(new Map(Object.entries({ 's-1': ['/a'], 's-2': ['/b', '/a'], 's-3': [] })), by);
  expect(list.topSessions).toEqual([
    { name: 's-2', count: 2 },
    { name: 's-1', count: 1 },
  ]);
});

it('counts all watches of a session that has ten times more than are listed', () => {
  const many = 10 * SESSION_PATHS_MAX;
  const watches = new Map(Object.entries({ small: paths(SESSION_PATHS_MAX + 100), large: paths(many) }));
  const { bySession, topSessions } = listWatches(watches, 'session');
  expect(bySession.map(({ session, paths, count }) => [session, paths.length, count])).toEqual([
    ['large', SESSION_PATHS_MAX, many],
    ['small', SESSION_PATHS_MAX, SESSION_PATHS_MAX + 100],
  ]);
  expect(topSessions?.[0]).toEqual({ name: 'large', count: many });
});

it('keeps the most watched path among ten times more paths than are listed', () => {
  const many = 10 * WATCH_ROWS_MAX;
  const watches = new Map(Object.entries({ leaker: [...paths(many), '/zzz'], other: ['/zzz'] }));
  const list = listWatches(watches, 'path');
  expect(list).toMatchObject({ more: true, counts: { paths: many + 1, sessions: 2 } });
  expect(list.byPath).toHaveLength(WATCH_ROWS_MAX);
  expect(list.byPath.at(-1)).toEqual({ path: '/zzz', sessions: ['leaker', 'other'] });
  expect(list.topSessions?.[0]).toEqual({ name: 'leaker', count: many + 1 });
});

it('keeps the session with the most watches among ten times more sessions than are listed', () => {
  const many = 10 * WATCH_ROWS_MAX;
  const watches = new Map(paths(many, 's-').map((session) => [session, ['/a']]));
  const list = listWatches(watches.set('s-last', paths(5)), 'session');
  expect(list).toMatchObject({ more: true, counts: { sessions: many + 1 } });
  expect(list.bySession[0]).toMatchObject({ session: 's-last', count: 5 });
});
