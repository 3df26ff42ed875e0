import { describe, expect, it } from 'vitest';
import {
  byCrowd,
  THUNDERING_HERD_SESSIONS,
  thunderingHerdsOf,
} from '../../../src/pages/watches/thundering-herd.ts';

const watched = (path: string, n: number) => ({
  path,
  sessions: Array.from({ length: n }, (_, index) => `s-${index}`),
});

describe('watched paths', () => {
  it('are sorted by number of watchers, then by path', () => {
    const rows = [watched('/c', 1), watched('/b', 3), watched('/a', 1)];
    expect(byCrowd(rows).map(({ path }) => path)).toEqual(['/b', '/a', '/c']);
  });

  it('count as a thundering herd from ten sessions on', () => {
    const rows = [watched('/few', THUNDERING_HERD_SESSIONS - 1), watched('/many', THUNDERING_HERD_SESSIONS)];
    expect(thunderingHerdsOf(rows, () => false).map(({ path }) => path)).toEqual(['/many']);
  });

  it('do not count if every session is a client of an application that watches this way', () => {
    const rows = [watched('/controller', THUNDERING_HERD_SESSIONS)];
    expect(thunderingHerdsOf(rows, () => true)).toEqual([]);
    expect(thunderingHerdsOf(rows, (session) => session !== 's-0')).toHaveLength(1);
  });
});
