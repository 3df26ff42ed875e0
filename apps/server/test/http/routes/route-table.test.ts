import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { ROUTES, type Route } from '@vivarium/contract';
import type { FastifyInstance } from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { send } from '../../send.ts';

const declared = Object.values(ROUTES).flatMap((table) => Object.entries<Route>(table));
/** The registered routes that belong to the API or send JSON. The others serve pages and their files. */
const registered = new Set<string>();
let page: TestDashboard;

function recordRoutes(message: unknown): void {
  (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url, schema }) => {
    const isApi = /^\/(api\/|metrics$)/.test(url) || schema?.response !== undefined;
    if (isApi && method !== 'HEAD') registered.add(`${method} ${url}`);
  });
}

beforeAll(async () => {
  subscribe('fastify.initialization', recordRoutes);
  page = await startTestDashboard();
  unsubscribe('fastify.initialization', recordRoutes);
});
afterAll(() => page.close());

describe("the contract's route tables", () => {
  it('declare each route of the server once, and no other', () => {
    expect([...registered].sort()).toEqual(declared.map(([key]) => key).sort());
  });

  it('accept no path with a trailing slash', async () => {
    const headers = { cookie: await enter(page), origin: page.base };
    const found: string[] = [];
    for (const [key] of declared) {
      const [method = '', url = ''] = key.split(' ');
      const body = method === 'POST' ? {} : undefined;
      const { status } = await send(`${page.base}${url}/`, { method, headers, body });
      if (status !== 404) found.push(key);
    }
    expect(found).toEqual([]);
  });
});
