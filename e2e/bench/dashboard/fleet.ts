import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { freshDirectory } from '../../harness/index.ts';

const PARENTS = 20;
const CHILDREN = 99;
const WRITE_EVERY_MS = 500;

interface BusyServer {
  readonly address: string;
  close(): Promise<void>;
}

/** Separate standalone servers in this process. Each has 2,000 znodes and two writes a second. */
export class Fleet {
  readonly #servers: BusyServer[] = [];

  get addresses(): string[] {
    return this.#servers.map(({ address }) => address);
  }

  async growTo(size: number): Promise<void> {
    while (this.#servers.length < size) this.#servers.push(await startBusyServer());
  }

  async close(): Promise<void> {
    for (const server of this.#servers) await server.close();
  }
}

async function startBusyServer(): Promise<BusyServer> {
  const config = zooConfigFrom({
    dataDir: freshDirectory('fleet'),
    clientPortAddress: '127.0.0.1',
    clientPort: '0',
    'admin.enableServer': 'false',
    // All servers share one disk.
    forceSync: 'no',
    preAllocSize: '1024',
  });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  const address = `127.0.0.1:${server.clientPort}`;
  const client = new ZooKeeper(address, { sessionTimeoutMs: 40_000 });
  for (let parent = 0; parent < PARENTS; parent += 1) {
    const transaction = client.multi().create(`/service-${parent}`, '');
    for (let child = 0; child < CHILDREN; child += 1)
      transaction.create(`/service-${parent}/key-${child}`, `value ${child}`);
    await transaction.commit();
  }
  let writes = 0;
  let lastWrite: Promise<unknown> = Promise.resolve();
  const timer = setInterval(() => {
    writes += 1;
    lastWrite = client.setData(`/service-${writes % PARENTS}/key-${writes % CHILDREN}`, `value ${writes}`);
  }, WRITE_EVERY_MS);
  return {
    address,
    async close() {
      clearInterval(timer);
      await lastWrite;
      await client.close();
      await server.stop();
    },
  };
}
