import { dirname } from 'node:path';
import { isMap, isScalar, isSeq, LineCounter, type Node, parseDocument, Scalar, type YAMLMap } from 'yaml';
import { ConfigError, NO_VALUE } from './config-error.ts';
import { decodedText } from './decoded-text.ts';
import { editDistance } from './edit-distance.ts';
import type { Environment } from './read-secret.ts';
import { withoutPasswords } from './redact.ts';
import { variableOf } from './variable-names.ts';
import { lookalikeIn, yamlMistakeOf } from './yaml-mistake.ts';

export interface ParsedAddress {
  readonly hosts?: readonly { readonly host: string; readonly port: number }[];
  /** Empty if there is none. */
  readonly chroot: string;
}

/** Parsers that the rules of the keys need from other packages. */
export interface Parsers {
  /** `parseConnectString` of `@vivarium/client`. @throws TypeError that says what is wrong with the text */
  readonly parseConnect: (text: string) => ParsedAddress;
  /** Maps the name of each supported alert rule to whether the rule takes a `limit`. */
  readonly rules: ReadonlyMap<string, boolean>;
  /** Receives each probable mistake that does not stop the start, with its line, column and fix. */
  readonly warn?: ((warning: string) => void) | undefined;
  /** Returns the names of the local accounts in a data folder. */
  readonly accountsIn?: ((dataDir: string) => readonly string[]) | undefined;
}

interface YamlFile extends Parsers {
  /** Null if the text was made from variables. */
  readonly name: string | null;
  /** Relative paths are resolved against this folder. */
  readonly folder: string;
  readonly lines: LineCounter;
  /** The variables from which the text was made. */
  readonly env?: Environment;
  /** The values that have a warning. */
  readonly warned: Set<Node | null>;
}

/** Returns the top-level value of a file. @throws ConfigError if the file is unreadable or not valid YAML */
export function readYaml(name: string, parsers: Parsers): YamlValue {
  // The parser does not accept a lone CR as the end of a line.
  const text = decodedText(name).replace(/\r\n?/g, '\n');
  const file: YamlFile = {
    ...parsers,
    name,
    folder: dirname(name),
    lines: new LineCounter(),
    warned: new Set(),
  };
  const { contents, errors } = parseDocument(text, { lineCounter: file.lines, prettyErrors: false });
  const mistake = lookalikeIn(text) ?? (errors[0] === undefined ? null : yamlMistakeOf(errors[0], text));
  if (mistake !== null) throw errorAt(file, mistake.offset, mistake.message);
  return new YamlValue(file, contents, '', false);
}

/** Returns the top-level value of a text from `yamlOfVariables`. Its errors name a variable instead of a line. */
export function readVariables(text: string, env: Environment, parsers: Parsers): YamlValue {
  const file: YamlFile = {
    ...parsers,
    env,
    name: null,
    folder: '.',
    lines: new LineCounter(),
    warned: new Set(),
  };
  return new YamlValue(file, parseDocument(text, { lineCounter: file.lines }).contents, '', false);
}

/** A value in a YAML file, or the place where one is missing. Its errors have the line and column. */
export class YamlValue {
  readonly file: YamlFile;
  /** The keys that lead to the value, such as `tls.ca`; "" for the whole file. */
  readonly path: string;
  /** Whether the key is absent or has no value. */
  readonly isMissing: boolean;
  /** For an absent key, the mapping that lacks it; null in an empty file. */
  private readonly node: Node | null;

  constructor(file: YamlFile, node: Node | null, path: string, isMissing: boolean) {
    this.file = file;
    this.node = node;
    this.path = path;
    this.isMissing = isMissing;
  }

  get kind(): 'scalar' | 'list' | 'mapping' | 'alias' | 'none' {
    const { node } = this;
    if (this.isMissing || node === null) return 'none';
    return isScalar(node) ? 'scalar' : isSeq(node) ? 'list' : isMap(node) ? 'mapping' : 'alias';
  }

  /** Whether the key is written, but without a value or with an empty list. */
  get isEmpty(): boolean {
    const { node } = this;
    return isSeq(node) ? node.items.length === 0 : isScalar(node) && node.value === null;
  }

