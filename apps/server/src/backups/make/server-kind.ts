import type { Manifest } from '@vivarium/backups';
import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { nullIf } from '@vivarium/platform';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';

/** Returns which software serves the tree, in a form for the manifest; nothing if that is unknown. */
export async function serverOf(
  clients: EnsembleClients,
  client: ZooKeeper,
): Promise<Pick<Manifest, 'server'>> {
  const { tls } = clients.login;
  for (const where of clients.servers) {
    const answer = await clients.ask(tls === undefined ? where : { ...where, tls }, 'srvr');
    const server = answer.outcome === 'text' ? serverIn(answer.text) : null;
    if (server !== null) return { server };
  }
  const root = await client.exists('/').catch(nullIf(ZooKeeperError));
  return root?.isKeeper === true ? { server: { kind: 'keeper', version: null } } : {};
}

/** Reads the first line of an answer to `srvr`. */
export function serverIn(answer: string): NonNullable<Manifest['server']> | null {
  const [, product, version] =
    /^(Zookeeper|ClickHouse Keeper) version: v?(\d+(?:\.\d+)+)/i.exec(answer) ?? [];
  if (product === undefined || version === undefined) return null;
  const own = /^.*-vivarium-([\d.]+)/.exec(answer)?.[1];
  if (own !== undefined) return { kind: 'vivarium', version: own };
  return { kind: /^zookeeper/i.test(product) ? 'apache' : 'keeper', version };
}
