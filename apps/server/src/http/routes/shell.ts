import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  shellBody,
  shellCompleteBody,
  shellCompletions,
  shellEvents,
  shellEventsBody,
  shellResult,
} from '@vivarium/contract';
import { PATIENT_TIMEOUT_MS, SHELL_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { authorOf, guardOf } from './author-of.ts';

/** Request body limit: a command line with 1 MB of znode data, plus headroom. */
const BODY_BYTES = 2 * 1_048_576;

/**
 * Route /api/shell: runs zkCli.sh commands. The route itself needs only the `view` right, but each command declares the
 * right that it needs. Writes from the shell go through the same safety checks as all other writes.
 */
export const shellRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const config = { right: 'view' } as const;
    app.post(
      '/',
      {
        config,
        bodyLimit: BODY_BYTES,
        handlerTimeout: SHELL_TIMEOUT_MS,
        schema: { body: shellBody, response: { 200: shellResult } },
      },
      (request) => deps.shells.run(request.body, authorOf(request, guardOf(request, request.body.guard))),
    );
    app.post(
      '/complete',
      { config, schema: { body: shellCompleteBody, response: { 200: shellCompletions } } },
      (request) => deps.shells.complete(request.body.session, request.body.text, authorOf(request)),
    );
    app.post(
      '/events',
      {
        config,
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { body: shellEventsBody, response: { 200: shellEvents } },
      },
      async (request) => ({
        lines: await deps.shells.events(request.body.session, authorOf(request)),
      }),
    );
  };
