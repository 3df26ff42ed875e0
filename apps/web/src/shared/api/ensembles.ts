import { mutationOptions, type QueryClient, queryOptions } from '@tanstack/react-query';
import type {
  AddEnsembleBody,
  EditEnsembleBody,
  KubeChoicesBody,
  ReadConnectionBody,
  SwitchEnsembleBody,
} from '@vivarium/contract';
import type { Reason } from '@vivarium/timeline';
import { get, post } from '../http/call.ts';

/** Polling interval of the ensemble list, ms. */
export const LIST_MS = 5_000;
/** Polling interval in a background tab, which needs the list only for its title, ms. */
const HIDDEN_MS = 30_000;
const LOGIN_MS = 1_500;
const HOURS_MS = 60_000;

const ENSEMBLES = ['ensembles'] as const;

export const ensemblesQuery = queryOptions({
  queryKey: ENSEMBLES,
  queryFn: ({ signal }) => get('/api/server/ensembles', {}, signal),
  staleTime: 1_000,
  refetchInterval: () => (document.visibilityState === 'hidden' ? HIDDEN_MS : LIST_MS),
  refetchIntervalInBackground: true,
});

/** Each ensemble's write rate for every minute of the last hour. The data changes once a minute. */
export const ensembleHoursQuery = queryOptions({
  queryKey: [...ENSEMBLES, 'hours'],
  queryFn: ({ signal }) => get('/api/server/ensembles/hours', {}, signal),
  staleTime: HOURS_MS,
  refetchInterval: HOURS_MS,
});

export const savedConnectionsQuery = queryOptions({
  queryKey: [...ENSEMBLES, 'saved'],
  queryFn: ({ signal }) => get('/api/server/ensembles/saved', {}, signal),
  staleTime: 1_000,
  refetchInterval: LIST_MS,
});

/** The server's reading of pasted text. The text may hold passwords, so it is not kept after its use. */
export const readConnectionQuery = (body: ReadConnectionBody) =>
  queryOptions({
    queryKey: ['read-connection', body],
    queryFn: () => post('/api/server/ensembles/read', body),
    enabled: body.servers.trim() !== '',
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });

/** Each request runs kubectl with the user's login, so it is repeated only to see whether that login has ended. */
export const kubeChoicesQuery = (body: KubeChoicesBody, retryLogin = false) =>
  queryOptions({
    queryKey: ['kube-choices', body],
    queryFn: () => post('/api/server/ensembles/kube', { ...body, retryLogin }),
    refetchInterval: ({ state }) => isLoginPending(state.data?.failure ?? undefined) && LOGIN_MS,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  });

export function isLoginPending(reason: Reason | undefined): boolean {
  return reason?.code === 'proxyFailed' && reason.tunnel === 'kubeLoginWaiting';
}

export const kubeLoginQuery = queryOptions({
  queryKey: ['kube-login'],
  queryFn: ({ signal }) => get('/api/server/ensembles/kube/login', {}, signal),
  gcTime: 0,
  refetchInterval: LOGIN_MS,
});

export const cancelKubeLoginMutation = mutationOptions({
  mutationFn: () => post('/api/server/ensembles/kube/login/cancel', {}),
});

const invalidateEnsembles = (queries: QueryClient) => queries.invalidateQueries({ queryKey: ENSEMBLES });

/** Adds or changes a connection. If its test fails, the result's `name` is null and nothing is saved. */
export const saveEnsembleMutation = mutationOptions({
  mutationFn: (body: AddEnsembleBody | EditEnsembleBody) =>
    'name' in body ? post('/api/server/ensembles/edit', body) : post('/api/server/ensembles/add', body),
});

export const switchEnsembleMutation = mutationOptions({
  mutationFn: (body: SwitchEnsembleBody) => post('/api/server/ensembles/switch', body),
  onSuccess: (_result, _body, _, { client }) => invalidateEnsembles(client),
});

export const removeEnsembleMutation = mutationOptions({
  mutationFn: (name: string) => post('/api/server/ensembles/remove', { name }),
  onSuccess: (_result, _name, _, { client }) => void invalidateEnsembles(client),
});
