import { describe, expect, it } from 'vitest';
import { type TreeObservation, treeMismatchOf } from '../../../src/storage/state/tree-facts.ts';

const app = { path: '/app', czxid: '0x5', ctimeMs: 5 };
const db = { path: '/db', czxid: '0x8', ctimeMs: 8 };

function reading(
  zxid: string,
  nodes: TreeObservation['nodes'],
  rest: Partial<TreeObservation> = {},
): TreeObservation {
  return { root: '/', zxid, nodes, isComplete: true, servers: [], isSynced: true, ...rest };
}

describe('tree of a new session', () => {
  const before = reading('0x10', [app, db]);

  it.each([
    ['was written on', reading('0x20', [app, db, { path: '/new', czxid: '0x11', ctimeMs: 20 }])],
    ['lost a known znode', reading('0x20', [db])],
    ['is read from a member that lags and has no leader', reading('0x9', [app], { isSynced: false })],
  ])('matches the known tree if it %s', (_case, now) => {
    expect(treeMismatchOf(before, now)).toBeNull();
  });

  it('is in doubt if it is older than before, for example after restoring a backup', () => {
    const now = reading('0x9', [app]);
    expect(treeMismatchOf(before, now)).toEqual({
      expected: { zxid: '0x10', node: db },
      found: { zxid: '0x9', node: null },
    });
  });

  it('is in doubt if another transaction created a known znode', () => {
    const other = { ...app, czxid: '0x6' };
    expect(treeMismatchOf(reading('0x10', [app]), reading('0x20', [other]))).toMatchObject({
      expected: { node: app },
      found: { node: other },
    });
  });

  it('is in doubt if none of the known znodes exists', () => {
    const now = reading('0x20', [{ path: '/other', czxid: '0x12', ctimeMs: 20 }]);
    expect(treeMismatchOf(before, now)?.found).toEqual({ zxid: '0x20', node: null });
  });

  it('matches if only an older transaction was known', () => {
    expect(treeMismatchOf(reading('0x10', []), reading('0x20', [app]))).not.toBeNull();
    expect(treeMismatchOf(reading('0x4', []), reading('0x20', [app]))).toBeNull();
  });
});
