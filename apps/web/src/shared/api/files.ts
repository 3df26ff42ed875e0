import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { get, getText, postMutation } from '../http/call.ts';
import type { UiLanguage } from '../i18n/language.ts';

const POLL_MS = 500;

/** The verdict on the opened files. It is polled until they have been read, and does not change afterwards. */
export const filesQuery = queryOptions({
  queryKey: ['files'],
  queryFn: ({ signal }) => get('/api/files', {}, signal),
  refetchInterval: ({ state: { data, error } }) =>
    error === null && data?.verdict === null && data.failure === null && POLL_MS,
});

export const filesReportMutation = mutationOptions({
  mutationFn: (query: { format: 'json' | 'markdown'; language: UiLanguage }) =>
    getText('/api/files/report', query),
});

export const repairPlanQuery = (copy: string, without: readonly string[]) =>
  queryOptions({
    queryKey: ['repair plan', copy, without],
    queryFn: ({ signal }) => get('/api/files/repair-plan', { copy, without: without.join() || null }, signal),
    // The plan suggests a folder that does not exist yet.
    gcTime: 0,
  });

export const repairMutation = postMutation('/api/files/repair');
