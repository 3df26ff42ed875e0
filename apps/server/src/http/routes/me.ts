import type { Me } from '@vivarium/contract';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import { isApiToken, type SignInSecrets } from '../../auth/secrets.ts';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import { noSession } from '../session/no-session.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface MeRouteDeps {
  readonly secrets: SignInSecrets;
  readonly login: TeamLogin | null;
  readonly team: TeamSettings | null;
}

export const meRoutes = (deps: MeRouteDeps): Routes =>
  implementRoutes('me', {
    'GET /api/server/me': ({ principal, sessionSecret: secret }) => {
      const token = isApiToken(secret) ? deps.login?.tokens.find(secret) : null;
      if (token != null) {
        const { since, until } = token;
        return { ...personOf(principal), how: 'token', since, until };
      }
      const session = deps.secrets.details(secret);
      if (session === null) throw apiError(noSession(deps));
      return {
        ...personOf(principal),
        how: session.how,
        since: new Date(session.sinceMs).toISOString(),
        until: new Date(session.untilMs).toISOString(),
      };
    },
  });

const personOf = ({ person }: Principal): Pick<Me, 'id' | 'name' | 'groups'> => ({
  id: person?.id ?? null,
  name: person?.name ?? null,
  groups: [...(person?.groups ?? [])],
});
