import { describe, expect, it } from 'vitest';
import { queryOf } from '../../../src/pages/changes/audit-query.ts';

describe('filter of the audit log', () => {
  it('is read from the page address', () => {
    expect(queryOf({ actor: 'page-1', path: '/a', op: 'create', kind: 'write', seq: '4' })).toEqual({
      who: 'page-1',
      path: '/a',
      op: 'create',
      kind: 'write',
    });
  });

  it('ignores invalid values', () => {
    expect(queryOf({ path: 'a/b', kind: 'nonsense', from: 'yesterday', to: '' })).toEqual({});
  });

  it('uses the time zone of the browser', () => {
    const { from } = queryOf({ from: '2026-11-22T14:02' });
    expect(from).toBe(new Date(2026, 10, 22, 14, 2).toISOString());
  });
});
