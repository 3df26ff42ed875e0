import type { FastifyRequest } from 'fastify';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import { addressOf } from '../../auth/public-address.ts';
import { recordSignIn, type SignInDeps } from './sign-in-log.ts';

export interface LeaveDeps extends SignInDeps {
  readonly login: TeamLogin | null;
}

/**
 * Signs the user out. Returns the URL for the browser to open next: the OpenID provider's logout URL or the sign-in
 * page. Returns null if there is no sign-in page, that is, if users sign in with a URL printed in the terminal.
 */
export async function signOutUser(deps: LeaveDeps, request: FastifyRequest): Promise<string | null> {
  const session = deps.secrets.details(request.sessionSecret);
  deps.secrets.end(request.sessionSecret);
  if (session === null || deps.team === null || deps.login === null) return null;
  const { principal, how, idToken } = session;
  await recordSignIn(deps, request, { op: 'sign-out', who: principal.who, about: how, outcome: 'ok' });
  const page = new URL(`${addressOf(deps)}/sign-in?after=leave`);
  if (idToken === undefined) return page.href;
  const atProvider = await deps.login.provider.endUrl(idToken, page).catch((error: Error) => {
    deps.log(`could not end the session at the provider: ${error.message}`);
    return null;
  });
  return (atProvider ?? page).href;
}
