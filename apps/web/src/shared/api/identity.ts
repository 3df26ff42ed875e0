import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { AuthBody } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';
import { invalidateNodeAccess } from './tree.ts';

/** The identities of the dashboard's ZooKeeper session. */
export const identityQuery = queryOptions({
  queryKey: ['identity'],
  queryFn: ({ signal }) => get('/api/identity', {}, signal),
});

export const authenticateMutation = mutationOptions({
  mutationFn: (body: AuthBody) => post('/api/identity', body),
  onSuccess: (_identity, _body, _, { client }) => {
    void client.invalidateQueries({ queryKey: identityQuery.queryKey });
    invalidateNodeAccess(client);
  },
});
