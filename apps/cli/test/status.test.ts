import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { SRVR_STANDALONE } from '../../../packages/observe/test/answers.ts';
import { runCommandLine } from '../src/status-main.ts';

const inMode = (mode: string): string => SRVR_STANDALONE.replace('standalone', mode);
const ELECTING = 'This ZooKeeper instance is not currently serving requests\n';
const BLOCKED = 'srvr is not executed because it is not in the whitelist.\n';

/** Port of a real server, which takes the sessions. The command would retry a refused one for seconds. */
let sessionPort: number;

beforeAll(async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-status-'));
  const config = zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0', skipACL: 'yes' });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  sessionPort = Number(server.clientPort);
  return async () => {
    await server.stop();
    await rm(dataDir, { recursive: true });
  };
});

/** Starts a server with this answer to `srvr`, and returns its address. */
async function answering(srvr: string): Promise<string> {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', (request) => {
      if (String(request).startsWith('srvr')) return void socket.end(srvr);
      const real = connect(sessionPort, '127.0.0.1');
      real.write(request);
      pipeline(socket, real, socket, () => undefined);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function status(...args: string[]) {
  const spies = [process.stdout, process.stderr].map((each) => vi.spyOn(each, 'write').mockReturnValue(true));
  try {
    const code = await runCommandLine(['status', '--admin-port=0', ...args]);
    const [out = '', error = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return { code, out, error };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

it.each([
  [0, 'serving', [inMode('standalone')]],
  [1, 'partial', [inMode('leader'), inMode('follower'), inMode('read-only')]],
  [2, 'broken', [ELECTING, ELECTING, inMode('read-only')]],
  [3, 'unknown', [BLOCKED]],
])('exits from vivarium status with %i if the ensemble is %s', async (expected, state, answers) => {
  const addresses = await Promise.all(answers.map(answering));
  const { code, out } = await status('--connect', addresses.join(), '--json');
  expect(JSON.parse(out)).toMatchObject({ state, members: addresses.map((name) => ({ name })) });
  expect(code).toBe(expected);
});

it('prints a row for each member in vivarium status, then the leader and why a member has no mode', async () => {
  const [a, b, c] = await Promise.all([inMode('follower'), inMode('leader'), ELECTING].map(answering));
  const { out } = await status('--connect', [a, b, c].join());
  expect(out.split('\n')).toEqual([
    'ID  MEMBER           MODE         ZXID         CLIENTS',
    `-   ${a}  follower     0x100000062  2`,
    `-   ${b}  leader       0x100000062  2`,
    `-   ${c}  not serving  -            -`,
    '',
    expect.stringContaining(`The leader is ${b}.`),
    expect.stringContaining(`${c}`),
    '',
  ]);
});

it('exits from vivarium status with 0 if all members of the configuration serve, and lists their ids', async () => {
  const modes = ['follower', 'leader', 'follower'];
  const addresses = await Promise.all(modes.map(inMode).map(answering));
  const lines = addresses.map((at, n) => `server.${n + 1}=${at}:${sessionPort}:participant;${at}`);
  const client = new ZooKeeper(`127.0.0.1:${sessionPort}`);
  await client.connect();
  onTestFinished(async () => {
    await client.setData('/zookeeper/config', '');
    await client.close();
  });
  await client.setData('/zookeeper/config', [...lines, 'version=0'].join('\n'));
  const { code, out } = await status('--connect', addresses.join(), '--json');
  expect(JSON.parse(out).members).toMatchObject(modes.map((mode, n) => ({ server: n + 1, mode })));
  expect(code).toBe(0);
});

it('exits from vivarium status with 3 if no ensemble is named', async () => {
  const error = expect.stringMatching(/^vivarium status: specify the ensemble with --connect/);
  expect(await status()).toEqual({ code: 3, out: '', error });
});

it.each([
  { beside: inMode('follower'), mayLead: true },
  { beside: ELECTING, mayLead: false },
])(
  'names leaderServes=no only if a member that does not serve may lead: $mayLead',
  async ({ beside, mayLead }) => {
    const addresses = await Promise.all([ELECTING, beside, beside].map(answering));
    const { out } = await status('--connect', addresses.join());
    expect(out).toContain(`${addresses[0]} is running but not serving requests\n`);
    expect(out.includes(`Either ${addresses[0]} is the leader with leaderServes=no`)).toBe(mayLead);
  },
);
