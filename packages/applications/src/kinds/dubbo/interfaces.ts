import { joinPath, nameOf } from '@vivarium/jute';
import type { Unit } from '../../model/model.ts';
import type { PartReader } from '../../model/model-tree.ts';
import { decoded, namesBelow } from '../../model/reading.ts';
import { MANY_NAMES } from '../../model/tree-sample.ts';
import { type DiscoveryService, SERVICE } from '../discovery/instances.ts';
import { type Interface, type Offer, unitsOf } from './units.ts';
import { type DubboUrl, isAddressed, isDisabledBy, listed, urlIn } from './urls.ts';

/** A znode by which a process registers for one interface. */
export interface DubboRegistration {
  readonly role: 'provider' | 'consumer';
  /** Tells processes apart. Consumers have no port, so two on one host differ only in their process id. */
  readonly id: string;
  readonly name: string;
  readonly application: string;
  readonly release: string;
  readonly path: string;
}

/** An interface as far as interface-level registration shows it. */
export interface RegisteredInterface extends Interface {
  readonly registrations: readonly DubboRegistration[];
  /** The applications that consumers name with `provided-by`, which replaces the mapping. */
  readonly providedBy: readonly string[];
  readonly units: readonly Unit[];
}

type Url = DubboUrl & { readonly path: string };

function urlsOf(parent: string, names: readonly string[] | string | null): Url[] {
  return (typeof names === 'string' ? [] : (names ?? [])).flatMap((name) => {
    const url = urlIn(name);
    return url === null ? [] : [{ ...url, path: joinPath(parent, name) }];
  });
}

function registrationOf(
  role: DubboRegistration['role'],
  { address, parameter, path }: Url,
): DubboRegistration {
  const application = parameter('application');
  const name = role === 'provider' || application === '' ? address : `${application}@${address}`;
  const id = role === 'provider' ? name : `${name} ${parameter('pid')}`;
  return { role, id, name, application, release: parameter('release'), path };
}

/** Says whether an `override://` URL disables a provider (configureDeprecated in AbstractConfigurator.java). */
function disables(rule: DubboUrl, provider: DubboUrl): boolean {
  const isActive = rule.parameter('disabled') === 'true' && rule.parameter('enabled') !== 'false';
  const conditions = ['application', 'version', 'group'].every((key) =>
    ['*', provider.parameter(key), ...(key === 'application' ? [''] : [])].includes(rule.parameter(key)),
  );
  // A host without a port addresses the consumers on that host.
  const isForProviders = rule.address === '0.0.0.0' || /:\d+$/.test(rule.address);
  return isActive && conditions && isForProviders && isAddressed(rule.address, provider.address);
}

function offerOf(url: DubboUrl, rules: readonly DubboUrl[]): Offer {
  const isDisabled = isDisabledBy(url.parameter) || rules.some((rule) => disables(rule, url));
  return {
    address: url.address,
    version: url.version,
    group: url.group,
    state: isDisabled ? 'disabled' : 'working',
  };
}

/** Reads a child of the root: an interface, or an application if the registry has a `group` (CuratorFrameworkUtils.java). */
export const ENTRY: PartReader<RegisteredInterface | DiscoveryService> = {
  async read(path, tree) {
    const [offered, asked, ruled] = [`${path}/providers`, `${path}/consumers`, `${path}/configurators`];
    const lists = await Promise.all([tree.names(offered, MANY_NAMES), tree.names(asked, MANY_NAMES)]);
    if (lists.every((list) => list === 'absent')) return SERVICE.read(path, tree);
    const [providers, consumers] = [urlsOf(offered, lists[0]), urlsOf(asked, lists[1])];
    const rules = providers.length === 0 ? [] : urlsOf(ruled, await namesBelow(tree, ruled));
    const service: Interface = {
      name: decoded(nameOf(path)),
      path,
      offers: providers.map((url) => offerOf(url, rules)),
      wishes: consumers.map(({ version, group, parameter }) => ({
        version,
        group,
        application: parameter('application'),
      })),
      isIncomplete: lists.includes('unknown'),
    };
    return {
      ...service,
      registrations: [
        ...providers.map((url) => registrationOf('provider', url)),
        ...consumers.map((url) => registrationOf('consumer', url)),
      ],
      providedBy: [...new Set(consumers.flatMap((url) => listed(url.parameter('provided-by'))))],
      units: unitsOf(service),
    };
  },
};
