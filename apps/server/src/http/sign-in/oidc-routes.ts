import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import type { FastifyReply, FastifyRequest } from 'fastify';
import Type from 'typebox';
import { personOf } from '../../auth/login/oidc-person.ts';
import type { OidcProvider, SignInAttempt } from '../../auth/login/oidc-provider.ts';
import { addressOf } from '../../auth/public-address.ts';
import { apiError } from '../../base/faults.ts';
import { type CookieScope, cookieOf, cookieScopeOf } from '../session/cookie.ts';
import { recordSignIn, type SignInDeps } from '../session/sign-in-log.ts';
import { enter, wantedPath } from './entered.ts';
import { type Cause, causeOf } from './oidc-cause.ts';
import { rememberProvider } from './return-cookie.ts';
import { showSignIn } from './sign-in-page.ts';

const OPEN = { right: 'open' } as const;
/** Time that a user has to complete the sign-in at the provider, s. */
const ATTEMPT_S = 600;

const start = Type.Object({ to: Type.Optional(Type.String({ maxLength: 2_000 })) });
/** Query string of the provider's redirect back to us. Providers may add parameters of their own. */
const answer = Type.Object({
  state: Type.Optional(Type.String({ maxLength: 200 })),
  error: Type.Optional(Type.String()),
});

/** Routes that redirect the user to the OpenID provider and handle the redirect back. */
export const oidcRoutes =
  (deps: SignInDeps, provider: OidcProvider): FastifyPluginAsyncTypebox =>
  async (app) => {
    const publicUrl = (path: string): URL => new URL(`${addressOf(deps)}/${path}`);
    const failed = async (
      request: FastifyRequest,
      reply: FastifyReply,
      { text, reason }: Cause,
      to: string,
    ): Promise<FastifyReply> => {
      deps.log(`signing in at ${provider.declared?.issuer.href} failed: ${reason}`);
      await recordSignIn(deps, request, {
        op: 'sign-in',
        who: 'user:?',
        about: `oidc: ${reason}`,
        outcome: text,
      });
      const fill = { title: titleOf(provider), reason };
      reply.header('set-cookie', rememberProvider(cookieScopeOf(deps), false));
      return showSignIn(deps, request, reply, {
        status: 401,
        to,
        note: { text: (t) => t(text, fill), isError: true },
      });
    };
    const begin = async (
      request: FastifyRequest,
      reply: FastifyReply,
      to: string,
      mayTryGroups: boolean,
    ): Promise<FastifyReply> => {
      try {
        const { url, attempt } = await provider.begin(publicUrl('sign-in/callback'), mayTryGroups);
        return reply
          .header('set-cookie', attemptCookie(cookieScopeOf(deps), attempt, to))
          .header('cache-control', 'no-store')
          .redirect(url.href);
      } catch (error) {
        return failed(request, reply, causeOf(error), to);
      }
    };
    app.get('/sign-in/oidc', { config: OPEN, schema: { querystring: start } }, async (request, reply) => {
      if (provider.declared === null) throw apiError('NOT_FOUND');
      return begin(request, reply, wantedPath(request.query.to), true);
    });
    app.get(
      '/sign-in/callback',
      { config: OPEN, schema: { querystring: answer } },
      async (request, reply) => {
        const { declared } = provider;
        if (declared === null) throw apiError('NOT_FOUND');
        const scope = cookieScopeOf(deps);
        const pendingAttempt = attemptIn(request, scope, request.query.state ?? '');
        if (pendingAttempt === null)
          return failed(request, reply, { text: 'oidcLost', reason: 'no sign-in has this state' }, '/');
        const { attempt, to } = pendingAttempt;
        reply.header('set-cookie', `${attemptName(scope, attempt.state)}=; Path=${scope.path}; Max-Age=0`);
        // Decide for this attempt only: anybody can send this error, and must not take the groups from others.
        if (request.query.error === 'invalid_scope' && attempt.triesGroups)
          return begin(request, reply, to, false);
        try {
          const search = request.url.slice(request.url.indexOf('?'));
          const { claims, idToken, userinfoStatus } = await provider.finish(
            publicUrl(`sign-in/callback${search}`),
            attempt,
          );
          if (userinfoStatus !== undefined)
            deps.log(
              `${declared.issuer.href} rejected the userinfo request with HTTP ${userinfoStatus}; using only the claims in the ID token`,
            );
          const person = personOf(claims, declared);
          if (person === null)
            return failed(
              request,
              reply,
              { text: 'oidcClaim', reason: `userClaim: ${declared.userClaim}` },
              to,
            );
          if (person.areGroupsOmitted)
            deps.log(
              `${declared.issuer.href} omitted the groups for ${person.id} because there are too many`,
            );
          const isWelcome = () => provider.declared?.issuer.href === declared.issuer.href;
          const entry = deps.secrets.open({
            principal: { who: person.id, rights: [], person, isWelcome },
            how: 'oidc',
            visitor: 'browser',
            ...(idToken === null ? {} : { idToken }),
          });
          await recordSignIn(deps, request, { op: 'sign-in', who: person.id, about: 'oidc', outcome: 'ok' });
          reply.header('set-cookie', rememberProvider(scope, true));
          return enter(deps, reply, entry, to);
        } catch (error) {
          return failed(request, reply, causeOf(error), to);
        }
      },
    );
  };

function titleOf({ declared }: OidcProvider): string {
  return declared?.title ?? declared?.issuer.host ?? '';
}

/** Each attempt has its own cookie, so that several tabs can sign in at the same time. */
function attemptName({ cookie }: CookieScope, state: string): string {
  return `${cookie}-${state.replace(/[^\w-]/g, '').slice(0, 12)}`;
}

/** Returns the cookie of a sign-in attempt. It must be SameSite=Lax, because the provider redirects cross-site. */
function attemptCookie(
  scope: CookieScope,
  { state, nonce, verifier, triesGroups }: SignInAttempt,
  to: string,
): string {
  const value = [state, nonce, verifier, Buffer.from(to).toString('base64url'), Number(triesGroups)].join(
    '.',
  );
  const secure = scope.isSecure ? '; Secure' : '';
  return `${attemptName(scope, state)}=${value}; Path=${scope.path}; HttpOnly; SameSite=Lax; Max-Age=${ATTEMPT_S}${secure}`;
}

function attemptIn(
  { headers }: FastifyRequest,
  scope: CookieScope,
  state: string,
): { readonly attempt: SignInAttempt; readonly to: string } | null {
  const [known, nonce, verifier, to, triesGroups] =
    cookieOf(headers.cookie, attemptName(scope, state))?.split('.') ?? [];
  if (known !== state || nonce === undefined || verifier === undefined || to === undefined) return null;
  return {
    attempt: { state, nonce, verifier, triesGroups: triesGroups === '1' },
    to: wantedPath(Buffer.from(to, 'base64url').toString()),
  };
}
