// Lists what exists today, in the notation of interface.json.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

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
interface Payload {
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>;
}
interface Operation {
  readonly parameters?: readonly {
    readonly name: string;
    readonly required: boolean;
    readonly schema: Schema;
  }[];
  readonly requestBody?: Payload;
  readonly responses: Readonly<Record<string, Payload>>;
}
export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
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

/** Returns each route as `GET /path`, and its fields as `GET /path query a`, `… body a` and `… answer a`. */
export function routeNames(document: OpenApi): string[] {
  const json = (payload: Payload | undefined): Schema => payload?.content?.['application/json']?.schema ?? {};
  return Object.entries(document.paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, { parameters = [], requestBody, responses }]) => {
      const route = `${method.toUpperCase()} ${path}`;
      const query = { properties: Object.fromEntries(parameters.map(({ name, schema }) => [name, schema])) };
      const parts = Object.entries({ query, body: json(requestBody), answer: json(responses[200]) });
      return [
        route,
        ...parts.flatMap(([part, schema]) =>
          fieldNames(schema, document).map((field) => `${route} ${part} ${field}`),
        ),
      ];
    }),
  );
}

/** Returns the values that a package exports, and the methods and getters of its classes as `Class.method`. */
export async function exportNames(specifier: string): Promise<string[]> {
  const exported: object = await import(moduleOf(specifier));
  return Object.entries(exported).flatMap(([name, value]) => [
    name,
    ...membersOf(value).map((member) => `${name}.${member}`),
  ]);
}

/** The package `vivarium` is the root of the repository, which a workspace cannot import by name. */
function moduleOf(specifier: string): string {
  if (specifier.startsWith('@')) return specifier;
  const manifest = new URL('../../package.json', import.meta.url);
  const { exports } = JSON.parse(readFileSync(manifest, 'utf8'));
  return new URL(exports[specifier.replace('vivarium', '.')].default, manifest).href;
}

/** Returns the static and instance members of a class, including inherited ones; none for other values. */
function membersOf(value: unknown): string[] {
  if (typeof value !== 'function' || value.prototype === undefined) return [];
  const own = [value, value.prototype].flatMap((holder) => Object.getOwnPropertyNames(holder));
  return [...own, ...membersOf(Object.getPrototypeOf(value))];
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
