import type { Change } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { ChangeBuffer } from '../../src/stream/change-buffer.ts';

const znode = (change: 'created' | 'changed' | 'deleted' | 'stat', path: string): Change => ({
  kind: 'znode',
  change,
  path,
  stat: null,
});

describe('changes for the next batch', () => {
  it('are sent once, in order', () => {
    const pending = new ChangeBuffer();
    const all = [znode('created', '/a'), znode('changed', '/a'), znode('deleted', '/a')];
    for (const change of all) pending.add(change);
    expect(pending.drain()).toEqual(all);
    expect(pending.drain()).toEqual([]);
  });

  it('contain only the latest of repeated changes to a znode, at its last position', () => {
    const pending = new ChangeBuffer();
    for (let index = 0; index < 1_000; index += 1) pending.add(znode('changed', `/k${index % 2}`));
    pending.add(znode('deleted', '/k0'));
    pending.add(znode('changed', '/k0'));
    expect(pending.drain()).toEqual([
      znode('changed', '/k1'),
      znode('deleted', '/k0'),
      znode('changed', '/k0'),
    ]);
  });

  it('contain every creation and deletion of a znode', () => {
    const pending = new ChangeBuffer();
    const all = [znode('created', '/a'), znode('deleted', '/a'), znode('created', '/a')];
    for (const change of all) pending.add(change);
    expect(pending.drain()).toEqual(all);
  });
});
