import type { Change, ZnodeChange } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { ShownZnodes } from '../../src/stream/shown-znodes.ts';

const news = (change: ZnodeChange, path: string) =>
  ({ kind: 'znode', change, path, stat: null }) satisfies Change;
const showing = (lists: string[], stats: string[] = []) =>
  new ShownZnodes({ open: [], focus: null, inView: { lists, stats, values: [] } });

it('reports all names of a listed folder, but writes only for the rows in view', () => {
  const shown = showing(['/f'], ['/f/seen']);
  const all = [news('created', '/f/far'), news('changed', '/f/far'), news('changed', '/f/seen')];
  expect(all.map((each) => shown.concerns(each))).toEqual([true, false, true]);
  expect(shown.has('/f/far')).toBe(false);
});

it('reports a folder that changed between its reading and the message that lists it', () => {
  const changes = [news('created', '/old/a'), news('deleted', '/new/a'), news('changed', '/calm/a')];
  expect(showing(['/old', '/new', '/calm']).missedSince(showing(['/old']), changes)).toEqual([
    news('children', '/new'),
  ]);
});

it('never sends a denied znode to a program that would take its missing stat for a deletion', () => {
  const shown = new ShownZnodes({ open: [], focus: '/f' });
  expect(shown.concerns(news('stat', '/f/a'))).toBe(true);
  expect(shown.concerns({ ...news('stat', '/f/a'), isDenied: true })).toBe(false);
});
