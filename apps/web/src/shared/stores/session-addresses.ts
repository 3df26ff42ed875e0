import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { sessionHostsQuery } from '../api/sessions.ts';
import { sourceHas } from '../source.ts';

/** Minimum time between two requests for the session list, ms. */
const AGAIN_MS = 5_000;

/**
 * Returns the client address of each session, keyed by the alias that is shown in place of the session id. Refetches
 * the session list while one of `aliases` has no known address.
 */
export function useSessionAddresses(aliases: readonly string[] = []): ReadonlyMap<string, string> {
  const { data, dataUpdatedAt, refetch, isFetching } = useQuery({
    ...sessionHostsQuery,
    enabled: sourceHas('sessions'),
  });
  const isMissing = aliases.some((alias) => data?.has(alias) !== true);
  useEffect(() => {
    if (!isMissing || isFetching || dataUpdatedAt === 0) return;
    const timer = setTimeout(() => void refetch(), Math.max(0, dataUpdatedAt + AGAIN_MS - Date.now()));
    return () => clearTimeout(timer);
  }, [isMissing, isFetching, dataUpdatedAt, refetch]);
  return data ?? NONE;
}

const NONE: ReadonlyMap<string, string> = new Map();
