import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DeclaredAlerts } from '@vivarium/config';
import type { Right } from '@vivarium/contract';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { until } from '../../../e2e/harness/until.ts';
import { stateOf } from '../src/storage/state/ensemble-state.ts';
import { send } from './send.ts';
import { type Serving, serve } from './serve.ts';
import { type OnRequest, startSlowLink } from './slow-link.ts';

export interface TestDashboard {
  readonly serving: Serving;
  /** `host:port` of a real member, for other clients. */
  readonly member: string;
  readonly dataDir: string;
  readonly base: string;
  stopMember(): Promise<void>;
  /** Restarts the member on the same port and data, after `stopMember`. */
  startMember(): Promise<void>;
  close(): Promise<void>;
}

export interface TestDashboardOptions {
  /** If true, the dashboard treats the member as external, and `srvr` is the only four-letter command allowed. */
  readonly isTheirs?: boolean;
  /** Port of an AdminServer that runs beside the member. */
  readonly adminPort?: number;
  /** Delay of the member's replies to the dashboard, ms. */
  readonly delayMs?: number;
  /** Is called with each request of the dashboard, which waits for it. */
  readonly onRequest?: OnRequest;
  readonly alerts?: DeclaredAlerts;
  /** Default: the console, which `npm test` prints for failed tests. */
  readonly log?: (text: string) => void;
}

/** Starts a real member and a dashboard that watches it, both on free loopback ports with a fresh directory. */
export async function startTestDashboard({
  isTheirs = false,
  adminPort,
  delayMs = 0,
  onRequest,
  alerts,
  log = console.error,
}: TestDashboardOptions = {}): Promise<TestDashboard> {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-server-'));
  const start = (clientPort: number): Promise<RunningServer> =>
    startServer(
      zooConfigFrom({
        dataDir: join(dataDir, 'member'),
        clientPortAddress: '127.0.0.1',
        clientPort: String(clientPort),
        extendedTypesEnabled: 'true',
        // An emptied container must not vanish in the middle of a test.
        'znode.container.checkIntervalMs': '3600000',
        ...(isTheirs ? {} : { '4lw.commands.whitelist': '*' }),
      }),
      { logger: lineLogger(() => undefined) },
    );
  let server = await start(0);
  const port = server.clientPort;
  if (port === null) throw new Error('the member opened no client port');
  const link =
    delayMs === 0 && onRequest === undefined ? null : await startSlowLink(port, delayMs, onRequest);
  const serving = await serve({
    port: 0,
    dataDir,
    state: stateOf(dataDir, 'test'),
    watched: {
      members: [{ id: 1, host: '127.0.0.1', port: link?.port ?? port, name: 'zk-1' }],
      label: 'test',
      embedded: !isTheirs,
      canary: false,
      pollIntervalMs: 500,
      ...(adminPort === undefined ? {} : { adminPorts: { zookeeper: adminPort, keeper: adminPort } }),
    },
    ...(alerts === undefined ? {} : { alerts }),
    log,
  });
  const started = {
    serving,
    member: `127.0.0.1:${port}`,
    dataDir,
    base: `http://127.0.0.1:${serving.port}`,
    stopMember: () => server.stop(),
    async startMember() {
      server = await start(port);
    },
    async close() {
      await serving.close();
      await link?.close();
      await server.stop();
      await rm(dataDir, { recursive: true, force: true });
    },
  };
  await sessionStands(started.base, await enter(started));
  return started;
}

/** Waits until the dashboard has its own ZooKeeper session; before that, it refuses all requests for znodes. */
export async function sessionStands(base: string, cookie: string): Promise<void> {
  const readRoot = () => send(`${base}/api/tree/node?path=/`, { headers: { cookie } });
  await until('the dashboard has a session', async () => (await readRoot()).status !== 503);
}

export interface SignInTarget {
  readonly serving: Pick<Serving, 'newUrl'>;
  readonly base: string;
}

/** Signs in with a fresh token and returns the Cookie header. The session has the given rights, by default all. */
export async function enter({ serving, base }: SignInTarget, rights?: ReadonlySet<Right>): Promise<string> {
  const token = new URL(serving.newUrl(rights)).searchParams.get('token');
  const response = await fetch(`${base}/enter?token=${token}`);
  const cookie = response.headers.get('set-cookie')?.split(';', 1)[0];
  if (response.status !== 200 || cookie === undefined) throw new Error(`no session: ${response.status}`);
  return cookie;
}
