import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  type GuardBody,
  guardBody,
  guardView,
  undoBody,
  undoQuery,
  undoResult,
  undoView,
} from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { FaultError, refuse } from '../../base/faults.ts';
import type { Deps } from '../../main/deps.ts';
import { guardFor } from '../guard-for.ts';
import { authorOf } from './author-of.ts';

const STEPS_SHOWN = 100;

/** Routes /api/guard (write protection settings) and /api/undo (undoing writes). */
export const guardRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get(
      '/guard',
      { config: { right: 'view' }, schema: { response: { 200: guardView } } },
      async ({ principal }) => guardFor(deps, principal),
    );
    app.post(
      '/guard',
      { config: { right: 'edit' }, schema: { body: guardBody, response: { 200: guardView } } },
      async (request, reply) => {
        const { principal, body } = request;
        const right = body.action === 'lock' ? 'edit' : 'unlock';
        if (!deps.may(principal, right)) throw refuse('NO_RIGHT', { about: right });
        const afterwards = await change(deps, body, authorOf(request));
        if (afterwards !== undefined) reply.raw.once('close', afterwards);
        return guardFor(deps, principal);
      },
    );
    app.get(
      '/undo',
      { config: { right: 'view' }, schema: { querystring: undoQuery, response: { 200: undoView } } },
      async (request) => {
        const { id } = request.query;
        const steps = await deps.undo.read(id);
        const shown = steps.slice(0, STEPS_SHOWN).map((step) => ({
          op: step.op,
          path: step.path,
          expectsVersion: 'version' in step ? step.version : null,
        }));
        return { id, writes: steps.length, steps: shown };
      },
    );
    app.post(
      '/undo',
      { config: { right: 'edit' }, schema: { body: undoBody, response: { 200: undoResult } } },
      async (request) => {
        const { id, guard } = request.body;
        const author = { ...authorOf(request, guard), undoes: id };
        const [step, ...others] = await deps.undo.read(id);
        if (step === undefined) throw refuse('NOT_UNDOABLE');
        deps.writes.permit(step.path, author);
        if (others.some(({ path }) => !deps.may(author, 'edit', path)))
          throw refuse('NO_RIGHT', { about: 'edit' });
        if (others.length === 0) {
          const undo =
            step.op === 'setQuota'
              ? await deps.quotas.undo(step, author)
              : await deps.writer.undo(step, author);
          await deps.undo.forget(id);
          return { job: null, ...(undo === undefined ? {} : { undo }) };
        }
        const { path } = step;
        const job = await deps.jobs.start({
          kind: 'undo',
          path,
          target: null,
          query: id,
          body: request.body,
          author,
        });
        return { job: job.id };
      },
    );
  };

/**
 * Changes the write protection settings and records the change in the audit log. May return a callback to run after the
 * response is sent.
 */
async function change(deps: Deps, body: GuardBody, author: Author): Promise<(() => void) | undefined> {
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
    await deps.audit.end([[seq, 'ok']]).catch(() => undefined);
    return afterwards;
  } catch (error) {
    await deps.audit
      .end([[seq, error instanceof FaultError ? error.fault.code : 'failed']])
      .catch(() => undefined);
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
  { writes, separate }: Deps,
  ensemble: 'same' | 'new',
): Promise<(() => void) | undefined> {
  const { check } = writes.safeMode;
  if (check === null || separate === null) throw refuse('NOT_FOUND');
  if (ensemble === 'new') return separate(check.found());
  await check.accept();
  return undefined;
}
