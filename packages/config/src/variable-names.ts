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
  const items = itemsOf(forms);
  if (variable === own) return forms.some(isSingleValue) ? { path, isList: items?.type === 'string' } : null;
  if (items !== undefined) {
    const index = /^_(\d{1,3})/.exec(variable.slice(own.length))?.[1];
    return index === undefined ? null : keyOf(variable, items, [...path, Number(index)]);
  }
  return (
    keysOf(forms)
      .map(([key, inner]) => keyOf(variable, inner, [...path, key]))
      .find(Boolean) ?? null
  );
}

/** Returns the variables of all keys. Nested lists get the numbers of `indexes` in turn, and 0 after those. */
export function variablesOf(schema: Schema, indexes: readonly number[], path: KeyPath = []): string[] {
  const forms = formsOf(schema);
  const own = forms.some(isSingleValue) ? [variableOf(path.join('.'))] : [];
  const items = itemsOf(forms);
  const [index = 0, ...others] = indexes;
  if (items !== undefined) return [...own, ...variablesOf(items, others, [...path, index])];
  return [...own, ...keysOf(forms).flatMap(([key, inner]) => variablesOf(inner, indexes, [...path, key]))];
}

function isSingleValue({ type }: Schema): boolean {
  return type !== 'object' && type !== 'array';
}

function itemsOf(forms: readonly Schema[]): Schema | undefined {
  return forms.find(({ type }) => type === 'array')?.items as Schema | undefined;
}

function keysOf(forms: readonly Schema[]): [string, Schema][] {
  return forms.flatMap(({ properties = {} }) => Object.entries(properties as Record<string, Schema>));
}

function formsOf(schema: Schema): Schema[] {
  return (schema.anyOf as Schema[] | undefined)?.flatMap(formsOf) ?? [schema];
}
