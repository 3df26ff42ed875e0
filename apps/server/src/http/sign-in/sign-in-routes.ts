import { createReadStream } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { MISSING, nullIf } from '@vivarium/platform';
import type { FastifyReply, FastifyRequest } from 'fastify';
import Type from 'typebox';
import { accountName } from '../../auth/login/accounts.ts';
import { isOverrun } from '../../auth/login/passwords.ts';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import { apiError } from '../../base/faults.ts';
import { proxyPerson } from '../session/proxy-person.ts';
import { recordSignIn, type SignInDeps } from '../session/sign-in-log.ts';
import { enterAccount } from './enter-account.ts';
import { enter, wantedPath } from './entered.ts';
import { invitationRoutes } from './invitation-routes.ts';
import { oidcRoutes } from './oidc-routes.ts';
import { SIGN_IN_SCRIPT } from './sign-in-document.ts';
import { type SignInNote, showSignIn } from './sign-in-page.ts';

const FORM = 'application/x-www-form-urlencoded';
const FONT = /^instrument-sans-latin-wght-normal-.*\.woff2$/;
const OPEN = { right: 'open' } as const;

const target = Type.Object({
  to: Type.Optional(Type.String({ maxLength: 2_000 })),
  /** Why the sign-in page is shown: the session ended (`end`), or the person signed out (`leave`). */
  after: Type.Optional(Type.Union([Type.Literal('end'), Type.Literal('leave')])),
});
const credentials = Type.Object({
  name: Type.String({ maxLength: 100 }),
  password: Type.String({ maxLength: 200 }),
});

/** Routes below /sign-in: the page and its forms. */
export const signInRoutes =
  (deps: SignInDeps & { readonly webRoot: string | null }, login: TeamLogin): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.addContentTypeParser(FORM, { parseAs: 'string', bodyLimit: 8_192 }, (_request, body, done) =>
      done(null, Object.fromEntries(new URLSearchParams(String(body)))),
    );
    app.get('/sign-in', { config: OPEN, schema: { querystring: target } }, async (request, reply) => {
      const { to, after } = request.query;
      const person = proxyPerson(deps, request);
      if (person !== null && after !== 'leave') {
        const entry = deps.secrets.open({
          principal: { who: person.id, rights: [], person },
          how: 'proxy',
          visitor: 'browser',
        });
        await recordSignIn(deps, request, { op: 'sign-in', who: person.id, about: 'proxy', outcome: 'ok' });
        return enter(deps, reply, entry, wantedPath(to));
      }
      const text = after === 'end' ? 'ended' : 'left';
      const note =
        after === undefined ? null : ({ text: (t) => t(text), isError: false } satisfies SignInNote);
      return showSignIn(deps, request, reply, { to: wantedPath(to), note });
    });
    app.post(
      '/sign-in',
      { config: OPEN, schema: { querystring: target, body: credentials } },
      async (request, reply) => {
        if (deps.team?.current().signIn.local !== true) throw apiError('NOT_FOUND');
        return checkPassword(deps, login, request, reply, wantedPath(request.query.to), request.body);
      },
    );
    await app.register(invitationRoutes(deps, login));
    await app.register(oidcRoutes(deps, login.provider));
    app.get('/sign-in/page.js', { config: OPEN }, async (_request, reply) =>
      reply.header('cache-control', 'no-store').type('text/javascript; charset=utf-8').send(SIGN_IN_SCRIPT),
    );
    const { webRoot } = deps;
    if (webRoot === null) return;
    const font = ((await readdir(join(webRoot, 'assets')).catch(nullIf(...MISSING))) ?? []).find((name) =>
      FONT.test(name),
    );
    app.get('/sign-in/font.woff2', { config: OPEN }, (_request, reply) => {
      if (font === undefined) throw apiError('NOT_FOUND');
      return reply
        .header('cache-control', 'max-age=86400')
        .type('font/woff2')
        .send(createReadStream(join(webRoot, 'assets', font)));
    });
  };

async function checkPassword(
  deps: SignInDeps,
  login: TeamLogin,
  request: FastifyRequest,
  reply: FastifyReply,
  to: string,
  { name: typed, password }: { readonly name: string; readonly password: string },
): Promise<FastifyReply> {
  const { accounts, attempts } = login;
  const name = accountName(typed);
  const who = `local:${name ?? '?'}`;
  const refused = (status: number, text: SignInNote['text'], pauseMs = 0): FastifyReply =>
    showSignIn(deps, request, reply, { status, name: typed, to, pauseMs, note: { text, isError: true } });
  if (isOverrun()) return refused(503, (t) => t('busy'));
  const waitMs = attempts.begin(who, request.ip);
  if (waitMs > 0) return refused(429, (t) => t('paused', { time: timeText(waitMs) }), waitMs);
  const account = await accounts.check(name, password);
  if (account === null) {
    await recordSignIn(deps, request, { op: 'sign-in', who, about: 'password', outcome: 'WRONG_PASSWORD' });
    return refused(401, wrongText(attempts.left(who)), attempts.waitMs(who, request.ip));
  }
  attempts.succeeded(who, request.ip);
  return enterAccount(deps, login, request, reply, account, to);
}

function wrongText(tries: number): SignInNote['text'] {
  return (t) => {
    const near = tries === 1 ? t('pauseNext') : t('pauseNear', { tries });
    return tries === 0 || tries > 2 ? t('wrong') : `${t('wrong')} ${near}`;
  };
}

/** Formats a duration as minutes and seconds, such as `2:05`. */
function timeText(ms: number): string {
  const seconds = Math.ceil(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
