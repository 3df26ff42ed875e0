/** The parts of a JSON schema from which values are generated. */
export interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly minimum?: number;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly pattern?: string;
}

export type Fields = Readonly<Record<string, unknown>>;
/** Values to try for the fields of these names. A value that does not match a field's pattern is skipped. */
export type Samples = Readonly<Record<string, readonly unknown[]>>;

/**
 * Returns queries or bodies for a schema: all combinations of the required fields, each alone and with one optional
 * field. The fields in `crossed` are combined with all of these.
 */
export function requestsFor(
  schema: Schema | undefined,
  samples: Samples,
  crossed: readonly string[] = [],
): Fields[] {
  if (schema?.anyOf !== undefined) return schema.anyOf.flatMap((each) => requestsFor(each, samples, crossed));
  const fields = Object.entries(schema?.properties ?? {}).map(([name, field]) => ({
    name,
    isRequired: schema?.required?.includes(name) === true,
    options: valuesOf(name, field, samples).map((value) => ({ [name]: value })),
  }));
  const single = fields.filter(({ name, isRequired }) => !isRequired && !crossed.includes(name));
  let all: Fields[] = [{}, ...single.flatMap(({ options }) => options)];
  for (const field of fields.filter((each) => !single.includes(each))) {
    const options = field.isRequired ? field.options : [{}, ...field.options];
    all = all.flatMap((request) => options.map((option) => ({ ...request, ...option })));
  }
  return all;
}

/** Returns at most `limit` items in their order. The golden ratio spreads them without following a period of the list. */
export function spread<T>(items: readonly T[], limit: number): T[] {
  const rankOf = (index: number): number => (index * 0.618_033_988_75) % 1;
  const chosen = new Set([...items.keys()].sort((a, b) => rankOf(a) - rankOf(b)).slice(0, limit));
  return items.filter((_, index) => chosen.has(index));
}

function valuesOf(name: string, schema: Schema, samples: Samples): readonly unknown[] {
  if ('const' in schema) return [schema.const];
  if (schema.anyOf !== undefined) return schema.anyOf.flatMap((each) => valuesOf(name, each, samples));
  if (schema.type === 'null') return [null];
  if (schema.type === 'boolean') return [false, true];
  const pattern = new RegExp(schema.pattern ?? '');
  const given = samples[name]?.filter((each) => typeof each !== 'string' || pattern.test(each)) ?? [];
  if (given.length > 0) return given;
  if (schema.type === 'object') return requestsFor(schema, samples).slice(0, 1);
  if (schema.type === 'array') return valuesOf(name, schema.items ?? {}, samples).map((item) => [item]);
  if (schema.type !== 'string') return [schema.minimum ?? 0];
  const guesses = ['1', '0x1', 'a:b', '0'.repeat(32), '0'.repeat(64), '20260101T000000Z-000000'];
  return guesses.filter((each) => pattern.test(each)).slice(0, 1);
}
