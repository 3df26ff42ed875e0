import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  canaryBody,
  controlBody,
  controlResult,
  failoverQuery,
  failoverView,
  membersBody,
  membersView,
  standingView,
} from '@vivarium/contract';
import { refuse } from '../../base/faults.ts';
import { PATIENT_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { authorOf } from './author-of.ts';

/** Routes /api/ensemble: recorded elections, and actions on members. */
export const ensembleRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get(
      '/failover',
      { config: { right: 'view' }, schema: { querystring: failoverQuery, response: { 200: failoverView } } },
      async (request) => {
        const found = deps.members.failover(Number(request.query.id));
        if (found === null) throw refuse('NOT_FOUND');
        return found;
      },
    );
    app.post(
      '/control',
      {
        config: { right: 'operate' },
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { body: controlBody, response: { 200: controlResult } },
      },
      (request) => deps.members.control(request.body, authorOf(request)),
    );
    app.get('/members', { config: { right: 'view' }, schema: { response: { 200: membersView } } }, () =>
      deps.members.members(),
    );
    app.post(
      '/members',
      { config: { right: 'operate' }, schema: { body: membersBody, response: { 200: membersView } } },
      (request) => {
        const { guard } = request.body;
        return deps.members.changeMembers(request.body, authorOf(request, guard));
      },
    );
    app.post(
      '/canary',
      { config: { right: 'maintain' }, schema: { body: canaryBody, response: { 200: standingView } } },
      (request) => deps.canary.switch(request.body.enabled, authorOf(request)),
    );
  };
