import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  childrenPage,
  jobResult,
  momentQuery,
  momentView,
  outlineView,
  pastChanges,
  pastChangesQuery,
  pastChildrenQuery,
  pastMembers,
  pastNodeQuery,
  pastSteps,
  restoreBody,
  restorePlan,
  restorePlanQuery,
  TYPED_NAME_ABOVE,
} from '@vivarium/contract';
import { nameOf } from '@vivarium/jute';
import { refuse } from '../../base/faults.ts';
import { PATIENT_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { authorOf } from './author-of.ts';

/** Routes /api/past: the tree as it was at earlier moments. */
export const pastRoutes =
  ({ past, jobs, writes }: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    // Use the long timeout, because loading a large past tree can be slow.
    const view = { config: { right: 'view' }, handlerTimeout: PATIENT_TIMEOUT_MS } as const;
    app.get(
      '/moment',
      { ...view, schema: { querystring: momentQuery, response: { 200: momentView } } },
      (request) => past.moment(request.query.at),
    );
    app.get(
      '/members',
      { ...view, schema: { querystring: momentQuery, response: { 200: pastMembers } } },
      (request) => past.members(request.query.at),
    );
    app.get(
      '/outline',
      { ...view, schema: { querystring: momentQuery, response: { 200: outlineView } } },
      async ({ query }) => (await past.readersAt(query.at)).outline(),
    );
    app.get(
      '/children',
      { ...view, schema: { querystring: pastChildrenQuery, response: { 200: childrenPage } } },
      ({ query }) => past.children(query, query.path, query.after),
    );
    app.get(
      '/changes',
      { ...view, schema: { querystring: pastChangesQuery, response: { 200: pastChanges } } },
      ({ query }) => past.changes(query, query.path),
    );
    app.get(
      '/steps',
      { ...view, schema: { querystring: pastNodeQuery, response: { 200: pastSteps } } },
      ({ query: { at, path } }) => past.steps(at, path),
    );
    app.get(
      '/restore-plan',
      { ...view, schema: { querystring: restorePlanQuery, response: { 200: restorePlan } } },
      ({ query: { at, path, below } }) => past.restorePlan(at, path, below === 'true'),
    );
    app.post(
      '/restore',
      {
        config: { right: 'edit' },
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { body: restoreBody, response: { 200: jobResult } },
      },
      async (request) => {
        const { body } = request;
        const { path, at, below, digest, typedName, guard } = body;
        const author = authorOf(request, guard);
        writes.permit(path, author);
        const plan = await past.restorePlan(at, path, below);
        if (plan.digest !== digest) throw refuse('SUBTREE_CHANGED');
        const name = nameOf(path);
        if (plan.create + plan.change > TYPED_NAME_ABOVE && typedName !== name)
          throw refuse('WRONG_NAME', { about: name });
        return { job: await jobs.start({ kind: 'restore', path, target: null, query: at, body, author }) };
      },
    );
  };
