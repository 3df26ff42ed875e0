import ajvCompiler from '@fastify/ajv-compiler';
import type { Static, TSchema } from 'typebox';

type Check = (value: unknown) => unknown;
type Compile = (route: { readonly schema: unknown }) => Check;

/** Ajv options that disable coercion and removal of values, so that input violating the API schema is rejected. */
export const STRICT = {
  coerceTypes: false,
  removeAdditional: false,
  useDefaults: false,
  // The schemas are our own. Checking them and optimising their code would be most of the time of a first request.
  meta: false,
  validateSchema: false,
  code: { optimize: false },
} as const;

const checks = new WeakMap<TSchema, Check>();
let compile: Compile | undefined;

/**
 * Whether a value matches a schema. Reuses Ajv, which is already loaded to validate HTTP requests. Each schema is
 * compiled on first use.
 */
export function matchesSchema<T extends TSchema>(schema: T, value: unknown): value is Static<T> {
  let check = checks.get(schema);
  if (check === undefined) {
    compile ??= ajvCompiler()({}, { customOptions: STRICT }) as unknown as Compile;
    check = compile({ schema });
    checks.set(schema, check);
  }
  return check(value) === true;
}
