import { PATH_BYTES_MAX } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { type FindingCode, type Findings, plainNode } from './parsed-node.ts';

/** Half of a character, which an escape such as `\ud800` can write but UTF-8 cannot hold. */
const LONE_SURROGATE = /\p{Surrogate}/u;

export interface ParseProblem {
  readonly code: FindingCode;
  readonly line: number;
}

/** A parsed value of a JSON or YAML file. */
export type Value =
  | { readonly kind: 'text'; readonly text: string; readonly line: number }
  /** A number or a boolean of JSON. `text` is the value as it is written in the file. */
  | { readonly kind: 'bare'; readonly text: string; readonly line: number }
  | { readonly kind: 'base64'; readonly text: string; readonly line: number }
  | ({ readonly kind: 'unreadable' } & ParseProblem)
  | { readonly kind: 'null'; readonly line: number }
  | { readonly kind: 'list'; readonly items: readonly Value[]; readonly line: number }
  /** `problems` has one item for each key that could not be read. */
  | {
      readonly kind: 'map';
      readonly entries: readonly MappingEntry[];
      readonly problems?: readonly ParseProblem[];
      readonly line: number;
    };

export interface MappingEntry {
  readonly key: string;
  readonly value: Value;
}

/**
 * Adds the znodes of a plain tree, that is, of nested JSON or YAML maps. A key is a znode's name or path. Its value is
 * the znode's data, or a map of its children. A znode with children keeps its own data under the empty key, which is
 * not a valid znode name.
 */
export function addValueTree(path: string, value: Value, into: Findings): void {
  const { line } = value;
  if (value.kind === 'map') {
    const { entries, problems = [] } = value;
    if (entries.length > 0 || problems.length === 0) into.folder(path, line);
    for (const problem of problems) into.found(problem.code, problem.line, path, null);
    for (const { key, value: child } of entries) addValueTree(childPath(path, key), child, into);
    return;
  }
  const problem = problemIn(value);
  if (problem !== null) into.found(problem.code, problem.line, path);
  else if (value.kind !== 'list') into.node(plainNode(path, dataOf(value)), line);
  else if (into.node(plainNode(path, jsonText(value)), line)) into.found('LIST', line, path);
}

/** Returns the first part of a value that cannot be stored as it is written; null if there is none. */
function problemIn(value: Value): ParseProblem | null {
  if (value.kind === 'unreadable') return value;
  if (value.kind === 'text' && LONE_SURROGATE.test(value.text)) return { code: 'SYNTAX', line: value.line };
  if (value.kind === 'map' && value.problems?.[0] !== undefined) return value.problems[0];
  const parts =
    value.kind === 'map' ? value.entries.map((each) => each.value) : value.kind === 'list' ? value.items : [];
  for (const part of parts) {
    const problem = problemIn(part);
    if (problem !== null) return problem;
  }
  return null;
}

function dataOf(value: Value): string | Uint8Array | null {
  if (value.kind === 'base64') return Buffer.from(value.text, 'base64');
  return 'text' in value ? value.text : null;
}

/** Returns the path of a child; an empty key means the node itself. */
export function childPath(path: string, key: string): string {
  const name = key.replace(/^\/|(?<=.)\/$/g, '');
  // A path that is too long is refused anyway. Extending it would copy it for each node below it.
  if (name === '' || path.length > PATH_BYTES_MAX) return path;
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
    case 'unreadable':
      return 'null';
    case 'bare':
      return value.text;
    case 'text':
    case 'base64':
      return JSON.stringify(value.text);
    case 'list':
      return `[${value.items.map(jsonText).join(',')}]`;
    case 'map':
      return `{${value.entries.map((each) => `${JSON.stringify(each.key)}:${jsonText(each.value)}`).join(',')}}`;
  }
}
