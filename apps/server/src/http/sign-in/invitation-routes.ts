import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import type { FastifyReply, FastifyRequest } from 'fastify';
import Type from 'typebox';
import { PASSWORD_MIN } from '../../auth/login/passwords.ts';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import { cookieScopeOf } from '../session/cookie.ts';
import { recordSignIn, type SignInDeps } from '../session/sign-in-log.ts';
import type { SignInText } from './en.ts';
import { enterAccount } from './enter-account.ts';
import { texts } from './sign-in-document.ts';
import { noteOf, sendPage, showSignIn } from './sign-in-page.ts';

const OPEN = { right: 'open' } as const;
const link = Type.Object({ token: Type.String({ maxLength: 128 }) });
const choice = Type.Object({
  /** This field exists only for password managers; the token in the link identifies the account. */
  name: Type.Optional(Type.String({ maxLength: 100 })),
  password: Type.String({ maxLength: 200 }),
  again: Type.String({ maxLength: 200 }),
});

/** Routes of the page on which a user chooses a password. `vivarium account` prints the link to this page. */
export const invitationRoutes =
  (deps: SignInDeps, login: TeamLogin): FastifyPluginAsyncTypebox =>
  async (app) => {
    const { accounts } = login;
    const used = (request: FastifyRequest, reply: FastifyReply): FastifyReply => {
      const note = { text: () => texts(request.headers['accept-language']).t('usedLink'), isError: true };
      return showSignIn(deps, request, reply, { status: 410, to: '/', note });
    };
    const show = (
      request: FastifyRequest,
      reply: FastifyReply,
      name: string,
      token: string,
      problem: SignInText | null,
    ): FastifyReply => {
      const { t } = texts(request.headers['accept-language']);
      const fill = { name, least: PASSWORD_MIN };
      const note = problem === null ? null : { text: () => t(problem, fill), isError: true };
      const field = (key: 'password' | 'again'): string =>
        `<label><span class="label">${t(key)}</span><input name="${key}" type="password" autocomplete="new-password" minlength="${PASSWORD_MIN}" maxlength="200" required></label>`;
      return sendPage(
        deps,
        request,
        reply,
        problem === null ? 200 : 400,
        `<div><h1>${t('choose')}</h1><p>${t('chooseFor', fill)}</p></div>${noteOf(note, t)}
<form method="post" action="${cookieScopeOf(deps).path}sign-in/new?token=${encodeURIComponent(token)}">
<input type="hidden" name="name" value="${name}" autocomplete="username">${field('password')}${field('again')}
<button class="button primary">${t('save')}</button></form>`,
      );
    };
    app.get('/sign-in/new', { config: OPEN, schema: { querystring: link } }, async (request, reply) => {
      const { token } = request.query;
      const account = accounts.invited(token);
      return account === null ? used(request, reply) : show(request, reply, account.name, token, null);
    });
    app.post(
      '/sign-in/new',
      { config: OPEN, schema: { querystring: link, body: choice } },
      async (request, reply) => {
        const { token } = request.query;
        const { password, again } = request.body;
        const invited = accounts.invited(token);
        if (invited === null) return used(request, reply);
        if (password.length < PASSWORD_MIN) return show(request, reply, invited.name, token, 'short');
        if (password !== again) return show(request, reply, invited.name, token, 'different');
        const account = await accounts.choosePassword(token, password);
        if (account === null) return used(request, reply);
        const who = `local:${account.name}`;
        await recordSignIn(deps, request, { op: 'set-password', who, about: 'link', outcome: 'ok' });
        return enterAccount(deps, login, request, reply, account, '/');
      },
    );
  };
