import { ConfigError } from '../config-error.ts';
import type { WrittenSetting } from './written-setting.ts';
import type { XmlElement } from './xml.ts';

/** Matches the application.yml of Spring or Dubbo, also as an indented excerpt. */
export const SPRING_YAML = /^ *(?:spring|dubbo)(?:\.[\w.-]+)?:(?:\s|$)/m;

const REGISTRY_KEY = /^((?:spring\.)?dubbo\.(?:registry|registries\.[^.]+))\.(\w+)$/i;
const SCHEME = /^([\w-]+):\/\//;

/** Flattens a YAML document to properties, as Spring does. */
export function propertiesOfYaml(value: unknown, place: string, key = ''): WrittenSetting[] {
  if (typeof value === 'string') return [{ key, value: value.trim(), place }];
  if (Array.isArray(value) && value.every((each) => typeof each === 'string'))
    return [{ key, value: value.join(','), place }];
  return Object.entries(value ?? {}).flatMap(([name, child]) =>
    propertiesOfYaml(child, place, key === '' ? name : `${key}.${name}`),
  );
}

/** Returns the profiles of an application.properties, which `#---` separates; none if the text has no such parts. */
export function profilesOfProperties(text: string): string[] {
  const parts = text.split(/^[#!]---$/m);
  return parts.length > 1 && /^(?:spring|dubbo)\.[\w.-]+[ \t]*=/m.test(text) ? parts : [];
}

/** Returns the attributes of each `<dubbo:registry>` as properties, also inside a `<beans profile>`. */
export function propertiesOfBeans(top: readonly XmlElement[]): WrittenSetting[] {
  const elements = [...top];
  // The loop also visits the elements that it appends.
  for (const { children } of elements) for (const child of children) elements.push(child);
  return elements
    .filter(({ name }) => name === 'dubbo:registry')
    .flatMap((registry, index) =>
      Object.entries(registry.attributes).map(([name, value]) => ({
        key: `dubbo.registries.${index + 1}.${name}`,
        value,
        place: registry.place,
      })),
    );
}

/**
 * Renames the settings of Dubbo's ZooKeeper registry to `dubbo.registry.*`, and drops those of its other registries,
 * such as Nacos.
 *
 * @throws ConfigError if it has several ZooKeeper registries
 */
export function withOneRegistry(written: readonly WrittenSetting[]): WrittenSetting[] {
  const registries = new Map<string, Map<string, WrittenSetting>>();
  const others: WrittenSetting[] = [];
  for (const each of written) {
    const [, name, part = ''] = REGISTRY_KEY.exec(each.key.toLowerCase()) ?? [];
    if (name === undefined) others.push(each);
    else registries.set(name, (registries.get(name) ?? new Map()).set(part, each));
  }
  const found = [...registries.values()].filter(isZooKeeper);
  requireOneAddress(found.flatMap((parts) => parts.get('address')?.value.split('|') ?? []));
  return [
    ...others,
    ...[...(found.find((parts) => parts.has('address')) ?? [])].map(([part, each]) => ({
      ...each,
      key: `dubbo.registry.${part}`,
    })),
  ];
}

function isZooKeeper(parts: ReadonlyMap<string, WrittenSetting>): boolean {
  const address = parts.get('address')?.value ?? '';
  const protocol = SCHEME.exec(address)?.[1] ?? parts.get('protocol')?.value ?? 'zookeeper';
  return /^(?:zookeeper|zk)$/i.test(protocol) && address.toUpperCase() !== 'N/A';
}

/** @throws ConfigError if the registries or profiles of a file have different addresses */
export function requireOneAddress(addresses: readonly (string | undefined)[]): void {
  const { size } = new Set(addresses.filter((each) => each !== undefined));
  if (size > 1)
    throw new ConfigError(
      `${size} registries or profiles have different ZooKeeper addresses; keep only the one you want`,
    );
}
