import { apiError } from '../../base/faults.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import type { SessionLogins } from '../../writes/acl/identity.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface IdentityRouteDeps {
  readonly identity: SessionLogins;
  readonly team: TeamSettings | null;
}

export const identityRoutes = ({ identity, team }: IdentityRouteDeps): Routes =>
  implementRoutes('identity', {
    'GET /api/identity': ({ query: { path } }) => (path === undefined ? identity.read() : identity.at(path)),
    'POST /api/identity': (request) => {
      // Refuse on a team server. All users share one ZooKeeper session, so everyone would gain the identity's access.
      if (team !== null) throw apiError('IDENTITY_SHARED');
      return identity.add(request.body, authorOf(request));
    },
  });
