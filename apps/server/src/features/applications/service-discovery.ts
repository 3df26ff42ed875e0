import { joinPath, nameOf } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { jsonField, type NamedClient, ownersOf, type Recogniser } from './recogniser.ts';

/** Maximum number of services whose instances are counted. */
const SERVICES_MAX = 50;
/**
 * Number of children that are sampled to decide whether a znode is a service registry. For each sampled child, one
 * service instance is read.
 */
const TRIED_MAX = 3;
const READS_IN_FLIGHT = 8;

/**
 * Recognises Curator's service discovery, which Spring Cloud also uses. Each instance is an ephemeral node `SERVICE/ID`
 * (see pathForInstance in ServiceDiscoveryImpl.java). Its data is JSON with the fields of ServiceInstance.java.
 */
export const serviceDiscovery: Recogniser<'discovery', 'instance'> = {
  parts: [],
  async recognise(root, names, tree) {
    const found = await servicesAt(tree, root, [...names]);
    if (found === null || found.isDubbo) return null;
    const { services, instances, isPartial, clients } = found;
    return { certainty: 'certain', facts: { kind: 'discovery', services, instances, isPartial }, clients };
  },
};

export interface Services {
  readonly services: number;
  readonly instances: number;
  readonly isPartial: boolean;
  /** Whether the services were registered by Dubbo. */
  readonly isDubbo: boolean;
  readonly clients: readonly NamedClient<'instance'>[];
}

/** Returns the services among the children of a node; null if there are none. */
export async function servicesAt(
  tree: TreeSample,
  root: string,
  names: readonly string[],
): Promise<Services | null> {
  const tried = await Promise.all(triedOf(root, names).map((name) => serviceAt(tree, root, name)));
  const first = tried.find((each) => each !== null);
  if (first === undefined || first === null) return null;
  const lists = await inParallel(names.slice(0, SERVICES_MAX), READS_IN_FLIGHT, async (service) => {
    const ids = await tree.names(joinPath(root, service));
    return typeof ids === 'string' ? null : ids.map((id) => ({ service, id }));
  });
  const all = lists.flatMap((each) => each ?? []);
  const clients = await ownersOf<'instance'>(
    tree,
    all.map(({ service, id }) => ({
      path: joinPath(joinPath(root, service), id),
      role: 'instance',
      name: service,
    })),
  );
  return {
    services: names.length,
    instances: all.length,
    isPartial: names.length > SERVICES_MAX || lists.includes(null),
    isDubbo: first.isDubbo,
    clients,
  };
}

/**
 * Returns the children that decide whether a znode is a registry. Retired services leave empty znodes behind, so more
 * are tried at the default paths of Dubbo and Spring Cloud.
 */
export function triedOf(root: string, names: readonly string[]): readonly string[] {
  return names.slice(0, ['dubbo', 'services'].includes(nameOf(root)) ? SERVICES_MAX : TRIED_MAX);
}

/** Checks whether the child `name` is a service, by reading its first instance. Returns null if it is not a service. */
async function serviceAt(tree: TreeSample, root: string, name: string): Promise<{ isDubbo: boolean } | null> {
  const path = joinPath(root, name);
  const ids = await tree.names(path);
  const id = typeof ids === 'string' ? undefined : ids[0];
  const node = id === undefined ? 'absent' : await tree.node(joinPath(path, id));
  if (typeof node === 'string' || node.data === null) return null;
  if (jsonField(node.data, 'name') !== name || jsonField(node.data, 'id') !== id) return null;
  if (jsonField(node.data, 'serviceType') === null) return null;
  return { isDubbo: Buffer.from(node.data).includes('org.apache.dubbo.') };
}
