import { describe, expect, it } from 'vitest';
import { type StoredBackup, treeChangesOf } from '../src/index.ts';
import { stored } from './stored-backup.ts';

type Step = Parameters<typeof stored>[1] & { readonly state?: Partial<StoredBackup> };
const EMPTY = { lineage: [], znodes: 4 };

/** Returns the mark of each backup, oldest first, with the number of its last good backup. */
function marks(...steps: Step[]): string[] {
  const all = steps.map(({ state, ...more }, at) => stored(`12-0${at + 1}T00`, more, state));
  const changes = treeChangesOf(all.toReversed());
  return all.map((each) => {
    const change = changes.get(each);
    return change === undefined ? '' : `${change.kind} ${all.indexOf(change.lastGood!)}`;
  });
}

describe('marks of backups whose tree has changed', () => {
  it('last while the emptied tree fills again, and end when the earlier tree is restored', () => {
    expect(marks({}, {}, EMPTY, EMPTY, { lineage: ['b'] }, {})).toEqual([
      '',
      '',
      'lost 1',
      'lost 1',
      'replaced 1',
      '',
    ]);
  });

  it('are set if more than half of the znodes go, also in two steps, and end only near the old size', () => {
    const sizes = [100, 60, 45, 55, 95].map((znodes) => ({ znodes }));
    expect(marks(...sizes)).toEqual(['', '', 'shrunk 1', 'shrunk 1', '']);
  });

  it('are not set for a first tree, a tiny one, an unreadable one or that of another ensemble', () => {
    const other = { ...EMPTY, ensemble: { name: 'other', servers: [], chroot: '' } };
    const unread = { ...EMPTY, unread: { count: 1, paths: ['/app'] } };
    expect(marks(EMPTY, { znodes: 12 }, { znodes: 5 }, {}, unread, other, {}).join('')).toBe('');
  });

  it('are set among backups that always lack the same znodes', () => {
    const unread = { count: 1, paths: ['/closed'] };
    expect(marks({ unread }, { unread, znodes: 20 })).toEqual(['', 'shrunk 0']);
  });

  it('end for all backups of a tree that was accepted', () => {
    const next = { lineage: ['b'], znodes: 30 };
    expect(marks({}, EMPTY, next, { ...next, state: { isAccepted: true } }, next)).toEqual([
      '',
      'lost 0',
      '',
      '',
      '',
    ]);
  });

  it("follow the dashboard's clock, although the leader's was ahead", () => {
    expect(marks({ lastTxnMs: Date.UTC(2100, 0) }, EMPTY)).toEqual(['', 'lost 0']);
  });

  it("do not return after an acceptance, although the leader's clock was ahead before it", () => {
    const [ahead, small] = [{ lastTxnMs: Date.UTC(2026, 11, 3, 12) }, { znodes: 20 }];
    expect(marks(ahead, { ...small, state: { isAccepted: true } }, small, small).join('')).toBe('');
  });

  it('do not name a damaged backup as the last good one', () => {
    expect(marks({}, { state: { hasChanged: true } }, EMPTY).at(-1)).toBe('lost 0');
  });
});
