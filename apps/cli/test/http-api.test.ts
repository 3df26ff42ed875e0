import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { httpApi } from '../src/client/http-api.ts';

it('points to the Jobs page only if the lost request was a write or about a job', async () => {
  const server = createServer((request, response) =>
    request.url?.endsWith('/guard') ? response.end('{}') : request.socket.destroy(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const api = httpApi({ url, ensemble: 'prod', token: 'token' });
  await api.get('GET /api/guard');
  // Each look at the clock ends the period of retries.
  let nowMs = performance.now();
  using _clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 60_000));
  const [unreachable, jobs] = [/running and reachable$/, /\/c\/prod\/jobs for the result$/];
  await expect(api.get('GET /api/changes', { path: '/' })).rejects.toThrow(unreachable);
  await expect(api.get('GET /api/status/changes', {})).rejects.toThrow(unreachable);
  await expect(api.post('POST /api/sessions/page', {})).rejects.toThrow(unreachable);
  await expect(api.get('GET /api/jobs/one', { id: 'j1' })).rejects.toThrow(jobs);
  await expect(api.post('POST /api/undo', { id: 'w1' })).rejects.toThrow(jobs);
});

it('says once why it keeps repeating a read', async () => {
  let requests = 0;
  const server = createServer((_request, response) => {
    requests += 1;
    response.statusCode = requests > 4 ? 200 : 503;
    response.end(JSON.stringify({ code: 'CONNECTIONLOSS', meaning: 'The ensemble is unreachable.' }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const notify = vi.fn();
  await httpApi({ url, ensemble: 'prod', token: 'token' }, undefined, undefined, notify).get(
    'GET /api/guard',
  );
  expect(notify.mock.calls).toEqual([['The ensemble is unreachable. Retrying for up to 60 s…']]);
});
