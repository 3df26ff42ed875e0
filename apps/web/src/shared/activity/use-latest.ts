import { useQuery } from '@tanstack/react-query';
import type { LatestQuery } from '@vivarium/contract';
import { useEffect } from 'react';
import { latestQuery } from '../api/activity.ts';
import { useRefetchAfterNews } from '../stores/after-news.ts';
import { changes } from '../stores/changes.ts';

/** Shortest pause between two reads after news on the stream, ms. */
const PAUSE_MS = 1_000;
const POLL_MS = 5_000;

/** Reads the newest entries of the record of events, and keeps them current. */
export function useLatest(query: LatestQuery, enabled = true) {
  const latest = useQuery({ ...latestQuery(query), enabled });
  useRefetchAfterNews(latestQuery(query), enabled ? POLL_MS : null);
  const { refetch } = latest;
  const isImportant = query.level === 'important';
  useEffect(() => {
    if (!enabled) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = changes.on('event', ({ event }) => {
      // Few writes are important, so the poll is enough for them.
      if (isImportant && event.path !== null) return;
      timer ??= setTimeout(() => {
        timer = undefined;
        void refetch({ cancelRefetch: false });
      }, PAUSE_MS);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [enabled, isImportant, refetch]);
  return latest;
}
