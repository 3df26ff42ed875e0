import type { GuardBody } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { FaultError, refuse } from '../../base/faults.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { TreeSight } from '../../storage/state/tree-facts.ts';
import { type GuardViewDeps, guardFor } from '../guard-for.ts';
import { authorOf } from './author-of.ts';
import { implement, type Routes } from './implement.ts';

interface GuardRouteDeps extends GuardViewDeps {
  readonly audit: AuditLog;
  readonly connection: string;
  /**
   * Creates separate stored state for a different ensemble that now answers at this ensemble's addresses. Returns a
   * function that switches to that state, to be called after the response. Null if no other ensemble can appear.
   */
  readonly separate: ((tree: TreeSight) => Promise<() => void>) | null;
}

export const guardRoutes = (deps: GuardRouteDeps): Routes =>
  implement('guard', {
    'GET /api/guard': ({ principal }) => guardFor(deps, principal),
    'POST /api/guard': async (request, reply) => {
      const { principal, body } = request;
      const right = body.action === 'lock' ? 'edit' : 'unlock';
      if (!deps.may(principal, right)) throw refuse('NO_RIGHT', { about: right });
      const afterwards = await change(deps, body, authorOf(request));
      if (afterwards !== undefined) reply.raw.once('close', afterwards);
      return guardFor(deps, principal);
    },
  });

/**
 * Changes the write protection settings and records the change in the audit log. May return a callback to run after the
 * response is sent.
 */
async function change(
  deps: GuardRouteDeps,
  body: GuardBody,
  author: Author,
): Promise<(() => void) | undefined> {
  const { safeMode } = deps.writes;
  const { who, from } = author;
  const { reason, ticket } = body.action === 'unlock' ? body : {};
  const why = { ...(reason === undefined ? {} : { reason }), ...(ticket === undefined ? {} : { ticket }) };
  const entry = { who, from, connection: deps.connection, ...why, op: body.action, about: aboutOf(body) };
  const seq = await deps.audit.beginGuard(entry);
  let afterwards: (() => void) | undefined;
  try {
    if (body.action === 'mode') await safeMode.choose(body.mode, author);
    else if (body.action === 'unlock') await safeMode.unlock(body.name, author, body);
    else if (body.action === 'lock') await safeMode.lock(author);
    else if (body.action === 'accept') afterwards = await accept(deps, body.ensemble);
    else await safeMode.protect(body.prefixes, author);
    await deps.audit.end([[seq, 'ok']]);
    return afterwards;
  } catch (error) {
    await deps.audit.end([[seq, error instanceof FaultError ? error.fault.code : 'failed']]);
    throw error;
  }
}

function aboutOf(body: GuardBody): string {
  if (body.action === 'mode') return body.mode;
  if (body.action === 'accept') return body.ensemble;
  return body.action === 'protect' ? body.prefixes.join(' ') : '';
}

/**
 * Records the user's decision after `TreeCheck` found a different tree at the ensemble's addresses: it is either the
 * `same` ensemble or a `new` one.
 * @throws NOT_FOUND if there is no such mismatch
 */
async function accept(
  { writes, separate }: GuardRouteDeps,
  ensemble: 'same' | 'new',
): Promise<(() => void) | undefined> {
  const { check } = writes.safeMode;
  if (check === null || separate === null) throw refuse('NOT_FOUND');
  if (ensemble === 'new') return separate(check.found());
  await check.accept();
  return undefined;
}
