import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent } from 'react';
import { cachedQuery, type KeyedQuery } from '../api/query-client.ts';
import { changes } from './changes.ts';
import { live } from './live.ts';
import { everyWhileSeen } from './while-seen.ts';

/** The server may need this long to judge and record what it has announced, ms. */
const SETTLE_MS = 15_000;
/** A summary also changes with time alone, and with what no message announces. It is never older than this, ms. */
const QUIET_MS = 60_000;

let newsAtMs = 0;
for (const kind of ['event', 'health', 'notices', 'job', 'guard', 'failover', 'means', 'reread'] as const)
  changes.on(kind, () => {
    newsAtMs = Date.now();
  });

/** Whether a summary of the whole ensemble may have changed since it was read. */
export function mayHaveChanged(readAtMs: number): boolean {
  const isUnannounced = live.get().ensemble?.treeMeans !== 'recursive watch';
  return isUnannounced || readAtMs < newsAtMs + SETTLE_MS || Date.now() - readAtMs >= QUIET_MS;
}

/**
 * Keeps a summary current whose znodes the page cannot name, such as the list of applications. It is read every
 * `intervalMs` while the stream has news, and once a minute otherwise. Null turns that off.
 */
export function useRefetchAfterNews(query: KeyedQuery, intervalMs: number | null): void {
  const queries = useQueryClient();
  const refetchIfDue = useEffectEvent((pauseMs: number, mountedAtMs: number): void => {
    const cached = cachedQuery(queries, query);
    const { dataUpdatedAt: readAtMs = 0, error } = cached?.state ?? {};
    // The first request may have started the server's own reading.
    const isDue = error || readAtMs < mountedAtMs + SETTLE_MS || mayHaveChanged(readAtMs);
    if (isDue && Date.now() - readAtMs >= pauseMs) void cached?.fetch().catch(() => null);
  });
  useEffect(() => {
    if (intervalMs === null) return;
    const mountedAtMs = Date.now();
    // Several components may follow one query, each with its own timer.
    return everyWhileSeen(intervalMs, () => refetchIfDue(intervalMs / 2, mountedAtMs));
  }, [intervalMs]);
}
