import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { AclView, AuthBody } from '@vivarium/contract';
import { get, post } from '../http/call.ts';

const KEY = 'identity';

/** The identities of the dashboard's ZooKeeper session, and their permissions under a znode's ACL. */
export const identityQuery = (path: string, acl: readonly AclView[]) =>
  queryOptions({
    queryKey: [KEY, path, acl],
    queryFn: ({ signal }) => get('/api/identity', { path }, signal),
    gcTime: 0,
  });

export const authenticateMutation = mutationOptions({
  mutationFn: (body: AuthBody) => post('/api/identity', body),
  onSuccess: (_identity, _body, _, { client }) => {
    void client.invalidateQueries({ queryKey: [KEY] });
  },
});
