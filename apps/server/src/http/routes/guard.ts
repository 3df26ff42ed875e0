import { randomUUID } from 'node:crypto';
import type { GuardBody } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { apiError, noRight } from '../../base/faults.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { TreeObservation } from '../../storage/state/tree-facts.ts';
import { auditedChange } from '../../writes/guard/audited-change.ts';
import { type GuardViewDeps, guardFor } from '../guard-for.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface GuardRouteDeps extends GuardViewDeps {
  readonly audit: AuditLog;
  readonly connection: () => string;
  /**
   * Creates separate stored state for a different ensemble that now answers at this ensemble's addresses. Returns a
   * function that switches to that state, to be called after the response. Null if no other ensemble can appear.
   */
  readonly separate: ((tree: TreeObservation) => Promise<() => void>) | null;
}

export const guardRoutes = (deps: GuardRouteDeps): Routes =>
  implementRoutes('guard', {
    'GET /api/guard': ({ principal }) => guardFor(deps, principal),
    'POST /api/guard': async (request, reply) => {
      const { principal, body } = request;
      const right = body.action === 'lock' ? 'edit' : 'unlock';
      if (!deps.may(principal, right)) throw noRight(right);
      const author = authorOf(request);
      const { afterwards, unlockId } = await auditedChange(deps, body, author, () =>
        change(deps, body, author),
      );
      if (afterwards !== undefined) reply.raw.once('close', afterwards);
      const view = guardFor(deps, principal);
      return unlockId === undefined ? view : { ...view, unlockId };
    },
  });

interface ChangeResult {
  /** Runs after the response is sent. */
  readonly afterwards?: (() => void) | undefined;
  readonly unlockId?: string;
}

/** Changes the write protection. */
async function change(deps: GuardRouteDeps, body: GuardBody, author: Author): Promise<ChangeResult> {
  const { safeMode } = deps.writes;
  if (body.action === 'accept') return { afterwards: await accept(deps, body.ensemble) };
  if (body.action === 'unlock') {
    const id = randomUUID();
    await safeMode.unlock(body.name, author, { ...body, id });
    return { unlockId: id };
  }
  if (body.action === 'mode') await safeMode.choose(body.mode, author);
  else if (body.action === 'lock') await safeMode.lock(author, body.unlockIds);
  else await safeMode.protect(body.prefixes, author);
  return {};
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
  if (check === null || separate === null) throw apiError('NOT_FOUND');
  if (ensemble === 'new') return separate(check.found());
  await check.accept();
  return undefined;
}
