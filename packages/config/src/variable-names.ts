import type { Schema } from './field.ts';

/** Keys and list indexes that lead to a value of vivarium.yaml. */
export type KeyPath = readonly (string | number)[];

interface NamedKey {
  readonly path: KeyPath;
  /** Whether the key holds a list of texts. */
  readonly isList: boolean;
}

/** Returns the variable for a path such as `ensembles[0].watch.adminPort`. */
export function variableOf(path: string): string {
  const words = path.match(/[A-Z]?[a-z\d]+/g) ?? [];
  return ['vivarium', ...words].join('_').toUpperCase();
}

/** Returns the key that a variable sets; null if the schema has none, or if it cannot hold a single value. */
export function keyOf(variable: string, schema: Schema, path: KeyPath = []): NamedKey | null {
  const own = variableOf(path.join('.'));
  if (!`${variable}_`.startsWith(`${own}_`)) return null;
  const forms = formsOf(schema);
  const items = forms.find(({ type }) => type === 'array')?.items as Schema | undefined;
  if (variable === own) {
    const isValue = forms.some(({ type }) => type !== 'object' && type !== 'array');
    return isValue ? { path, isList: items?.type === 'string' } : null;
  }
  if (items !== undefined) {
    const index = /^_(\d{1,3})/.exec(variable.slice(own.length))?.[1];
    return index === undefined ? null : keyOf(variable, items, [...path, Number(index)]);
  }
  const keys = forms.flatMap(({ properties = {} }) => Object.entries(properties as Record<string, Schema>));
  return keys.map(([key, inner]) => keyOf(variable, inner, [...path, key])).find(Boolean) ?? null;
}

function formsOf(schema: Schema): Schema[] {
  return (schema.anyOf as Schema[] | undefined)?.flatMap(formsOf) ?? [schema];
}
