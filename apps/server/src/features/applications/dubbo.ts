import { joinPath } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { type NamedClient, ownersOf, type Recogniser } from './recogniser.ts';
import { servicesAt, triedOf } from './service-discovery.ts';

type Role = 'provider' | 'consumer';

/** Maximum number of service interfaces whose providers and consumers are read. */
const INTERFACES_MAX = 50;
const READS_IN_FLIGHT = 8;

/** Children of Dubbo's root znode that are not service interfaces. */
const OTHERS = new Set(['config', 'mapping', 'metadata']);

/**
 * Dubbo. Providers and consumers register an ephemeral node for each interface, named by their encoded URL:
 * `/dubbo/INTERFACE/providers/URL` (toUrlPath in ZookeeperRegistry.java). Dubbo 3 also registers applications, at
 * `/services` or in the registry's group, with Curator's service discovery (ZookeeperServiceDiscovery.java).
 */
export const dubbo: Recogniser<'dubbo', Role> = {
  parts: ['dubbo', 'services'],
  async recognise(root, names, tree) {
    const all = [...names].filter((name) => !OTHERS.has(name));
    const interfaces = await interfacesIn(tree, root, all);
    if (interfaces.length === 0) {
      const found = await servicesAt(tree, root, all);
      if (found?.isDubbo !== true) return null;
      const { services, instances, isPartial, clients } = found;
      const facts = { kind: 'dubbo', services, providers: instances, consumers: null, isPartial } as const;
      return { certainty: 'certain', facts, clients: clients.map((each) => ({ ...each, role: 'provider' })) };
    }
    const read = interfaces.slice(0, INTERFACES_MAX);
    const [providers, consumers] = await Promise.all([
      clientsIn(tree, root, read, 'provider'),
      clientsIn(tree, root, read, 'consumer'),
    ]);
    return {
      certainty: 'certain',
      facts: {
        kind: 'dubbo',
        services: interfaces.length,
        providers: providers.found.length,
        consumers: consumers.found.length,
        isPartial: interfaces.length > read.length || providers.isPartial || consumers.isPartial,
      },
      clients: await ownersOf(tree, [...providers.found, ...consumers.found]),
    };
  },
};

/**
 * Filters out the `names` that turn out not to be service interfaces, such as Dubbo 3 applications. Returns an empty
 * list if none of the first few names is an interface.
 */
async function interfacesIn(tree: TreeSample, root: string, names: readonly string[]): Promise<string[]> {
  const isInterface = async (name: string): Promise<boolean> => {
    const parts = await tree.names(joinPath(root, name));
    // A child named `consumers` is not enough to identify Dubbo, because Kafka has one too.
    return typeof parts !== 'string' && parts.includes('configurators') && parts.includes('providers');
  };
  const tried = await Promise.all(triedOf(root, names).map(isInterface));
  if (!tried.includes(true)) return [];
  const read = await inParallel(names.slice(0, INTERFACES_MAX), READS_IN_FLIGHT, isInterface);
  return names.filter((_, at) => read[at] !== false);
}

/**
 * Returns the providers or the consumers of these interfaces. A process registers once for each of its interfaces, but
 * is listed only once.
 */
async function clientsIn(
  tree: TreeSample,
  root: string,
  interfaces: readonly string[],
  role: Role,
): Promise<{ readonly found: Omit<NamedClient<Role>, 'session'>[]; readonly isPartial: boolean }> {
  let isPartial = false;
  const clients = new Map<string, Omit<NamedClient<Role>, 'session'>>();
  await inParallel(interfaces, READS_IN_FLIGHT, async (name) => {
    const path = joinPath(joinPath(root, name), `${role}s`);
    const urls = await tree.names(path);
    isPartial ||= urls === 'unknown';
    for (const encoded of typeof urls === 'string' ? [] : urls) {
      const url = urlIn(encoded);
      if (url === null) continue;
      const application = url.searchParams.get('application') ?? '';
      // Consumers have no port, so two consumers on one host differ only in their process id.
      const key = `${application} ${url.host} ${url.port === '' ? url.searchParams.get('pid') : ''}`;
      if (!clients.has(key))
        clients.set(key, { path: joinPath(path, encoded), role, name: application || url.host });
    }
  });
  return { found: [...clients.values()], isPartial };
}

function urlIn(encoded: string): URL | null {
  try {
    return new URL(decodeURIComponent(encoded));
  } catch {
    return null;
  }
}
