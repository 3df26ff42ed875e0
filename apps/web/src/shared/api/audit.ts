import { infiniteQueryOptions, mutationOptions, type QueryClient, queryOptions } from '@tanstack/react-query';
import type { AuditQuery, AuditRecord } from '@vivarium/contract';
import { get } from '../http/call.ts';

const AUDIT = ['audit'] as const;
/** Maximum number of pages in an export, 200 records each. */
const PAGES_MAX = 500;

/** This ensemble's matching records, newest first. Each request searches only part of the log, so a page may be empty. */
export const auditQuery = (query: AuditQuery) =>
  infiniteQueryOptions({
    queryKey: [...AUDIT, query],
    queryFn: ({ pageParam, signal }) =>
      get('/api/audit', { ...query, here: 'true', partial: 'true', before: pageParam }, signal),
    initialPageParam: null as string | null,
    getNextPageParam: ({ next }) => next ?? null,
    staleTime: 0,
  });

/** One record; null if it does not exist or may not be read. */
export const auditRecordQuery = (seq: number) =>
  queryOptions({
    queryKey: [...AUDIT, seq],
    queryFn: async ({ signal }) => {
      const { records } = await get(
        '/api/audit',
        { here: 'true', partial: 'true', before: String(seq + 1) },
        signal,
      );
      return records.find((record) => record.seq === seq) ?? null;
    },
  });

export const invalidateAudit = (queries: QueryClient) => queries.invalidateQueries({ queryKey: AUDIT });

export const checkAuditMutation = mutationOptions({ mutationFn: () => get('/api/audit/check') });

export const exportAuditMutation = mutationOptions({ mutationFn: exportLines });

/** Returns all matching records, newest first, one JSON value a line. `more` is set if the limit was reached. */
async function exportLines(query: AuditQuery): Promise<{ text: string; n: number; more: boolean }> {
  const lines: string[] = [];
  let before: string | undefined;
  for (let page = 0; page < PAGES_MAX; page += 1) {
    const { records, more } = await get('/api/audit', { ...query, before });
    for (const record of records) lines.push(JSON.stringify(record));
    const last: AuditRecord | undefined = records.at(-1);
    if (!more || last === undefined) return { text: textOf(lines), n: lines.length, more: false };
    before = String(last.seq);
  }
  return { text: textOf(lines), n: lines.length, more: true };
}

function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
