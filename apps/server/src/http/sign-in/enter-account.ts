import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Account } from '../../auth/login/accounts.ts';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import type { Person } from '../../base/principal.ts';
import { recordSignIn, type SignInDeps } from '../session/sign-in-log.ts';
import { enter } from './entered.ts';

/** Opens a session for the owner of an account. The session ends when the password changes. */
export async function enterAccount(
  deps: SignInDeps,
  { accounts }: TeamLogin,
  request: FastifyRequest,
  reply: FastifyReply,
  { name, since }: Account,
  to: string,
): Promise<FastifyReply> {
  const person: Person = { id: `local:${name}`, name, groups: [] };
  // Timers call this too, so a damaged file must end the session and not throw.
  const isWelcome = () =>
    accounts.usable().some((each) => each.name === name && each.since === since) &&
    deps.team?.current().signIn.local === true;
  const entry = deps.secrets.open({
    principal: { who: person.id, rights: [], person, isWelcome },
    how: 'password',
    visitor: 'browser',
  });
  await recordSignIn(deps, request, { op: 'sign-in', who: person.id, about: 'password', outcome: 'ok' });
  return enter(deps, reply, entry, to);
}
