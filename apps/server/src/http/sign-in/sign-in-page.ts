import { randomBytes } from 'node:crypto';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { AddressSettings } from '../../auth/public-address.ts';
import { cookieScopeOf } from '../session/cookie.ts';
import { contentPolicy } from '../session/policy.ts';
import { proxyPerson } from '../session/proxy-person.ts';
import { escapeHtml, type SignInTranslator, signInDocument, texts } from './sign-in-document.ts';

/** Message shown above the sign-in methods. */
export interface SignInNote {
  readonly text: (t: SignInTranslator) => string;
  readonly isError: boolean;
}

export interface SignInView {
  readonly status?: number;
  readonly note?: SignInNote | null;
  /** The account name that the user typed. */
  readonly name?: string;
  /** Time until the next sign-in attempt is allowed, ms. */
  readonly pauseMs?: number;
  /** Path to open after signing in. */
  readonly to: string;
}

const ENTER_SIGN =
  '<svg viewBox="0 0 24 24" aria-hidden="true"><path d="m10 17 5-5-5-5M15 12H3M15 3h4a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2h-4"/></svg>';

/** Shows the sign-in page with the configured sign-in methods. The page reveals nothing about the ensembles. */
export function showSignIn(
  deps: AddressSettings,
  request: FastifyRequest,
  reply: FastifyReply,
  view: SignInView,
): FastifyReply {
  const { t } = texts(request.headers['accept-language']);
  const { oidc = null, local = false } = deps.team?.current().signIn ?? {};
  const person = proxyPerson(deps, request);
  const { path } = cookieScopeOf(deps);
  const host = deps.team?.current().server.publicUrl.host ?? '';
  const to = encodeURIComponent(view.to);
  const note = noteOf(view.note ?? null, t);
  const content = [
    `<div><h1>${t('title')}</h1><p>${t('where', { host })}</p></div>`,
    // After a failed password sign-in, the note is shown inside the form instead of here.
    view.name === undefined ? note : '',
    oidc === null
      ? ''
      : `<a class="button primary" href="${path}sign-in/oidc?to=${to}">${ENTER_SIGN}${t('provider', { title: oidc.title ?? oidc.issuer.host })}</a>`,
    oidc !== null && local ? `<span class="or">${t('or')}</span>` : '',
    person === null
      ? ''
      : `<a class="button primary" href="${path}sign-in?to=${to}">${ENTER_SIGN}${t('proxy', { name: person.name })}</a>`,
    oidc === null && !local && person === null ? `<p>${t('proxyOnly', { host })}</p>` : '',
    local
      ? formOf(view, `${path}sign-in?to=${to}`, view.name === undefined ? '' : note, oidc === null, t)
      : '',
    `<p class="help">${t('noAccount')}</p>`,
  ];
  return sendPage(deps, request, reply, view.status ?? 200, content.join('\n'));
}

function formOf(
  { name = '', pauseMs = 0 }: SignInView,
  action: string,
  note: string,
  isFirst: boolean,
  t: SignInTranslator,
): string {
  const [onName, onPassword] = name === '' ? [' autofocus', ''] : ['', ' autofocus'];
  const pause = pauseMs > 0 ? ` data-pause="${Math.ceil(pauseMs / 1_000)}"` : '';
  return `<form method="post" action="${action}">${note}
<label><span class="label">${t('name')}</span><input name="name" value="${escapeHtml(name)}" autocomplete="username" spellcheck="false" autocapitalize="off" maxlength="100" required${onName}></label>
<label><span class="label">${t('password')}</span><input name="password" type="password" autocomplete="current-password" maxlength="200" required${onPassword}></label>
<button class="button${isFirst ? ' primary' : ''}"${pause}>${t('submit')}</button></form>`;
}

export function noteOf(note: SignInNote | null, t: SignInTranslator): string {
  return note === null
    ? ''
    : `<p class="note" role="${note.isError ? 'alert' : 'status'}">${note.text(t)}</p>`;
}

/** Sends an HTML page in the layout of the sign-in page, with the HTML `content` inside its single box. */
export function sendPage(
  deps: AddressSettings,
  request: FastifyRequest,
  reply: FastifyReply,
  status: number,
  content: string,
): FastifyReply {
  const nonce = randomBytes(16).toString('base64');
  const document = signInDocument(
    texts(request.headers['accept-language']),
    cookieScopeOf(deps).path,
    nonce,
    content,
  );
  return (
    reply
      .code(status)
      .type('text/html; charset=utf-8')
      .header('cache-control', 'no-store')
      // With `no-referrer`, browsers would not send our origin with a form POST, and the Origin check would refuse it.
      .header('referrer-policy', 'same-origin')
      .header('content-security-policy', contentPolicy(nonce))
      .send(document)
  );
}
