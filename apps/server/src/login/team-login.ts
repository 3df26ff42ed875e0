import type { SecretsOptions } from '../auth/secrets.ts';
import type { TeamSettings } from '../team-settings.ts';
import { Accounts } from './accounts.ts';
import { ApiTokens } from './api-tokens.ts';
import { OidcProvider } from './oidc-provider.ts';
import { Pace } from './pace.ts';

/** The sign-in services of a team server. */
export interface TeamLogin {
  readonly accounts: Accounts;
  readonly tokens: ApiTokens;
  readonly pace: Pace;
  readonly provider: OidcProvider;
  readonly secrets: SecretsOptions;
}

export function openTeamLogin(dataDir: string, team: TeamSettings, nowMs: () => number): TeamLogin {
  const tokens = new ApiTokens(dataDir, nowMs);
  return {
    accounts: new Accounts(dataDir, nowMs),
    tokens,
    pace: new Pace(nowMs),
    provider: new OidcProvider(team, nowMs),
    secrets: { times: () => team.current().signIn.session, program: tokens.program },
  };
}
