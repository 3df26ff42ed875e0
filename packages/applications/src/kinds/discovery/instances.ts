import { joinPath, nameOf } from '@vivarium/jute';
import type { PartReader } from '../../model/model-tree.ts';
import { type Child, childrenOf, jsonIn, objectOf, textOf, type ZnodeJson } from '../../model/reading.ts';
import type { TreeSample } from '../../model/tree-sample.ts';

/** Number of children that decide whether a znode is a registry. */
const TRIED_MAX = 3;
/** The same at the default paths of Dubbo and Spring Cloud, where retired services leave empty znodes behind. */
const TRIED_AT_DEFAULT_MAX = 50;
/** Curator's default id of an instance. */
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** A znode `SERVICE/ID` of Curator's service discovery, with the fields of ServiceInstance.java. */
export interface Instance extends Omit<Child, 'name'> {
  readonly service: string;
  /** `HOST:PORT`; the znode's name if its value is unknown. */
  readonly address: string;
  /** Null if the value is masked, unreadable or no instance. */
  readonly by: 'dubbo' | 'other' | null;
  readonly isEnabled: boolean;
  /** The map that Spring Cloud and Dubbo keep in the payload. */
  readonly metadata: ZnodeJson;
}

function instanceOf(service: string, { name, path, node }: Child): Instance {
  const json = jsonIn(node) ?? {};
  const payload = objectOf(json.payload);
  const metadata = objectOf(payload.metadata);
  const isDubbo = textOf(payload['@class'])?.startsWith('org.apache.dubbo.') === true;
  const isInstance = json.name === service && json.id === name && 'serviceType' in json;
  const [host, port] = [textOf(json.address), textOf(json.port) ?? textOf(json.sslPort)];
  const address = host === null ? name : port === null ? host : `${host}:${port}`;
  const by = isInstance ? (isDubbo ? 'dubbo' : 'other') : null;
  return { service, path, node, address, by, isEnabled: json.enabled !== false, metadata };
}

export interface DiscoveryService {
  /** Null if they could not be listed. */
  readonly instances: readonly Instance[] | null;
}

export const SERVICE: PartReader<DiscoveryService> = {
  async read(path, tree) {
    const children = await childrenOf(tree, path);
    return { instances: children?.map((child) => instanceOf(nameOf(path), child)) ?? null };
  },
};

/** Returns the children that decide whether a znode is a registry. */
export function triedOf(root: string, names: Iterable<string>): string[] {
  return [...names].slice(0, ['dubbo', 'services'].includes(nameOf(root)) ? TRIED_AT_DEFAULT_MAX : TRIED_MAX);
}

/** `hidden` stands for an ephemeral node that is named like an instance, but whose value may not be read. */
type Registrar = Instance['by'] | 'hidden';

/** Returns who registered the services below `root`, judging by the first instance of the first few. */
export async function registrarsAt(
  tree: TreeSample,
  root: string,
  names: Iterable<string>,
): Promise<ReadonlySet<Registrar>> {
  const registrarOf = async (service: string): Promise<Registrar> => {
    const ids = await tree.names(joinPath(root, service));
    const name = typeof ids === 'string' ? undefined : ids[0];
    if (name === undefined) return null;
    const path = joinPath(joinPath(root, service), name);
    const node = await tree.node(path);
    if (node === 'absent') return null;
    const isHidden = node !== 'unknown' && node.data === null && node.session !== null;
    return isHidden && UUID.test(name) ? 'hidden' : instanceOf(service, { name, path, node }).by;
  };
  return new Set(await Promise.all(triedOf(root, names).map(registrarOf)));
}
