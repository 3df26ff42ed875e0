import { DashboardServer, type EnsembleOptions } from '../src/main/server.ts';
import type { Dashboard } from '../src/main/start-dashboard.ts';

export type Serving = Omit<Dashboard, 'member' | 'testAccess'>;

/** Serves the dashboard of one ensemble on loopback. With port 0, any free port is used. */
export async function serve({
  port,
  ...ensemble
}: EnsembleOptions & { readonly port: number }): Promise<Serving> {
  const { dataDir, log } = ensemble;
  const server = await DashboardServer.open({ dataDir, log });
  try {
    await server.add(ensemble);
    await server.listen(port);
  } catch (error) {
    await server.close();
    throw error;
  }
  return {
    url: server.newUrl(),
    port: server.port,
    newUrl: (rights) => server.newUrl(rights),
    close: () => server.close(),
  };
}
