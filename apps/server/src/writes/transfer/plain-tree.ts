import { joinPath } from '@vivarium/jute';
import { type Findings, plainNode } from './found-node.ts';

/** A parsed value of a JSON or YAML file. */
export type Value =
  | { readonly kind: 'text'; readonly text: string; readonly line: number }
  /** A number or a boolean. `text` is the value as it is written in the file. */
  | { readonly kind: 'bare'; readonly text: string; readonly line: number }
  | { readonly kind: 'null'; readonly line: number }
  | { readonly kind: 'list'; readonly items: readonly Value[]; readonly line: number }
  | { readonly kind: 'map'; readonly entries: readonly Entry[]; readonly line: number };

export interface Entry {
  readonly key: string;
  readonly value: Value;
}

/**
 * Adds the znodes of a plain tree, that is, of nested JSON or YAML maps. A key is a znode's name or path. Its value is
 * the znode's data, or a map of its children. A znode with children keeps its own data under the empty key, which is
 * not a valid znode name.
 */
export function plantTree(path: string, value: Value, into: Findings): void {
  const { line } = value;
  if (value.kind === 'map') {
    into.folder(path, line);
    for (const { key, value: child } of value.entries) plantTree(childPath(path, key), child, into);
  } else if (value.kind === 'list') {
    into.found('LIST', line, path);
    into.node(plainNode(path, jsonText(value)), line);
  } else into.node(plainNode(path, value.kind === 'null' ? null : value.text), line);
}

/** Returns the path of a child; an empty key means the node itself. */
export function childPath(path: string, key: string): string {
  const name = key.replace(/^\/|(?<=.)\/$/g, '');
  if (name === '') return path;
  return joinPath(path, name);
}

/** Converts a value to what `JSON.parse` would return. */
export function plainValue(value: Value): unknown {
  return JSON.parse(jsonText(value));
}

/** Returns compact JSON with numbers as they are written in the file. */
function jsonText(value: Value): string {
  switch (value.kind) {
    case 'null':
      return 'null';
    case 'bare':
      return value.text;
    case 'text':
      return JSON.stringify(value.text);
    case 'list':
      return `[${value.items.map(jsonText).join(',')}]`;
    case 'map':
      return `{${value.entries.map((each) => `${JSON.stringify(each.key)}:${jsonText(each.value)}`).join(',')}}`;
  }
}
