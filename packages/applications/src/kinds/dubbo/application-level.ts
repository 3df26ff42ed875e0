import { joinPath } from '@vivarium/jute';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { childrenOf, jsonIn, namesBelow, objectOf, textIn, textOf } from '../../model/reading.ts';
import type { TreeSample } from '../../model/tree-sample.ts';
import type { Instance } from '../discovery/instances.ts';
import type { RegisteredInterface } from './interfaces.ts';
import type { Interface, Offer } from './units.ts';
import { isDisabledBy, listed, type ServiceKey } from './urls.ts';

/** How long a provider may take to export all its services, ms. */
const START_MS = 300_000;

/** Reads the applications that provide an interface (map in MetadataServiceNameMapping.java); null if unknown. */
const MAPPING: PartReader<{ readonly applications: readonly string[] | null }> = {
  async read(path, tree) {
    const node = await tree.node(path);
    const text = node === 'absent' ? '' : textIn(node);
    return { applications: text === null ? null : listed(text) };
  },
};

/** A provider's description of a service. It is written at each start, and outlives the provider. */
interface Definition extends ServiceKey {
  readonly application: string;
  readonly startedMs: number;
  readonly pid: string | null;
}

/** The path is `metadata/INTERFACE/[VERSION/][GROUP/]provider/APPLICATION` (BaseServiceMetadataIdentifier.java). */
async function definitionsBelow(tree: TreeSample, path: string, depth: number): Promise<Definition[]> {
  const below = async (name: string): Promise<Definition[]> => {
    if (name !== 'provider')
      return name === 'consumer' || depth === 0
        ? []
        : definitionsBelow(tree, joinPath(path, name), depth - 1);
    return ((await childrenOf(tree, joinPath(path, name))) ?? []).flatMap(({ name: application, node }) => {
      const parameters = objectOf(jsonIn(node)?.parameters);
      if (parameters.side !== 'provider') return [];
      const [version, group] = [textOf(parameters.version) ?? '', textOf(parameters.group) ?? ''];
      const startedMs = Number(textOf(parameters.timestamp) ?? (node === 'unknown' ? 0 : node.changedMs));
      return [{ application, version, group, startedMs, pid: textOf(parameters.pid) }];
    });
  };
  return (await Promise.all(((await namesBelow(tree, path)) ?? []).map(below))).flat();
}

const DEFINITIONS: PartReader<Definition[]> = {
  read: (path, tree) => definitionsBelow(tree, path, 2),
};

/**
 * Returns the definitions that a running instance may have written. An instance does not list its versions in
 * ZooKeeper, so leave out only those that an earlier process wrote before it started.
 */
function definitionsOf({ service, metadata }: Instance, all: readonly Definition[]): Definition[] {
  const own = all.filter(({ application }) => application === service);
  const startedMs = Number(textOf(metadata.timestamp) ?? 0);
  const pid = own.find((each) => each.startedMs === startedMs)?.pid;
  const isOfThisRun = (each: Definition) =>
    each.startedMs > startedMs - START_MS && each.pid === (pid ?? each.pid);
  return own.filter((each) => each.startedMs >= startedMs || isOfThisRun(each));
}

interface Sources {
  readonly instances: ReadonlyMap<string, readonly Instance[]>;
  /** Names of the first few applications that register no interface. */
  readonly instanceOnly: string;
  /** Set if some instances could not be read. */
  readonly isUnread: boolean;
  /** False if the mappings may be kept in a metadata center elsewhere. */
  readonly hasMappings: boolean;
}

function joined(
  service: RegisteredInterface,
  mapped: readonly string[] | null,
  definitions: readonly Definition[] | null,
  { instances, instanceOnly, isUnread, hasMappings }: Sources,
): Interface {
  const applications = new Set([...(mapped ?? []), ...service.providedBy]);
  const registered = new Set(service.offers.map(({ address }) => address));
  const running = (application: string) =>
    (instances.get(application) ?? []).filter(({ address }) => !registered.has(address));
  const [offers, maybe]: [Offer[], string[]] = [[...service.offers], []];
  for (const instance of [...applications].flatMap(running)) {
    const { address, metadata } = instance;
    const own = definitionsOf(instance, definitions ?? []);
    const state = isDisabledBy((key) => textOf(metadata[key]) ?? '') ? 'disabled' : 'working';
    if (own.length === 0) maybe.push(address);
    offers.push(
      ...own.map(
        ({ version, group }): Offer => ({ address, version, group, state, isApplicationLevel: true }),
      ),
    );
  }
  const described = definitions?.find(
    (each) =>
      !applications.has(each.application) &&
      running(each.application).some((instance) => definitionsOf(instance, [each]).length > 0),
  )?.application;
  // A clean-up removes the definitions together with the mapping, so any such application may be the provider.
  const isLost = offers.length === 0 && mapped?.every((name) => name === '') === true;
  const unmapped = described ?? (isLost ? instanceOnly : undefined);
  const isMappedElsewhere = !hasMappings && described === undefined && instances.size > 0;
  const isIncomplete = service.isIncomplete === true || isUnread || mapped === null || isMappedElsewhere;
  return { ...service, offers, maybe, unmapped: mapped === null ? undefined : unmapped, isIncomplete };
}

/** Adds to each interface the instances of the applications that its mapping names. */
export async function withInstances(
  tree: ModelTree,
  root: string,
  services: readonly RegisteredInterface[],
  sources: Sources,
): Promise<Interface[]> {
  const below = (folder: string, name: (service: RegisteredInterface) => string) =>
    services.map((service) => joinPath(joinPath(root, folder), name(service)));
  // Only the name of a mapping is not encoded.
  const mappings = await tree.parts(
    MAPPING,
    below('mapping', ({ name }) => name.replaceAll('/', '%2F')),
  );
  const definitions = await tree.parts(
    DEFINITIONS,
    below('metadata', ({ name }) => encodeURIComponent(name)),
  );
  return services.map((service, at) =>
    joined(service, mappings[at]?.applications ?? null, definitions[at] ?? null, sources),
  );
}
