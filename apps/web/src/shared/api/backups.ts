import { type MutationFunctionContext, mutationOptions, queryOptions } from '@tanstack/react-query';
import { type BackupsView, backupMoment, type SaveScheduleBody } from '@vivarium/contract';
import { getAddress } from '../http/address.ts';
import { get, post } from '../http/call.ts';
import { faultOf } from '../http/fault.ts';
import { fetchTicket } from './sign-in.ts';

const POLL_MS = { starting: 150, running: 1_000, idle: 15_000 };
/** A small backup ends within this time, ms. */
const STARTING_MS = 1_500;

function pollMsOf(running: BackupsView['running'] | undefined, readAtMs: number): number {
  if (!running) return POLL_MS.idle;
  // The server's clock can be ahead of ours.
  return Math.abs(readAtMs - running.startedAtMs) < STARTING_MS ? POLL_MS.starting : POLL_MS.running;
}

export const backupsQuery = queryOptions({
  queryKey: ['backups'],
  queryFn: ({ signal }) => get('/api/backups', {}, signal),
  refetchInterval: ({ state }) => pollMsOf(state.data?.running, state.dataUpdatedAt),
  staleTime: 0,
  gcTime: 0,
});

/** A znode in a backup, or null if the backup lacks it. The server has to load the whole backup for it. */
export const backedUpNodeQuery = (id: string, path: string) =>
  queryOptions({
    queryKey: ['backed up node', id, path],
    queryFn: ({ signal }) =>
      get('/api/tree/node', { path, at: backupMoment(id) }, signal).catch((error: unknown) => {
        if (faultOf(error).code === 'NONODE') return null;
        throw error;
      }),
    gcTime: 0,
  });

/** Whether a backup has a znode, even one that the user may not read. */
export const backedUpPathMutation = mutationOptions({
  mutationFn: ({ id, path }: { id: string; path: string }) =>
    get('/api/tree/access', { path, at: backupMoment(id) }).then(
      () => true,
      // The review explains any other failure.
      (error: unknown) => faultOf(error).code !== 'NONODE',
    ),
});

/** Shows the list that a change has returned. A poll that is still under way would replace it with an older one. */
async function show(view: BackupsView, _body: unknown, _: unknown, { client }: MutationFunctionContext) {
  await client.cancelQueries({ queryKey: backupsQuery.queryKey });
  client.setQueryData(backupsQuery.queryKey, view);
}

function changeOfList<Variables>(mutationFn: (variables: Variables) => Promise<BackupsView>) {
  return mutationOptions<BackupsView, Error, Variables>({ mutationFn, onSuccess: show });
}

export const backUpMutation = changeOfList<undefined>(() => post('/api/backups/start', {}));
export const pinBackupMutation = changeOfList((body: { id: string; isPinned: boolean }) =>
  post('/api/backups/pin', body),
);
export const acceptTreeMutation = changeOfList((id: string) => post('/api/backups/accept', { id }));
export const deleteBackupMutation = changeOfList((id: string) => post('/api/backups/delete', { id }));

export const saveScheduleMutation = mutationOptions({
  mutationFn: (body: SaveScheduleBody) => post('/api/backups/schedule', body),
  onSuccess: (_result, _body, _, { client }) => client.invalidateQueries({ queryKey: backupsQuery.queryKey }),
});

/** Returns the URL of a backup's archive. A download link cannot send the key header, so the URL contains a ticket. */
export const backupFileMutation = mutationOptions({
  mutationFn: async (id: string) => getAddress('/api/backups/file', { id, ticket: await fetchTicket() }),
});
