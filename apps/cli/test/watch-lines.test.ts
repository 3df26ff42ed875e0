import type { SeenChange } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { VersionTracker } from '../src/commands/watch/watch-lines.ts';

function seen(change: SeenChange['change'], czxid?: string, version = 0): SeenChange {
  const node = czxid === undefined ? 'NONODE' : { stat: { czxid, version }, data: null };
  return { change, path: '/a', atMs: 0, writes: 1, node } as SeenChange;
}

/** Returns the events that are printed for each response. */
function printed(...responses: SeenChange[][]): string[][] {
  const tracker = new VersionTracker('/', () => false);
  return responses.map((changes) =>
    tracker.linesOf(changes, false).map(({ event, isRecreated }) => (isRecreated ? 'recreated' : event)),
  );
}

const RECREATED = [[seen('created', '0x1')], [seen('changed', '0x2')]];

it.each([
  ['a recursive watch', [seen('deleted'), seen('created', '0x2')], []],
  ['a one-shot watch', [seen('deleted'), seen('read', '0x2')], []],
  ['two deletions', [seen('deleted'), seen('created'), seen('deleted'), seen('created', '0x2')], []],
  ['a later write', [seen('deleted'), seen('created', '0x2', 1)], ['changed']],
])('prints a recreation once if the read was ahead of the events: %s', (_, late, events) => {
  expect(printed(...RECREATED, late)).toEqual([['created'], ['recreated'], events]);
});

it('prints the deletion of a znode that was recreated before', () => {
  expect(printed(...RECREATED, [seen('deleted'), seen('created', '0x3')])[2]).toEqual(['deleted', 'created']);
  expect(printed(...RECREATED, [seen('deleted')])[2]).toEqual(['deleted']);
});

it('prints a late deletion that no line has mentioned', () => {
  expect(printed([seen('changed', '0x2')], [seen('deleted'), seen('created', '0x2')])).toEqual([
    ['changed'],
    ['deleted', 'created'],
  ]);
});
