import { ConfigError } from '../config-error.ts';

export interface XmlElement {
  readonly name: string;
  /** The attributes as they are written. */
  readonly attributes: string;
  readonly place: string;
  readonly children: XmlElement[];
  text: string;
}

const TOKEN =
  /<!--[\s\S]*?-->|<\?[\s\S]*?\?>|<!\[CDATA\[([\s\S]*?)\]\]>|<!DOCTYPE[^>[]*>|<(\/?)([\w.:-]+)((?:\s(?:[^<>"']|"[^"]*"|'[^']*')*)?\/?)>|([^<]+)/y;
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/**
 * Returns the top elements of a document or a fragment. Declarations of entities are refused, so no text can make this
 * read a file.
 *
 * @throws ConfigError with the line
 */
export function parseXml(text: string, source: string): XmlElement[] {
  const top: XmlElement = { name: '', attributes: '', place: source, children: [], text: '' };
  const open = [top];
  let line = 1;
  for (TOKEN.lastIndex = 0; TOKEN.lastIndex < text.length; ) {
    const place = `${source} line ${line}`;
    const match = TOKEN.exec(text);
    if (match === null) throw new ConfigError(`${place}: this XML cannot be read`);
    const [all, data, slash, name, attributes = '', characters] = match;
    const parent = open.at(-1) as XmlElement;
    line += all.split('\n').length - 1;
    if (name === undefined) parent.text += data ?? withoutEntities(characters ?? '');
    else if (slash === '') {
      const element = { name, attributes, place, children: [], text: '' };
      parent.children.push(element);
      if (!attributes.endsWith('/')) open.push(element);
    } else if (open.pop()?.name !== name) throw new ConfigError(`${place}: </${name}> closes no <${name}>`);
  }
  const last = open.at(-1) as XmlElement;
  if (last !== top) throw new ConfigError(`${last.place}: <${last.name}> is not closed`);
  return top.children;
}

export function childOf({ children }: XmlElement, name: string): XmlElement | undefined {
  return children.findLast((child) => child.name === name);
}

export function attributesOf({ attributes }: XmlElement): [name: string, value: string][] {
  return [...attributes.matchAll(/\s([\w.:-]+)\s*=\s*(["'])(.*?)\2/gs)].map(([, name = '', , value = '']) => [
    name,
    withoutEntities(value),
  ]);
}

function withoutEntities(text: string): string {
  return text.replace(/&(?:#(\d{1,6})|#x([\da-f]{1,5})|(\w+));/gi, (all, decimal, hex, name) =>
    name === undefined ? String.fromCodePoint(Number(decimal ?? `0x${hex}`)) : (ENTITIES[name] ?? all),
  );
}
