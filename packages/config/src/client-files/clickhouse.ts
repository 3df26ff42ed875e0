import { ConfigError } from '../config-error.ts';
import {
  hostAndPort,
  type ParsedSettings,
  type SkippedSetting,
  skip,
  type WrittenSetting,
} from './written-setting.ts';
import { childOf, type XmlElement } from './xml.ts';

const SUBSTITUTED = ['incl', 'from_env', 'from_zk'];
const NODE_KEYS = ['host', 'port', 'secure'];

/** Reads ClickHouse's `<zookeeper>`. `siblings` are the elements at its level, itself included. */
export function readClickHouse(zookeeper: XmlElement, siblings: readonly XmlElement[]): ParsedSettings {
  const skipped: SkippedSetting[] = [];
  const pass = ({ name, place }: XmlElement, why: SkippedSetting['why']): void =>
    void skipped.push(skip({ key: `<${name}>`, place }, why));
  const written = (element: XmlElement | undefined): WrittenSetting | null => {
    if (element === undefined) return null;
    if (SUBSTITUTED.some((attribute) => attribute in element.attributes))
      throw new ConfigError(
        `${element.place}: <${element.name}> comes from a variable or another file; enter the value directly`,
      );
    return { key: `<${element.name}>`, value: element.text.trim(), place: element.place };
  };
  const own = written(zookeeper) as WrittenSetting;
  const nodes = zookeeper.children.filter(({ name }) => name.startsWith('node'));
  const servers = nodes.map((node) => {
    const [host, port, secure] = NODE_KEYS.map((key) => written(childOf(node, key))?.value);
    if (!host) throw new ConfigError(`${node.place}: <node> has no <host>`);
    for (const child of node.children) if (!NODE_KEYS.includes(child.name)) pass(child, 'unsupported');
    return {
      address: hostAndPort(host, port || '2181'),
      isSecure: /^(?:1|true|yes|on)$/i.test(secure ?? ''),
    };
  });
  const isSecure = servers.some((server) => server.isSecure);
  if (isSecure && !servers.every((server) => server.isSecure))
    throw new ConfigError(`${own.place}: only some nodes are <secure>; use TLS for all of them or for none`);
  for (const child of zookeeper.children)
    if (!nodes.includes(child) && child.name !== 'root' && child.name !== 'identity')
      pass(child, 'unsupported');
  const root = written(childOf(zookeeper, 'root'))?.value ?? '';
  if (root !== '' && !root.startsWith('/')) throw new ConfigError(`${own.place}: <root> must start with /`);
  const connect = servers.map(({ address }) => address).join(',') + root;
  const settings: [string, WrittenSetting | null][] = [
    ['connect', servers.length === 0 ? null : { ...own, value: connect }],
    ['client.secure', isSecure ? { ...own, key: '<secure>', value: 'true' } : null],
    ['digest', written(childOf(zookeeper, 'identity'))],
  ];
  for (const sibling of siblings) {
    if (sibling.name === 'auxiliary_zookeepers') pass(sibling, 'unsupported');
    const client = isSecure && sibling.name === 'openSSL' ? childOf(sibling, 'client') : undefined;
    for (const child of client?.children ?? []) {
      const key = OPEN_SSL.get(child.name);
      if (key === undefined) pass(child, 'unsupported');
      else settings.push([key, written(child)]);
    }
  }
  return {
    settings: settings.flatMap(([key, each]) => (each?.value ? [[key, each] as const] : [])),
    skipped,
  };
}

const OPEN_SSL = new Map([
  ['caConfig', 'ssl.trustStore.location'],
  ['certificateFile', 'ssl.keyStore.location'],
  ['privateKeyFile', 'ssl.key.location'],
]);

/** Converts parsed YAML to the elements that ClickHouse would make of it: a list repeats its key, `@` is an attribute. */
export function elementsOfYaml(value: unknown, place: string): XmlElement[] {
  if (Array.isArray(value)) return value.flatMap((each) => elementsOfYaml(each, place));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, content]) => {
    if (name.startsWith('@')) return [];
    // `zookeeper:` may hold a list of `node:` entries, which are children of one element.
    return (name === 'zookeeper' ? [content] : [content].flat()).map((each: unknown) => ({
      name,
      place,
      attributes: Object.fromEntries(
        Object.entries(each ?? {}).flatMap(([key, text]) =>
          key.startsWith('@') ? [[key.slice(1), String(text)]] : [],
        ),
      ),
      children: elementsOfYaml(each, place),
      text: typeof each === 'string' ? each : '',
    }));
  });
}
