import { keepPreviousData, mutationOptions, queryOptions } from '@tanstack/react-query';
import type { MaintenanceWindow, MuteBody, StartMaintenanceBody, UnmuteBody } from '@vivarium/contract';
import { get, getText, post } from '../http/call.ts';
import type { UiLanguage } from '../i18n/language.ts';
import { alertsQuery } from './alerts.ts';

const POLL_MS = 5_000;

/** The checks that passed or could not run. Asking also makes the server read its facts more often. */
export const healthQuery = queryOptions({
  queryKey: ['health'],
  queryFn: ({ signal }) => get('/api/health', {}, signal),
  refetchInterval: POLL_MS,
  // An old result must not pass for the present when a page is opened again.
  gcTime: 0,
});

export const checkNowMutation = mutationOptions({
  mutationFn: () => post('/api/health/check', {}),
  onSuccess: (view, _nothing, _, { client }) => void client.setQueryData(healthQuery.queryKey, view),
});

// Findings arrive through the stream, so these mutations invalidate only the list of mutes.
export const muteMutation = mutationOptions({
  mutationFn: async (bodies: readonly MuteBody[]) => {
    for (const body of bodies) await post('/api/health/mute', body);
  },
  onSettled: (_result, _error, _bodies, _, { client }) =>
    void client.invalidateQueries({ queryKey: alertsQuery.queryKey }),
});

export const unmuteMutation = mutationOptions({
  mutationFn: (body: UnmuteBody) => post('/api/health/unmute', body),
  onSettled: (_result, _error, _body, _, { client }) =>
    void client.invalidateQueries({ queryKey: alertsQuery.queryKey }),
});

/** All windows, including ended ones. They are read again whenever the stream reports other active windows. */
export const maintenanceQuery = (active: readonly MaintenanceWindow[]) =>
  queryOptions({
    queryKey: ['maintenance', active.map(({ id }) => id)],
    queryFn: ({ signal }) => get('/api/maintenance', {}, signal),
    placeholderData: keepPreviousData,
    // The same key returns when the last window ends.
    gcTime: 0,
  });

export const startMaintenanceMutation = mutationOptions({
  mutationFn: (body: StartMaintenanceBody) => post('/api/maintenance/start', body),
});

export const endMaintenanceMutation = mutationOptions({
  mutationFn: (id: string) => post('/api/maintenance/end', { id }),
  onSettled: (_result, _error, _id, _, { client }) =>
    void client.invalidateQueries({ queryKey: alertsQuery.queryKey }),
});

export const explainMutation = mutationOptions({
  mutationFn: (text: string) => post('/api/health/explain', { text }),
});

export const reportMutation = mutationOptions({
  mutationFn: (query: { format: 'json' | 'markdown'; language: UiLanguage }) =>
    getText('/api/health/report', query),
});
