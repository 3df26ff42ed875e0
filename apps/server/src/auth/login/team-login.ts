import type { TeamSettings } from '../../base/team-settings.ts';
import type { SecretsOptions } from '../secrets.ts';
import { Accounts } from './accounts.ts';
import { ApiTokens } from './api-tokens.ts';
import { AttemptLimit } from './attempt-limit.ts';
import { OidcProvider } from './oidc-provider.ts';

/** The sign-in services of a team server. */
export interface TeamLogin {
  readonly accounts: Accounts;
  readonly tokens: ApiTokens;
  readonly attempts: AttemptLimit;
  readonly provider: OidcProvider;
  readonly secrets: SecretsOptions;
}

export function openTeamLogin(dataDir: string, team: TeamSettings, nowMs: () => number): TeamLogin {
  // Read both files, so that damage is reported at the start and not at the first sign-in. Use instances of their own,
  // because a cached list would refuse a token that is added right after the start.
  new Accounts(dataDir, nowMs).usable();
  new ApiTokens(dataDir, nowMs).usable();
  const tokens = new ApiTokens(dataDir, nowMs);
  return {
    accounts: new Accounts(dataDir, nowMs),
    tokens,
    attempts: new AttemptLimit(nowMs),
    provider: new OidcProvider(team, nowMs),
    secrets: { times: () => team.current().signIn.session, program: tokens.program },
  };
}
