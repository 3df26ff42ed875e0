import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  approveBody,
  jobBody,
  jobFileQuery,
  jobItems,
  jobItemsQuery,
  jobList,
  jobQuery,
  jobResult,
  resumeBody,
} from '@vivarium/contract';
import { permitCopy } from '../../auth/access/masks.ts';
import { refuse } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { TRANSFER_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { EXPORT_FILE } from '../../writes/jobs/works/export-tree.ts';
import { authorOf } from './author-of.ts';

/** Content type of job results. Znode data may be malicious, so browsers must download it, never render it. */
const FILE_TYPE = 'application/octet-stream';

/**
 * Routes below /api/jobs: list jobs, fetch their results, and approve or cancel them. Users who have only the `view`
 * right can still cancel their own jobs.
 */
export const jobRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const view = { right: 'view' } as const;
    app.get('/', { config: view, schema: { response: { 200: jobList } } }, async () => ({
      jobs: deps.jobs.list(),
    }));
    app.get(
      '/one',
      { config: view, schema: { querystring: jobQuery, response: { 200: jobResult } } },
      async (request) => ({ job: deps.jobs.view(request.query.id) }),
    );
    app.get(
      '/items',
      { config: view, schema: { querystring: jobItemsQuery, response: { 200: jobItems } } },
      (request) => {
        permitResults(deps, request);
        return deps.jobs.items(request.query.id, Number(request.query.from ?? '0'));
      },
    );
    const file = {
      config: { right: 'export' as const, proof: 'ticket' as const, gives: FILE_TYPE },
      handlerTimeout: TRANSFER_TIMEOUT_MS,
      schema: { querystring: jobFileQuery },
    };
    app.get('/file', file, async (request, reply) => {
      const { id } = request.query;
      permitResults(deps, request);
      if (deps.jobs.view(id).fileBytes === null) throw refuse('NOT_FOUND');
      const path = join(deps.jobs.folder(id), EXPORT_FILE);
      const { size } = await stat(path);
      return reply
        .type(FILE_TYPE)
        .header('content-length', size)
        .header('content-disposition', `attachment; filename="znodes-${id}.jsonl"`)
        .header('content-security-policy', 'sandbox')
        .send(createReadStream(path, { end: Math.max(0, size - 1) }));
    });
    const edit = { right: 'edit' } as const;
    app.post(
      '/cancel',
      { config: view, schema: { body: jobBody, response: { 200: jobResult } } },
      async ({ principal, body: { id } }) => {
        const isOwn = deps.jobs.view(id).who === principal.who;
        if (!isOwn && !deps.may(principal, 'edit')) throw refuse('NO_RIGHT', { about: 'edit' });
        return { job: deps.jobs.cancel(id) };
      },
    );
    app.post(
      '/approve',
      { config: edit, schema: { body: approveBody, response: { 200: jobResult } } },
      async (request) => {
        const { id, alone = null } = request.body;
        await deps.approvals.approve(id, authorOf(request), alone);
        return { job: deps.jobs.view(id) };
      },
    );
    app.post(
      '/resume',
      { config: edit, schema: { body: resumeBody, response: { 200: jobResult } } },
      async (request) => {
        const { id, guard } = request.body;
        const job = await deps.jobs.resume(id, authorOf(request, guard));
        return { job };
      },
    );
  };

/**
 * Checks that the user may read a job's results. If another user started the job and its subtree has masked values, the
 * `reveal` right is required, because the results may contain those values.
 * @throws NO_RIGHT
 */
function permitResults(
  deps: Deps,
  { principal, query }: { readonly principal: Principal; readonly query: { readonly id: string } },
): void {
  const { who, path } = deps.jobs.view(query.id);
  if (who !== principal.who) permitCopy(deps, path, principal);
}
