import { PATH_DEPTH_MAX, UPLOAD_BYTES_MAX, YAML_VALUES_MAX } from '@vivarium/contract';
import {
  type Alias,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type ParsedNode,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { badUpload, tooLarge } from '../../base/faults.ts';
import { bytesOf } from './node-line.ts';
import type { MappingEntry, ParseProblem, Value } from './plain-tree.ts';
import { SPECIAL_SPACE_AT_EDGE, syntaxFault } from './syntax-fault.ts';

const KNOWN_TAG =
  /^tag:yaml\.org,2002:(str|int|float|bool|null|timestamp|binary|merge|map|seq|set|omap|pairs)$/;
const NULL = /^(~|null|Null|NULL|)$/;
const JSON_WORD = /^(true|false|-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?)$/;
/** Matches the text after the key in `color: #fff`, which YAML reads as no value and a comment. */
const HASH_VALUE = /[ \t]*:[ \t]+#[^\s#]/y;

/** Matches a line that was probably meant as a key with its value, such as `port:5432`, but not a URL. */
export const MISTYPED_ENTRY = /^[ \t]*([\p{L}_/][\p{L}\p{N}_./-]*) ?(:(?!\/\/|\\|\s|$)|：|=)/mu;

/** A value with an anchor, and what each alias of it adds to the file. */
interface AnchoredValue {
  readonly value: Value;
  readonly values: number;
  readonly bytes: number;
  readonly levels: number;
}

/**
 * Converts the documents of one YAML file to values, and resolves aliases and merge keys. An alias shares the value of
 * its anchor, so the size of the expanded file is known without expanding it.
 */
export class YamlValues {
  readonly #text: string;
  readonly #lineAt: (offset: number) => number;
  readonly #onMerged: (line: number, key: string) => void;
  /** Anchors by name; null while the anchor's value is being read. */
  readonly #anchors = new Map<string, AnchoredValue | null>();
  #values = 0;
  #bytes = 0;
  /** Greatest depth within the node that is being read. */
  #deepest = 0;

  /** @param onMerged is told about a key that has become a part of a value, or of another key */
  constructor(
    text: string,
    lineAt: (offset: number) => number,
    onMerged: (line: number, key: string) => void,
  ) {
    this.#text = text;
    this.#lineAt = lineAt;
    this.#onMerged = onMerged;
  }

  /** @throws TOO_LARGE; BAD_UPLOAD if an alias contains itself, or a special space surrounds a key */
  document(contents: ParsedNode | null): Value {
    this.#anchors.clear();
    return contents === null ? { kind: 'null', line: 1 } : this.#read(contents, 0);
  }

  #read(node: ParsedNode, depth: number): Value {
    const line = this.#lineAt(node.range[0]);
    if (isAlias(node)) return this.#alias(node, depth, line);
    if (node.anchor === undefined) return this.#own(node, depth, line);
    const [values, bytes, deepest] = [this.#values, this.#bytes, this.#deepest];
    this.#anchors.set(node.anchor, null);
    this.#deepest = depth;
    const value = this.#own(node, depth, line);
    const size = { values: this.#values - values, bytes: this.#bytes - bytes, levels: this.#deepest - depth };
    // A node within this one may have taken over the anchor's name.
    if (this.#anchors.get(node.anchor) === null) this.#anchors.set(node.anchor, { value, ...size });
    this.#deepest = Math.max(deepest, this.#deepest);
    return value;
  }

  #alias({ source }: Alias, depth: number, line: number): Value {
    const anchored = this.#anchors.get(source);
    if (anchored === null) throw badUpload('ALIAS_CYCLE', { line });
    this.#count(anchored?.values ?? 1, anchored?.bytes ?? 0, depth + (anchored?.levels ?? 0));
    return anchored === undefined ? unquoted(line) : { ...anchored.value, line };
  }

  #own(node: Exclude<ParsedNode, Alias>, depth: number, line: number): Value {
    this.#count(1, isScalar(node) ? Buffer.byteLength(String(node.value)) : 0, depth);
    const tag = node.tag === undefined ? null : KNOWN_TAG.exec(node.tag)?.[1];
    const value: Value = isMap(node)
      ? this.#map(node, depth, line)
      : isSeq(node)
        ? { kind: 'list', items: node.items.map((item) => this.#read(item, depth + 1)), line }
        : scalarValue(node, tag ?? null, line);
    return tag === undefined ? unquoted(line) : value;
  }

  #map({ items }: YAMLMap.Parsed, depth: number, line: number): Value {
    const entries: MappingEntry[] = [];
    const problems: ParseProblem[] = [];
    const merged: Value[] = [];
    for (const { key, value: node } of items) {
      const name = this.#name(key, depth + 1);
      const keyLine = this.#lineAt(key.range[0]);
      const value: Value = node === null ? { kind: 'null', line: keyLine } : this.#read(node, depth + 1);
      this.#checkColons(key, node);
      HASH_VALUE.lastIndex = key.range[1];
      const isCut = value.kind === 'null' && HASH_VALUE.test(this.#text);
      if (typeof name !== 'string') problems.push(name);
      else if (name !== '<<' || !isScalar(key) || key.type !== 'PLAIN')
        entries.push({ key: name, value: isCut ? unquoted(keyLine) : value });
      else for (const each of value.kind === 'list' ? value.items : [value]) merged.push(each);
    }
    if (merged.length > 0) merge(merged, entries, problems);
    return { kind: 'map', entries, problems, line };
  }

  /** Without a colon and a space, YAML reads a line as more of the value above it, and `{a:1}` as one key. */
  #checkColons(key: ParsedNode, value: ParsedNode | null): void {
    const node = value ?? key;
    if (!isScalar(node) || node.type !== 'PLAIN') return;
    // A value on the line of its key, such as `zk1:2181`, is no entry.
    const from = value === null ? key.range[0] : key.range[1];
    const match = MISTYPED_ENTRY.exec(this.#text.slice(from, node.range[1]));
    if (match !== null) this.#onMerged(this.#lineAt(from + match.index), match[1] ?? '');
  }

  /** Returns a key as it is written, or why it is no name. */
  #name(key: ParsedNode, depth: number): string | ParseProblem {
    const value = this.#read(key, depth);
    // A key does not count as a value.
    if (isScalar(key)) this.#values -= 1;
    // A line that is indented with no-break spaces is valid YAML, but its key ends up at the wrong level.
    if (isScalar(key) && key.type === 'PLAIN' && SPECIAL_SPACE_AT_EDGE.test(key.source))
      throw syntaxFault(value.line, 'SPACE');
    if ('text' in value) return value.text;
    if (value.kind === 'null' && isScalar(key)) return String(key.value);
    return value.kind === 'unreadable' ? value : { code: 'KEY', line: value.line };
  }

  #count(values: number, bytes: number, depth: number): void {
    this.#values += values;
    this.#bytes += bytes;
    this.#deepest = Math.max(this.#deepest, depth);
    // The map at the top is not one of the values.
    if (this.#values > YAML_VALUES_MAX + 1) throw tooLarge('YAML_VALUES');
    if (this.#bytes > UPLOAD_BYTES_MAX) throw tooLarge('EXPANDED');
    if (depth > PATH_DEPTH_MAX + 1) throw tooLarge('PATH_DEPTH');
  }
}

/** @param tag name of one of YAML's own tags, such as `str` */
function scalarValue({ value, type, anchor }: Scalar, tag: string | null, line: number): Value {
  const text = String(value);
  if (tag === 'binary') {
    const base64 = text.replace(/\s+/g, '');
    if (bytesOf(base64) === null) return { kind: 'unreadable', code: 'BASE64', line };
    return { kind: 'base64', text: base64, line };
  }
  if (tag === null ? type !== 'PLAIN' : tag === 'str') return { kind: 'text', text, line };
  // In `password: &secret`, the anchor has taken the whole value.
  if (text === '' && anchor !== undefined) return unquoted(line);
  if (NULL.test(text)) return { kind: 'null', line };
  return { kind: JSON_WORD.test(text) ? 'bare' : 'text', text, line };
}

/** Adds the entries of the maps after `<<`. The map's own keys take precedence, then those of the earlier maps. */
function merge(maps: readonly Value[], entries: MappingEntry[], problems: ParseProblem[]): void {
  const taken = new Set(entries.map(({ key }) => key));
  for (const map of maps) {
    if (map.kind !== 'map') {
      problems.push({ code: 'MERGE', line: map.line });
      continue;
    }
    for (const problem of map.problems ?? []) problems.push(problem);
    for (const entry of map.entries) {
      if (!taken.has(entry.key)) entries.push(entry);
      taken.add(entry.key);
    }
  }
}

function unquoted(line: number): Value {
  return { kind: 'unreadable', code: 'QUOTES', line };
}
