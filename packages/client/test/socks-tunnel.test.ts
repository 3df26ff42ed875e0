import { once } from 'node:events';
import { get } from 'node:http';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { afterEach, expect, it } from 'vitest';
import { dial, type SocksProxy } from '../src/index.ts';

const CHOSEN = [5, 0];
const CONNECTED = [5, 0, 0, 1, 0, 0, 0, 0, 0, 0];
const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

/** Starts a proxy that sends one answer for each message, and closes the connection when it has none left. */
async function scripted(
  answers: readonly (readonly number[])[],
  onEnd: (server: Server) => void = () => {},
): Promise<{ readonly proxy: SocksProxy; readonly heard: string[] }> {
  const heard: string[] = [];
  const server = createServer((socket: Socket) => {
    const left = [...answers];
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      heard.push(chunk.toString('hex'));
      const answer = left.shift();
      if (answer !== undefined) return void socket.write(Uint8Array.from(answer));
      onEnd(server);
      socket.end();
    });
  }).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  return { proxy: { host: '127.0.0.1', port: (server.address() as AddressInfo).port }, heard };
}

const hex = (text: string): string => Buffer.from(text).toString('hex');
const failureOf = async (proxy: SocksProxy): Promise<unknown> =>
  (await once(dial({ host: 'zk.invalid', port: 2181 }, { proxy }), 'error'))[0];

it.each([
  ['zk.invalid', `030a${hex('zk.invalid')}`],
  ['127.0.0.9', '017f000009'],
  ['::1', `04${'0'.repeat(31)}1`],
  ['::ffff:127.0.0.1', `04${'0'.repeat(20)}ffff7f000001`],
])('passes %s to the proxy, and keeps bytes that arrive with its reply', async (host, address) => {
  const { proxy, heard } = await scripted([CHOSEN, [...CONNECTED, ...Buffer.from('early')]]);
  const socket = dial({ host, port: 2181 }, { proxy });
  socket.write('ruok');
  expect((await socket.toArray()).join('')).toBe('early');
  expect(heard).toEqual(['050100', `050100${address}0885`, hex('ruok')]);
});

it('logs in at a proxy with user name and password', async () => {
  const { proxy, heard } = await scripted([[5, 2], [1, 0], CONNECTED]);
  const socket = dial(
    { host: 'zk', port: 1 },
    { proxy: { ...proxy, username: 'ada', password: () => 'pw' } },
  );
  await once(socket, 'connect');
  socket.destroy();
  expect(heard.slice(0, 2)).toEqual(['05020002', `0103${hex('ada')}02${hex('pw')}`]);
});

it.each([
  ['closes at once', [], { fault: 'down' }],
  ['speaks HTTP', [[...Buffer.from('HTTP/1.1 400')]], { fault: 'not-socks' }],
  ['accepts no offered login', [[5, 255]], { fault: 'login' }],
  [
    'refuses the password',
    [
      [5, 2],
      [1, 1],
    ],
    { fault: 'login' },
  ],
  ['reports a refused connection', [CHOSEN, [5, 5, 0, 1, 0, 0, 0, 0, 0, 0]], { code: 'ECONNREFUSED' }],
  ['closes instead of replying, as OpenSSH does', [CHOSEN], { code: 'ENOTFORWARDED' }],
])('names the cause if the proxy %s', async (_, answers, cause) => {
  const { proxy } = await scripted(answers);
  expect(await failureOf({ ...proxy, username: 'ada', password: 'pw' })).toMatchObject(cause);
});

it('blames the proxy, not the server, if the proxy ends while it connects', async () => {
  const { proxy } = await scripted([CHOSEN], (server) => server.close());
  expect(await failureOf(proxy)).toMatchObject({ name: 'ProxyError', fault: 'down' });
});

it('applies the socket options of an HTTP request, and reports its idle timeout', async () => {
  const { proxy } = await scripted([CHOSEN, CONNECTED, []]);
  const createConnection = () => dial({ host: 'zk.invalid', port: 8080 }, { proxy });
  const request = get({ host: 'zk.invalid', createConnection });
  request.setNoDelay(true);
  request.setSocketKeepAlive(true);
  request.setTimeout(20, () => request.destroy(new Error('idle')));
  expect(await once(request, 'error')).toEqual([new Error('idle')]);
});
