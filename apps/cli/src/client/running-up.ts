import type { FindServedBody, FindServedResult, PlainConnection } from '@vivarium/contract';
import { runningDashboard } from '@vivarium/server';
import type { TeamAddress } from './command-api.ts';

interface UpSearch {
  readonly url: string;
  /** Null if it serves no such ensemble. */
  readonly address: TeamAddress | null;
  readonly plain: PlainConnection | undefined;
  readonly differs: FindServedResult['differs'];
  /** Returns the names of all its ensembles. */
  readonly names: () => Promise<string[]>;
}

/** Looks for an ensemble in the `vivarium up` that runs on a data directory. Returns null if none runs there. */
export async function findInUp(dataDir: string, wanted: FindServedBody): Promise<UpSearch | null> {
  const running = await runningDashboard(dataDir);
  if (running === null) return null;
  const server = {
    url: new URL(running.url),
    token: running.token,
    ensemble: '',
    local: { dataDir, chroot: '' },
  };
  const { httpApi } = await import('./http-api.ts');
  const { served, differs } = await httpApi(server).post('POST /api/server/ensembles/find', wanted);
  const address = served && { ...server, ensemble: served.name, local: { dataDir, chroot: served.chroot } };
  const names = async (): Promise<string[]> =>
    (await httpApi(server).get('GET /api/server/ensembles')).ensembles.map(({ name }) => name);
  return { url: running.url, address, plain: served?.plain, differs, names };
}
