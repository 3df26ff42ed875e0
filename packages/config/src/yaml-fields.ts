import { resolve } from 'node:path';
import {
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { ConfigError } from './config-error.ts';
import type { SecretSource } from './declared-ensemble.ts';
import { lookalikeIn, mistakeOf } from './yaml-mistake.ts';

const DURATION = /^(\d+)\s*(ms|s|m|h|d)$/;
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const SWITCH: Readonly<Record<string, boolean>> = {
  true: true,
  yes: true,
  on: true,
  false: false,
  no: false,
  off: false,
};

/** A parsed YAML file. Errors about its content include the line and column. */
export class YamlFile {
  readonly root: Node | null;
  private readonly name: string;
  private readonly lines = new LineCounter();

  /** @throws ConfigError if the text is not valid YAML */
  constructor(name: string, text: string) {
    this.name = name;
    const document = parseDocument(text, { lineCounter: this.lines, prettyErrors: false });
    const [error] = document.errors;
    const mistake = lookalikeIn(text) ?? (error === undefined ? null : mistakeOf(error));
    if (mistake !== null) throw this.at(mistake.offset, mistake.message);
    this.root = document.contents;
  }

  /** Creates an error at the position of `node`. `key` is the value's path, such as `tls.ca`; "" for the whole file. */
  wrong(node: Node | null, key: string, message: string): ConfigError {
    return this.at(node?.range?.[0] ?? 0, key === '' ? message : `${key}: ${message}`);
  }

  lineOf(node: Node): number {
    return this.lines.linePos(node.range?.[0] ?? 0).line;
  }

  private at(offset: number, message: string): ConfigError {
    const { line, col } = this.lines.linePos(offset);
    return new ConfigError(`${this.name}:${line}:${col}: ${message}`);
  }
}

/** The keys of one mapping. Read each by name, then call `end` to reject unknown ones. */
export class YamlFields {
  private readonly file: YamlFile;
  private readonly map: YAMLMap;
  private readonly path: string;
  private readonly known = new Set<string>();

  /** @throws ConfigError if the node is not a mapping */
  constructor(file: YamlFile, node: Node | null, path: string) {
    if (!isMap(node)) throw file.wrong(node, path, 'must be keys with values, as in "name: prod"');
    this.file = file;
    this.map = node;
    this.path = path;
  }

  node(key: string): Node | null {
    this.known.add(key);
    const found = this.map.get(key, true) as Node | undefined;
    return found === undefined || (isScalar(found) && found.value === null) ? null : found;
  }

  text(key: string): string | null {
    const node = this.node(key);
    return node === null ? null : this.textOf(node, key);
  }

  required(key: string, fix: string): string {
    const text = this.text(key);
    if (text !== null) return text;
    const misspelled = this.names().find((name) => !this.known.has(name) && isAlmost(key, name));
    if (misspelled !== undefined) throw this.unknown(misspelled, `write ${key}`);
    throw this.file.wrong(this.map, this.path, `${key} is missing: ${fix}`);
  }

  switch(key: string): boolean | null {
    const node = this.node(key);
    if (node === null) return null;
    const value = SWITCH[this.textOf(node, key).toLowerCase()];
    if (value === undefined) throw this.wrong(key, 'must be true or false');
    return value;
  }

  choice<T extends string>(key: string, allowed: readonly T[]): T | null {
    const text = this.text(key)?.toLowerCase();
    if (text === undefined) return null;
    const found = allowed.find((each) => each === text);
    if (found === undefined) throw this.wrong(key, `${text} is none of ${allowed.join(', ')}`);
    return found;
  }

  /** Returns a whole number of 1 or more. */
  count(key: string): number | null {
    const text = this.text(key);
    if (text === null) return null;
    if (!/^[1-9]\d{0,8}$/.test(text)) throw this.wrong(key, `${text} is not a whole number of 1 or more`);
    return Number(text);
  }

  /** Parses `500ms`, `1s` or `5m` to ms. */
  duration(key: string): number | null {
    const text = this.text(key);
    if (text === null) return null;
    const [, digits, unit] = DURATION.exec(text) ?? [];
    if (digits === undefined)
      throw this.wrong(key, `${text} is not a duration: write a number with ms, s, m, h or d, as 5s`);
    return Number(digits) * (UNIT_MS[unit as string] as number);
  }

  /** Reads a file path. A relative one is resolved against `folder`, the configuration file's directory. */
  filePath(key: string, folder: string): string | null {
    const text = this.text(key);
    return text === null ? null : resolve(folder, text);
  }

  /** Reads a reference to a secret, `{ file: … }` or `{ env: … }`. Rejects an inline value. */
  secret(key: string, folder: string): SecretSource | null {
    const node = this.node(key);
    if (node === null) return null;
    if (!isMap(node))
      throw this.wrong(key, 'secrets do not belong in this file: write { file: /path } or { env: NAME }');
    const source = new YamlFields(this.file, node, this.pathOf(key));
    const file = source.filePath('file', folder);
    const env = source.text('env');
    source.end();
    if (file !== null && env === null) return { file };
    if (env !== null && file === null) return { env };
    throw this.wrong(key, 'write either { file: /path } or { env: NAME }');
  }

  fields(key: string): YamlFields | null {
    const node = this.node(key);
    return node === null ? null : new YamlFields(this.file, node, this.pathOf(key));
  }

  /** Reads a list, calling `read` for each item. A single value counts as a list of one item. */
  list<T>(key: string, read: (node: Node, path: string) => T): T[] {
    const node = this.node(key);
    if (node === null) return [];
    if (!isSeq(node)) return [read(node, this.pathOf(key))];
    return node.items.map((item, at) => read(item as Node, `${this.pathOf(key)}[${at}]`));
  }

  texts(key: string): string[] {
    return this.list(key, (node) => this.textOf(node, key));
  }

  /** Reads a list of znode paths. Each must begin with "/" and, except for the root, not end with it. */
  paths(key: string): string[] {
    const paths = this.texts(key);
    const wrong = paths.find((path) => !/^\/(?:.*[^/])?$/s.test(path));
    if (wrong !== undefined)
      throw this.wrong(key, `${wrong} is not a path: it must begin with / and not end with it`);
    return paths;
  }

  wrong(key: string, message: string): ConfigError {
    return this.file.wrong(
      (this.map.get(key, true) as Node | undefined) ?? this.map,
      this.pathOf(key),
      message,
    );
  }

  /**
   * Rejects keys that were never read.
   *
   * @throws ConfigError that suggests a similar known key or, if no key is similar, lists all known keys
   */
  end(): void {
    const name = this.names().find((each) => !this.known.has(each));
    if (name === undefined) return;
    const meant = [...this.known].find((each) => isAlmost(each, name));
    throw this.unknown(
      name,
      meant === undefined ? `there are ${[...this.known].join(', ')}` : `write ${meant}`,
    );
  }

  private names(): string[] {
    return this.map.items.map(({ key }) => nameOf(key));
  }

  private unknown(name: string, fix: string): ConfigError {
    const pair = this.map.items.find(({ key }) => nameOf(key) === name);
    return this.file.wrong((pair?.key as Node) ?? null, this.path, `there is no key "${name}": ${fix}`);
  }

  private textOf(node: Node, key: string): string {
    if (!isScalar(node))
      throw this.file.wrong(node, this.pathOf(key), 'must be a single value, not a list or a mapping');
    const { value, source } = node as Scalar;
    // Keep the original text, so that 007 and 1.10 stay as written.
    return typeof value === 'string' ? value : (source ?? String(value));
  }

  private pathOf(key: string): string {
    return this.path === '' ? key : `${this.path}.${key}`;
  }
}

const nameOf = (key: unknown): string => (isScalar(key) ? String(key.value) : '');

/** True if two keys differ only in letter case and punctuation, or in one letter. */
function isAlmost(known: string, typed: string): boolean {
  const bare = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  const [a, b] = [bare(known), bare(typed)];
  if (a === b) return true;
  if (Math.abs(a.length - b.length) > 1 || b.length < 3) return false;
  let start = 0;
  while (start < a.length && a[start] === b[start]) start += 1;
  const [restA, restB] = [a.slice(start), b.slice(start)];
  return restA.slice(1) === restB.slice(1) || restA.slice(1) === restB || restA === restB.slice(1);
}
