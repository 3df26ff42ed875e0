import Fastify from 'fastify';
import { expect, it } from 'vitest';
import { apiError } from '../../../src/base/faults.ts';
import { showRefusal } from '../../../src/http/session/refusal-page.ts';

it('a page that a busy server could not send in time loads again by itself', async () => {
  const app = Fastify();
  app.get('/busy', (request, reply) => showRefusal(request, reply, apiError('OPERATIONTIMEOUT')));
  app.get('/unknown', (request, reply) => showRefusal(request, reply, apiError('NOT_FOUND')));
  const busy = await app.inject('/busy');
  expect([busy.statusCode, busy.headers.refresh]).toEqual([503, '5']);
  expect(busy.body).toContain('This page will reload in 5 seconds.');
  expect((await app.inject('/unknown')).headers.refresh).toBeUndefined();
  await app.close();
});