  get line(): number {
    return this.file.lines.linePos(this.node?.range?.[0] ?? 0).line;
  }

  with({ path = this.path, isMissing = this.isMissing }: Partial<YamlValue>): YamlValue {
    return new YamlValue(this.file, this.node, path, isMissing);
  }

  /** Returns a scalar as it is written, so that 007 and 1.10 stay as they are; null if it is missing. */
  text(): string | null {
    const { node } = this;
    if (this.isMissing) return null;
    if (!isScalar(node)) throw this.wrong('must be a single value, not a list or a mapping');
    return typeof node.value === 'string' ? node.value : (node.source ?? String(node.value));
  }

  /** Returns the items of a list. A single value counts as a list of one item. */
  items(): YamlValue[] {
    const { node } = this;
    if (!isSeq<Node>(node)) return this.kind === 'none' ? [] : [this];
    return node.items.map((item, at) => new YamlValue(this.file, item, `${this.path}[${at}]`, false));
  }

  keys(): string[] {
    return this.pairs().map(({ key }) => (isScalar(key) ? String(key.value) : ''));
  }

  key(name: string): YamlValue {
    const pair = this.pairs()[this.keys().indexOf(name)];
    // The parser gives a key without a colon, as in `{ mask }`, no value at all.
    const found =
      pair === undefined
        ? null
        : (pair.value ?? Object.assign(new Scalar(null), { range: pair.key.range ?? null }));
    const isMissing = found === null || (isScalar(found) && found.value === null);
    const path = this.path === '' ? name : `${this.path}.${name}`;
    return new YamlValue(this.file, found ?? this.node, path, isMissing);
  }

  /**
   * Returns an error for the first key that is not `known`, which suggests a similar key or lists all; null if there
   * is none. With `meant`, reports only a misspelling of that key.
   */
  unknownKey(known: readonly string[], meant?: string): ConfigError | null {
    const names = this.keys();
    const name = names.find(
      (each) => !known.includes(each) && (meant === undefined || isAlmost(meant, each)),
    );
    if (name === undefined) return null;
    const similar = meant ?? known.find((each) => isAlmost(each, name));
    const fix = similar === undefined ? `valid keys are ${known.join(', ')}` : `did you mean ${similar}?`;
    const key = new YamlValue(this.file, this.pairs()[names.indexOf(name)]?.key ?? null, this.path, false);
    return key.wrong(`unknown key "${name}": ${fix}`);
  }

  wrong(mistake: string): ConfigError {
    const message = withoutPasswords(mistake);
    if (this.file.name === null)
      return new ConfigError(`${this.node?.comment?.trim() ?? variableOf(this.path)}: ${message}`);
    const text = this.path === '' ? message : `${this.path}: ${message}`;
    return errorAt(this.file, this.node?.range?.[0] ?? 0, text);
  }

  /** Reports a probable mistake in a file that is still accepted. */
  warn(message: string): void {
    this.file.warned.add(this.node);
    this.file.warn?.(this.wrong(message).message);
  }

  /**
   * Warns about each key here and below that has no value, as an unset variable in a template leaves it. Call it after
   * reading, because some keys have a warning of their own.
   */
  warnAboutBlanks(): void {
    if (this.kind === 'mapping') for (const name of this.keys()) this.key(name).warnAboutBlanks();
    if (this.kind === 'list') for (const item of this.items()) item.warnAboutBlanks();
    const { node } = this;
    if (isScalar(node) && node.source === '' && !this.file.warned.has(node)) this.warn(NO_VALUE);
  }

  private pairs(): YAMLMap<Node, Node>['items'] {
    if (this.isMissing) return [];
    if (!isMap<Node, Node>(this.node)) throw this.wrong('must be a mapping, such as "name: prod"');
    return this.node.items;
  }
}

function errorAt({ name, lines }: YamlFile, offset: number, message: string): ConfigError {
  const { line, col } = lines.linePos(offset);
  return new ConfigError(`${name}:${line}:${col}: ${message}`);
}

/** True if two keys differ only in letter case and punctuation, or in one letter. */
function isAlmost(known: string, typed: string): boolean {
  const bare = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  const [a, b] = [bare(known), bare(typed)];
  return a === b || (b.length >= 3 && editDistance(a, b) === 1);
}
