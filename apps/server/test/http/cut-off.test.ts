import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it } from 'vitest';
import { enter, startTestDashboard } from '../dashboard.ts';

/** Time limit for the shutdown. It must be below 30 s, after which the server closes an unresponsive socket anyway. */
const MAX_WAIT_MS = 20_000;

it('the server stops without waiting for a page that does not answer', async () => {
  const page = await startTestDashboard();
  const cookie = await enter(page);
  const { port } = page.serving;
  const asleep = connect({ host: '127.0.0.1', port });
  asleep.on('error', () => undefined);
  const lines = [
    'GET /api/stream HTTP/1.1',
    `Host: 127.0.0.1:${port}`,
    `Origin: ${page.base}`,
    'Connection: Upgrade',
    'Upgrade: websocket',
    'Sec-WebSocket-Version: 13',
    `Sec-WebSocket-Key: ${Buffer.alloc(16).toString('base64')}`,
    `Cookie: ${cookie}`,
  ];
  asleep.write(`${lines.join('\r\n')}\r\n\r\n`);
  const [answer] = (await once(asleep, 'data')) as [Buffer];
  expect(String(answer)).toMatch(/^HTTP\/1.1 101 /);
  const fromMs = performance.now();
  await page.close();
  expect(performance.now() - fromMs).toBeLessThan(MAX_WAIT_MS);
  asleep.destroy();
});
