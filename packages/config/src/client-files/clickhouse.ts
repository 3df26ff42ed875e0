import { ConfigError } from '../config-error.ts';
import type { OpenIncluded } from './included-files.ts';
import {
  connectOf,
  hostAndPort,
  type ParsedSettings,
  type ReadingStep,
  requireOneAddress,
  type SkippedSetting,
  skip,
  type WrittenSetting,
  withSteps,
} from './written-setting.ts';
import { childOf, parseXml, type XmlElement } from './xml.ts';

const DEFAULT_INCLUDE_FILE = '/etc/metrika.xml';
const NODE_KEYS = ['host', 'port', 'secure'];

const isNode = ({ name }: XmlElement): boolean => name.startsWith('node');

/**
 * Reads the `<zookeeper>` among these elements. An include file has the same content under any name.
 * Returns null if there is neither.
 *
 * @throws ConfigError
 */
export function readClickHouse(elements: readonly XmlElement[], open: OpenIncluded): ParsedSettings | null {
  const zookeeper = elements.findLast(({ name }) => name === 'zookeeper');
  if (zookeeper !== undefined) {
    const steps: ReadingStep[] = [];
    return readSection(withIncludes(zookeeper, includer(elements, open, steps)), elements, steps);
  }
  const sections = elements
    .filter(({ children }) => children.some((child) => isNode(child) && childOf(child, 'host') !== undefined))
    .map(
      (each) =>
        [`<${each.name}>`, readSection(each, elements, [{ kind: 'key', name: `<${each.name}>` }])] as const,
    );
  requireOneAddress(sections.map(([name, found]) => [name, connectOf(found)]));
  return sections[0]?.[1] ?? null;
}

/** Returns the element that the `incl` attribute of another one names. */
type Include = (element: XmlElement, name: string) => XmlElement;

function includer(elements: readonly XmlElement[], open: OpenIncluded, steps: ReadingStep[]): Include {
  const path = elements.findLast(({ name }) => name === 'include_from')?.text.trim() || DEFAULT_INCLUDE_FILE;
  let included: readonly XmlElement[] | undefined;
  const inFile = (name: string): XmlElement | undefined => {
    const file = included === undefined ? open(path) : null;
    if (file !== null) steps.push({ kind: 'file', name: file.path });
    included ??= file === null ? [] : parseXml(file.text, file.path).flatMap(({ children }) => children);
    return included.findLast((each) => each.name === name);
  };
  return (element, name) => {
    // Both files may have been pasted together.
    const found =
      inFile(name) ?? elements.findLast((each) => each.name === name && !('incl' in each.attributes));
    if (found !== undefined) return found;
    if ('optional' in element.attributes && element.children.length > 0) return element;
    throw new ConfigError(
      `${element.place}: <${element.name}> is defined by <${name}> in ${path}; use the file that contains <${name}> instead`,
    );
  };
}

function withIncludes(element: XmlElement, include: Include): XmlElement {
  const { incl } = element.attributes;
  if (incl !== undefined) {
    const { children, text, attributes } = include(element, incl);
    const isMerged = !('replace' in element.attributes) && children !== element.children;
    const { incl: _, ...own } = attributes;
    return {
      ...element,
      attributes: own,
      text,
      children: [...(isMerged ? element.children : []), ...children],
    };
  }
  const children = element.children.map((child) => withIncludes(child, include));
  return {
    ...element,
    children: children.flatMap((child) => (child.name === 'include' ? child.children : child)),
  };
}

/** @param siblings the elements at the level of `zookeeper`, itself included */
function readSection(
  zookeeper: XmlElement,
  siblings: readonly XmlElement[],
  steps: ReadingStep[],
): ParsedSettings {
  const skipped: SkippedSetting[] = [];
  const pass = ({ name, place }: XmlElement, why: SkippedSetting['why']): void =>
    void skipped.push(skip({ key: `<${name}>`, place }, why));
  const written = (element: XmlElement | undefined): WrittenSetting | null => {
    if (element === undefined) return null;
    const { from_env: variable, from_zk: znode, incl } = element.attributes;
    // ClickHouse uses the element's own text if the variable is not set.
    if (variable !== undefined && element.text.trim() !== '') steps.push({ kind: 'default', name: variable });
    else if ((variable ?? znode ?? incl) !== undefined)
      throw new ConfigError(
        `${element.place}: <${element.name}> comes from a variable or another file; enter the value directly`,
      );
    return { key: `<${element.name}>`, value: element.text.trim(), place: element.place };
  };
  const own = written(zookeeper) as WrittenSetting;
  const nodes = zookeeper.children.filter(isNode);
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
  const identity = written(childOf(zookeeper, 'identity'));
  const settings: [string, WrittenSetting | null][] = [
    ['connect', servers.length === 0 ? null : withSteps({ ...own, value: connect }, steps)],
    ['client.secure', isSecure ? { ...own, key: '<secure>', value: 'true' } : null],
    ['digest', identity],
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
        [each]
          .flat()
          .flatMap((part) => Object.entries(part ?? {}))
          .flatMap(([key, text]) => (key.startsWith('@') ? [[key.slice(1), String(text)]] : [])),
      ),
      children: elementsOfYaml(each, place),
      text: typeof each === 'string' ? each : '',
    }));
  });
}
