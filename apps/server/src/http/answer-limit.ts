import { OWN_DEADLINE } from '@vivarium/contract';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { apiError } from '../base/faults.ts';
import { isWrite } from '../base/principal.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** Longest time that the route may take to answer, ms. Set from its `handlerTimeout`. */
    answerLimitMs?: number;
  }
}

/**
 * Sends a timeout error if a route takes longer than its `handlerTimeout` (default: `otherwiseMs`). Fastify's own timer
 * stops once the request body has arrived, so it never times out a POST (fastify/fastify#6725).
 */
export function limitAnswers(app: FastifyInstance, otherwiseMs: number): void {
  const timers = new WeakMap<FastifyRequest, NodeJS.Timeout>();
  app.addHook('onRoute', (route) => {
    route.config = { ...route.config, answerLimitMs: route.handlerTimeout ?? otherwiseMs };
    delete route.handlerTimeout;
  });
  app.addHook('onRequest', async (request, reply) => {
    const { right, answerLimitMs = otherwiseMs } = request.routeOptions.config;
    const late = (): void => {
      if (reply.sent || reply.raw.headersSent) return;
      // If the request body is still arriving, close the connection instead of waiting for the rest.
      if (!request.raw.complete) reply.header('connection', 'close');
      // The handler keeps running after the timeout, so its writes may still take effect.
      reply.send(
        isWrite(right) ? apiError('UNKNOWN_OUTCOME') : apiError('OPERATIONTIMEOUT', { about: OWN_DEADLINE }),
      );
    };
    timers.set(request, setTimeout(late, answerLimitMs).unref());
  });
  app.addHook('onResponse', async (request) => clearTimeout(timers.get(request)));
}
