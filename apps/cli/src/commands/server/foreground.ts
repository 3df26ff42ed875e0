import { readZooConfig, startServer, stderrLogger } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import type { ServerPaths } from './zk-server.ts';

/**
 * Runs a server until SIGTERM or SIGINT (exit code 0), or until it fails (1).
 *
 * @throws ConfigError if it cannot start
 */
export async function runInForeground({ config, env }: ServerPaths): Promise<number> {
  const logger = stderrLogger();
  const zooConfig = readZooConfig(config, env);
  for (const warning of zooConfig.warnings) logger.warn(warning);
  const stopRequested = new Promise<null>((resolve) => onStopSignal(() => resolve(null)));
  const server = await startServer(zooConfig, { logger });
  // An IPC channel exists only if `vivarium server start` spawned this process. Ignore send errors, because that parent
  // process may have exited.
  if (process.connected) process.send?.('serving', undefined, undefined, () => {});
  const fault = await Promise.race([stopRequested, server.failed]);
  if (fault === null) {
    logger.info('stopping');
    await server.stop();
    return 0;
  }
  return 1;
}
