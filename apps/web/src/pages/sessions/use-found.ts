import { useQuery } from '@tanstack/react-query';
import type { SessionView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { foundSessionsQuery } from '../../shared/api/sessions.ts';
import type { SessionQuery } from '../../shared/session-query.ts';

/** Debounce delay between typing and querying the server, ms. */
const PAUSE_MS = 250;
const NONE: readonly string[] = [];

export interface Found {
  readonly aliases: readonly string[];
  readonly isAsking: boolean;
  readonly error: Error | null;
}

/**
 * Runs the part of a session search that needs the server. For a path, finds the sessions that own ephemeral nodes at
 * or below it. For a complete session id, finds that session if session ids are hidden from the user.
 */
export function useFound(query: SessionQuery, sessions: readonly SessionView[]): Found {
  const { digits, isWholeId, path } = query;
  const seesIds = sessions.some(({ id }) => id !== null);
  const id = isWholeId && !seesIds ? `0x${digits}` : undefined;
  const wanted = id ?? path ?? '';
  const settled = useSettled(wanted);
  const { data, error, isFetching } = useQuery(foundSessionsQuery(settled));
  if (wanted === '') return { aliases: NONE, isAsking: false, error: null };
  const isAsking = settled !== wanted || (isFetching && data === undefined);
  return { aliases: isAsking ? NONE : (data?.aliases ?? NONE), isAsking, error: isAsking ? null : error };
}

/** Returns `value`, debounced by `PAUSE_MS`. */
export function useSettled(value: string): string {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}
