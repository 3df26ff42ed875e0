// Lists the names that exist today, for comparison with those of earlier releases.
import { execFileSync } from 'node:child_process';

export interface Schema {
  readonly $ref?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
}

/**
 * Returns the fields of a JSON Schema as `a`, `a.b`, `a[].b` and, in a map, `a.*.b`, and their fixed values as `a=value`.
 * @param root the document in which `$ref` is resolved
 */
export function fieldNames(schema: Schema, root: object = schema, path = ''): string[] {
  const { $ref, properties = {}, items, anyOf = [], oneOf = [], allOf = [] } = schema;
  const values = schema.enum ?? (schema.const === undefined ? [] : [schema.const]);
  const variants = [...anyOf, ...oneOf, ...allOf, ...($ref === undefined ? [] : [resolve($ref, root)])];
  const entries = [...Object.values(schema.patternProperties ?? {}), schema.additionalProperties];
  return [
    ...entries.flatMap((entry) => (typeof entry === 'object' ? fieldNames(entry, root, `${path}.*`) : [])),
    ...values.map((value) => `${path}=${value}`),
    ...variants.flatMap((variant) => fieldNames(variant, root, path)),
    ...(items === undefined ? [] : fieldNames(items, root, `${path}[]`)),
    ...Object.entries(properties).flatMap(([name, property]) => {
      const field = path === '' ? name : `${path}.${name}`;
      return [field, ...fieldNames(property, root, field)];
    }),
  ];
}

function resolve(pointer: string, root: object): Schema {
  const [, ...keys] = pointer.split('/');
  return keys.reduce((parent, key) => Reflect.get(parent, key), root);
}

/** Returns each occurrence of these names in the source of the product. */
export function namesInSource(names: readonly string[]): string[] {
  const cwd = new URL('../..', import.meta.url);
  const options = names.flatMap((name) => ['-e', name]);
  const shipped = ['apps/*/src/*', 'apps/*/bin/*', 'packages/*/src/*'];
  const found = execFileSync('git', ['grep', '-hoFw', ...options, '--', ...shipped], {
    cwd,
    encoding: 'utf8',
  });
  return found.trim().split('\n');
}
