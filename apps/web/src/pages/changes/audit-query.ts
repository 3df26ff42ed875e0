import type { AuditQuery } from '@vivarium/contract';
import type { AuditParams } from '../../shared/url/page-search.ts';

export const AUDIT_KINDS = ['job', 'write', 'control', 'guard'] as const;

/** Converts the filters in the URL to a query for the server. */
export function queryOf(search: AuditParams): AuditQuery {
  const kind = AUDIT_KINDS.find((each) => each === search.kind);
  const from = isoOf(search.from);
  const to = isoOf(search.to);
  return {
    ...(search.actor === undefined ? {} : { who: search.actor }),
    ...(search.path?.startsWith('/') === true ? { path: search.path } : {}),
    ...(search.op === undefined ? {} : { op: search.op }),
    ...(kind === undefined ? {} : { kind }),
    ...(from === null ? {} : { from }),
    ...(to === null ? {} : { to }),
  };
}

/** Converts a date field's value to an ISO time. The value has no time zone, so the browser's zone is assumed. */
function isoOf(text: string | undefined): string | null {
  if (text === undefined) return null;
  const ms = Date.parse(text);
  return Number.isNaN(ms) ? null : new Date(ms).toISOString();
}
