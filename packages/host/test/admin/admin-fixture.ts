import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zooConfigFrom } from '../../src/config/read-zoo-config.ts';
import { lineLogger } from '../../src/server/logger.ts';
import type { RunningServer } from '../../src/server/running-server.ts';
import { startServer } from '../../src/server/start-server.ts';

/** zoo.cfg settings that start an AdminServer with all its commands on any free port. */
export const ADMIN_KEYS = {
  'admin.enableServer': 'true',
  'admin.serverPort': '0',
  'admin.serverAddress': '127.0.0.1',
  'admin.snapshot.enabled': 'true',
  'admin.restore.enabled': 'true',
} as const;

export interface AdminFixture {
  readonly server: RunningServer;
  readonly log: readonly string[];
  /** Base URL of the AdminServer's commands. */
  readonly url: string;
  /** Returns the answer to a command. */
  ask(command: string): Promise<Readonly<Record<string, unknown>>>;
  end(): Promise<void>;
}

/** Starts a standalone server with an AdminServer. `file` is the zoo.cfg that it reports as its own. */
export async function startWithAdmin(
  keys: Readonly<Record<string, string>> = {},
  file: string | null = null,
): Promise<AdminFixture> {
  const folder = mkdtempSync(join(tmpdir(), 'admin-'));
  const log: string[] = [];
  const config = zooConfigFrom({
    dataDir: folder,
    clientPort: '0',
    clientPortAddress: '127.0.0.1',
    ...ADMIN_KEYS,
    ...keys,
  });
  const server = await startServer({ ...config, file }, { logger: lineLogger((line) => log.push(line)) });
  const url = `http://127.0.0.1:${server.adminPort}/commands`;
  return {
    server,
    log,
    url,
    ask: async (command) => (await fetch(`${url}/${command}`)).json() as Promise<Record<string, unknown>>,
    async end() {
      await server.stop();
      rmSync(folder, { recursive: true });
    },
  };
}
