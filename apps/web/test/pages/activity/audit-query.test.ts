import { describe, expect, it } from 'vitest';
import { searchOfAudit } from '../../../src/pages/activity/feed-address.ts';
import { auditQueryOf } from '../../../src/shared/activity/feed/feed-filters.ts';
import type { AuditParams } from '../../../src/shared/url/page-search.ts';

const queryOf = (params: AuditParams) => auditQueryOf(searchOfAudit(params));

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
