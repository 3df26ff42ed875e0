import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fastify from 'fastify';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { pageRoutes } from '../../../src/http/routes/page.ts';

const [CURRENT, EARLIER] = ['/assets/manual-7484f494', '/assets/manual-ce972b88'];
const PAGES = ['README.html', 'first-steps.zh.html', 'to-backups.en.html'];
const app = fastify();
let webRoot: string;

beforeAll(async () => {
  webRoot = await mkdtemp(join(tmpdir(), 'vivarium-page-'));
  await mkdir(join(webRoot, CURRENT), { recursive: true });
  await writeFile(join(webRoot, 'assets/manual-0link.js'), '');
  for (const page of PAGES) await writeFile(join(webRoot, CURRENT, page), page);
  await app.register(pageRoutes({ webRoot, team: null, port: () => 0 }));
});
afterAll(async () => {
  await app.close();
  await rm(webRoot, { recursive: true });
});

it.each(PAGES)('redirects %s of an earlier manual to the current one, also below a prefix', async (page) => {
  const { statusCode, headers } = await app.inject(`${EARLIER}/${page}`);
  expect([statusCode, headers['cache-control']]).toEqual([302, 'no-store']);
  const target = new URL(headers.location ?? '', `http://localhost/zk${EARLIER}/${page}`);
  expect(target.pathname).toBe(`/zk${CURRENT}/${page}`);
  expect((await app.inject(`${CURRENT}/${page}`)).body).toBe(page);
});

it('answers 404 for a page that the current manual lacks', async () => {
  expect((await app.inject(`${CURRENT}/missing.html`)).statusCode).toBe(404);
});
