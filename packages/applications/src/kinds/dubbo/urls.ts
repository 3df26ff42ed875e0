import { decoded } from '../../model/reading.ts';

/** The version and group of a service; each is empty if it has none. */
export interface ServiceKey {
  readonly version: string;
  readonly group: string;
}

export interface DubboUrl extends ServiceKey {
  /** `HOST:PORT`, or only the host for a consumer. */
  readonly address: string;
  parameter(name: string): string;
}

/** Returns the first value of a key in a query string; null if it has none. */
function valueIn(query: string, key: string): string | null {
  const at = query.startsWith(`${key}=`) ? 0 : query.indexOf(`&${key}=`);
  if (at < 0) return null;
  const [value = ''] = query.slice(query.indexOf('=', at) + 1).split('&', 1);
  return decoded(value.replaceAll('+', ' '));
}

/** Parses the name of a registration, which is an encoded URL (toUrlPath in ZookeeperRegistry.java). */
export function urlIn(name: string): DubboUrl | null {
  const [, address, query = ''] =
    /^[\w-]+:\/\/(?:[^/?@]*@)?([^/?]+)[^?]*(?:\?(.*))?$/s.exec(decoded(name)) ?? [];
  if (address === undefined) return null;
  // Before 2.7.3, settings of <dubbo:provider> and <dubbo:consumer> have the prefix `default.`.
  const parameter = (key: string) => valueIn(query, key) ?? valueIn(query, `default.${key}`) ?? '';
  return { address, version: parameter('version'), group: parameter('group'), parameter };
}

/** `disabled` takes precedence over `enabled` (toInvokers in RegistryDirectory.java). */
export function isDisabledBy(parameter: (name: string) => string): boolean {
  const disabled = parameter('disabled');
  return disabled === '' ? parameter('enabled') === 'false' : disabled === 'true';
}

export const listed = (list: string): string[] => list.split(',').map((each) => each.trim());

/**
 * Says whether a consumer accepts a provider. `*` accepts all, and a group can be a list (isMatch in UrlUtils.java).
 * A list of versions works only with application-level registration (Matcher in ServiceKey.java).
 */
export function accepts(wish: ServiceKey, offer: ServiceKey, isApplicationLevel: boolean): boolean {
  const versions = isApplicationLevel ? listed(wish.version) : [wish.version];
  return (
    (wish.version === '*' || versions.includes(offer.version)) &&
    (wish.group === '*' || wish.group === offer.group || listed(wish.group).includes(offer.group))
  );
}

/** Writes a key as Dubbo does, without the interface: `group/1.0.0`. */
export function partOf({ version, group }: ServiceKey): string {
  return group === '' ? version : `${group}/${version}`;
}

/** Says whether an address in a rule, which may lack the port or be 0.0.0.0, means this provider. */
export function isAddressed(pattern: string, address: string): boolean {
  const port = address.slice(address.lastIndexOf(':'));
  const host = address.slice(0, -port.length);
  return [address, host, '0.0.0.0', '0.0.0.0:*', `0.0.0.0${port}`].includes(pattern);
}
