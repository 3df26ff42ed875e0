import type { FastifyReply, FastifyRequest } from 'fastify';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import type { AddressSettings } from '../../auth/public-address.ts';
import type { FaultError } from '../../base/faults.ts';
import { sendOnward } from '../sign-in/entered.ts';
import { usesProvider } from '../sign-in/return-cookie.ts';
import { cookieOf, cookieScopeOf } from './cookie.ts';
import { showRefusal } from './refusal-page.ts';

/** Shows an error as a page, or redirects to sign-in if the error is a missing session. */
export function refuseVisit(
  deps: AddressSettings & { readonly login: TeamLogin | null },
  request: FastifyRequest,
  reply: FastifyReply,
  error: FaultError,
): FastifyReply {
  const { code } = error.fault;
  const scope = cookieScopeOf(deps);
  const isWithoutSession =
    code === 'SESSION_ENDED' || (code === 'NO_SESSION' && !request.url.startsWith('/enter'));
  // A browser omits a SameSite=Strict cookie when the user follows a link from another site, such as a chat. Reply with
  // a page that navigates to the same URL again; the browser then sends the cookie.
  const isFromElsewhere = ['cross-site', 'same-site'].includes(String(request.headers['sec-fetch-site']));
  if (isWithoutSession && isFromElsewhere && cookieOf(request.headers.cookie, scope.cookie) === undefined)
    return sendOnward(reply, scope.path + request.url.slice(1));
  if (code !== 'SESSION_ENDED') return showRefusal(request, reply, error, scope.path);
  const isAtProvider = deps.login?.provider.declared != null && usesProvider(request, scope);
  return reply
    .header('cache-control', 'no-store')
    .redirect(`${scope.path}sign-in${isAtProvider ? '/oidc' : ''}?to=${encodeURIComponent(request.url)}`);
}
