import type { FaultCode } from '@vivarium/contract';
import type { AddressSettings } from '../../auth/public-address.ts';

/** Whether a sign-in method is configured. If not, only the URL printed in the terminal opens a session. */
export function hasSignIn({ team }: Pick<AddressSettings, 'team'>): boolean {
  const { oidc = null, proxy = null, local = false } = team?.current().signIn ?? {};
  return oidc !== null || proxy !== null || local;
}

/** Returns the error for a request without a session. */
export const noSession = (deps: Pick<AddressSettings, 'team'>): FaultCode =>
  hasSignIn(deps) ? 'SESSION_ENDED' : 'NO_SESSION';
