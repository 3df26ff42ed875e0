import { JavaDouble } from '../four-letter-words/java-text.ts';

export type AdminJson =
  | null
  | boolean
  | number
  | bigint
  | string
  | JavaDouble
  | readonly AdminJson[]
  | AdminJsonObject
  /** An object whose keys are numbers, such as session ids. */
  | ReadonlyMap<string | number | bigint, AdminJson>;
export interface AdminJsonObject {
  readonly [key: string]: AdminJson;
}

/**
 * Formats a value as indented JSON, as Apache's AdminServer does. 64-bit integers keep all their digits. A `JavaDouble`
 * always has a decimal point.
 */
export function jsonText(value: AdminJson, indent = ''): string {
  if (value === null || typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value instanceof JavaDouble) return String(value);
  if (Array.isArray(value)) {
    const items = value.map((item) => jsonText(item, indent));
    return items.length === 0 ? '[ ]' : `[ ${items.join(', ')} ]`;
  }
  const inner = `${indent}  `;
  const entries = value instanceof Map ? [...value] : Object.entries(value as AdminJsonObject);
  const lines = entries.map(
    ([key, item]) => `${inner}${JSON.stringify(String(key))} : ${jsonText(item, inner)}`,
  );
  return lines.length === 0 ? '{ }' : `{\n${lines.join(',\n')}\n${indent}}`;
}
