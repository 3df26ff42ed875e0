import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { CANARY_PATH } from '@vivarium/observe';
import { expect, it, onTestFinished } from 'vitest';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { serve } from '../../serve.ts';

it('writes the canary through the given name if no polled member may get the login', async () => {
  const host = '127.0.0.1';
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-canary-'));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const config = zooConfigFrom({
    dataDir: join(dataDir, 'member'),
    clientPortAddress: host,
    clientPort: '0',
  });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  onTestFinished(() => server.stop());
  const port = server.clientPort as number;
  const clients = new EnsembleClients({
    connectString: `service.test:${port}`,
    options: {
      auth: [{ scheme: 'digest', auth: 'ann:secret' }],
      resolve: async () => [{ address: host, family: 4 }],
    },
  });
  const members = [{ id: 1, name: 'found', host, port }];
  const serving = await serve({
    port: 0,
    dataDir,
    state: stateOf(dataDir, 'test'),
    watched: { members, clients, label: 'test', embedded: false, canary: true, pollIntervalMs: 500 },
    log: () => undefined,
  });
  onTestFinished(() => serving.close());
  const reader = clients.open();
  onTestFinished(() => reader.close());
  await reader.connect();
  await expect.poll(() => reader.exists(CANARY_PATH)).not.toBeNull();
});
