import { join } from 'node:path';
import { type Ensemble, run, vivariumScript } from '../../harness/index.ts';

const apacheScripts = '/usr/share/zookeeper/bin';

/**
 * Returns the mode that each server's own `zkServer.sh status` prints; undefined if it reports that no server runs.
 */
export async function statusModes(ensemble: Ensemble): Promise<Map<number, string | undefined>> {
  const modes = new Map<number, string | undefined>();
  for (const { sid, kind, server } of ensemble.members) {
    const script = kind === 'apache' ? `${apacheScripts}/zkServer.sh` : vivariumScript;
    const finished = await run(script, ['status', join(server.dir, 'zoo.cfg')], { timeoutMs: 30_000 });
    modes.set(sid, finished.code === 0 ? /^Mode: (\S+)$/m.exec(finished.stdout)?.[1] : undefined);
  }
  return modes;
}
