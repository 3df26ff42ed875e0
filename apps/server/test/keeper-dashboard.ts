import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { KEY_HEADER } from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { vi } from 'vitest';
import { Keeper, type KeeperOptions } from '../../../e2e/harness/keeper.ts';
import { stateOf } from '../src/storage/state/ensemble-state.ts';
import { Asker } from './asker.ts';
import { enter, sessionStands } from './dashboard.ts';
import { serve } from './serve.ts';

export interface KeeperDashboard {
  readonly keeper: Keeper;
  /** Client port of the ZooKeeper server behind the mock. */
  readonly backend: number;
  readonly dataDir: string;
  readonly asker: Asker;
  /** Another client of the mock. */
  readonly other: ZooKeeper;
  close(): Promise<void>;
}

/** Starts a mock ClickHouse Keeper and a dashboard that is connected to it, but not to the cluster's observer. */
export async function startKeeperDashboard(options: Partial<KeeperOptions> = {}): Promise<KeeperDashboard> {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-keeper-'));
  const config = {
    clientPortAddress: '127.0.0.1',
    clientPort: '0',
    '4lw.commands.whitelist': '*',
    'znode.container.checkIntervalMs': '100',
  };
  const member = await startServer(zooConfigFrom({ dataDir: join(dataDir, 'member'), ...config }), {
    logger: lineLogger(() => undefined),
  });
  const backend = member.clientPort as number;
  const cluster = [1, 2].map((id) => ({ id, endpoint: `127.0.0.1:${9233 + id}`, isLearner: id === 2 }));
  const keeper = await Keeper.start({ backend, release: '25.8.10.7', members: cluster, ...options });
  const members = [{ id: 1, host: '127.0.0.1', port: keeper.port, name: 'keeper-1' }];
  const serving = await serve({
    port: 0,
    dataDir,
    state: stateOf(dataDir, 'test'),
    watched: { members, label: 'test', embedded: false, canary: false, pollIntervalMs: 50 },
    log: (text) => process.stderr.write(`${text}\n`),
  });
  const base = `http://127.0.0.1:${serving.port}`;
  const cookie = await enter({ serving, base });
  await sessionStands(base, cookie);
  const asker = Asker.of(base, { cookie, origin: base, [KEY_HEADER]: 'of a page' });
  // The dashboard learns from its first poll that the member is a Keeper.
  await vi.waitUntil(
    async () => /^vivarium_member_up.* 1$/m.test((await asker.get('/metrics')).text),
    60_000,
  );
  const other = new ZooKeeper(`127.0.0.1:${keeper.port}`);
  await other.connect();
  const close = async (): Promise<void> => {
    await other.close();
    await serving.close();
    await keeper.close();
    await member.stop();
    await rm(dataDir, { recursive: true, force: true });
  };
  return { keeper, backend, dataDir, asker, other, close };
}
