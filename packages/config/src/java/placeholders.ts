/** The text between `${` and `}` may contain further placeholders. */
const DEPTH_MAX = 16;
/** Most characters that one value may take from others, which can refer to each other. */
const VALUE_MAX = 4_096;

/** A shell's `${name:?message}` and `${name:+other}`, and lookups such as Kafka's `${env:NAME}` and `${file:PATH:KEY}`. */
const NO_DEFAULT =
  /^(?:[^:]*:[?+]|env:[A-Z_]|(?:file|dir|directory):.*[/:]|(?:sys|secrets|securepass|vault|configmaps):)/;

export const PLACEHOLDER = /\$\{[^{}]+\}/;

export interface Resolved {
  /** Placeholders that have neither a value nor a default stay as they are written. */
  readonly value: string;
  /** Names of the variables that supplied a value. */
  readonly variables: readonly string[];
  /** Names of the variables whose default was used. */
  readonly defaults: readonly string[];
}

/**
 * Replaces `${name}` and `${name:default}` as Spring does, and `${name:-default}` as a shell and Hadoop do. Values come
 * only from `known`, never from the environment.
 */
export function resolvePlaceholders(text: string, known: ReadonlyMap<string, string>): Resolved {
  const variables: string[] = [];
  const defaults: string[] = [];
  let left = VALUE_MAX;
  const replacement = (inner: string, open: readonly string[]): string | undefined => {
    const [, name = '', fallback] = /^([^:{}]+)(?::[-=]?(.*))?$/s.exec(inner) ?? [];
    const isUnset = open.includes(name) || (known.get(name) === '' && /^[^:]*:[-=]/.test(inner));
    const own = isUnset ? undefined : known.get(name);
    const found = own ?? (NO_DEFAULT.test(inner) ? undefined : fallback);
    left -= (found?.length ?? 0) + 1;
    if (found === undefined || left < 0 || open.length > DEPTH_MAX) return undefined;
    (own === undefined ? defaults : variables).push(name);
    return resolve(found, [...open, name]);
  };
  const resolve = (part: string, open: readonly string[]): string => {
    let result = '';
    let from = 0;
    for (let start = part.indexOf('${'); start !== -1; start = part.indexOf('${', from)) {
      const end = closingBrace(part, start);
      if (end === -1) break;
      const replaced = replacement(part.slice(start + 2, end), open);
      result += part.slice(from, start) + (replaced ?? part.slice(start, end + 1));
      from = end + 1;
    }
    return result + part.slice(from);
  };
  return { value: resolve(text, []), variables, defaults };
}

function closingBrace(text: string, start: number): number {
  let depth = 0;
  for (let at = start; at < text.length; at += 1) {
    if (text[at] === '{') depth += 1;
    else if (text[at] === '}' && --depth === 0) return at;
  }
  return -1;
}
