import { KEY_STORED } from '@vivarium/contract';
import type { FastifyReply } from 'fastify';
import type { SessionSecrets } from '../../auth/page-sessions.ts';
import type { AddressSettings } from '../../auth/public-address.ts';
import { cookieScopeOf, sessionCookie } from '../session/cookie.ts';
import { escapeHtml } from './sign-in-document.ts';

const HEAD = '<!doctype html><html lang="en"><meta charset="utf-8"><title>Vivarium</title>';

/**
 * Browser script that stores the session's key in localStorage and then opens the dashboard. The key is a secret that
 * the page sends in a request header. It is kept in localStorage, which is separate for each origin.
 */
export const ENTERED_SCRIPT = `const { key, to } = document.body.dataset;
localStorage.setItem('${KEY_STORED}', key);
location.replace(to);
`;

/**
 * Sets the cookie of a new session and sends a page that redirects by script. Browsers omit a SameSite=Strict cookie in
 * an HTTP redirect that started on another site, but send it when our own page navigates.
 *
 * @param to path to open, without the server's base path
 */
export function enter(
  deps: AddressSettings,
  reply: FastifyReply,
  { secret, key }: SessionSecrets,
  to = '/',
): FastifyReply {
  const scope = cookieScopeOf(deps);
  const target = scope.path + to.slice(1);
  reply.header('set-cookie', sessionCookie(scope, secret));
  if (key === null) return sendOnward(reply, target);
  return sendDocument(
    reply,
    `<body data-key="${key}" data-to="${escapeHtml(target)}"><script src="${scope.path}entered.js"></script></body>`,
  );
}

/** Sends a page that redirects to `target` on the client side. */
export function sendOnward(reply: FastifyReply, target: string): FastifyReply {
  const address = escapeHtml(target);
  return sendDocument(
    reply,
    `<meta http-equiv="refresh" content="0;url=${address}"><p><a href="${address}">Vivarium</a></p>`,
  );
}

function sendDocument(reply: FastifyReply, content: string): FastifyReply {
  return reply
    .code(200)
    .header('cache-control', 'no-store')
    .type('text/html; charset=utf-8')
    .send(`${HEAD}${content}</html>`);
}

/** Returns `to` as the path to open after signing in. Returns `/` if `to` points to another site or a sign-in route. */
export function wantedPath(to: string | undefined): string {
  return to !== undefined && /^\/(?![/\\])[^\s\\]*$/.test(to) && !/^\/(sign-in|enter)\b/.test(to) ? to : '/';
}
