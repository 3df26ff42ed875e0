import { setTimeout as delay } from 'node:timers/promises';
import ajvCompiler from '@fastify/ajv-compiler';
import serializerSelector from '@fastify/fast-json-stringify-compiler';
import { ROUTES, type Route } from '@vivarium/contract';
import type { FastifyServerOptions } from 'fastify';
import { withPlainUnions } from './plain-unions.ts';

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

type Factory = NonNullable<NonNullable<FastifyServerOptions['schemaController']>['compilersFactory']>;

/**
 * Common type of the validator and serializer compilers. Takes the shared schemas and options, and returns a function
 * that compiles the schema of one route.
 */
type Build<T> = (schemas: unknown, options: unknown) => (route: RouteSchema) => T;

/** The schema of one part of a route, such as its body or one of its responses. */
interface RouteSchema {
  readonly schema: object;
  readonly url: string;
  /** Only for a response. */
  readonly httpStatus?: string;
}

interface Validate {
  (data: unknown): unknown;
  /** Errors of the last validation, which Fastify reads here. */
  errors?: unknown;
}

type Serialize = (data: unknown) => string;

/** The paths for which the first screen waits. `/enter` is no part of the API, so the contract lacks it. */
const FIRST_PATHS = Object.values(ROUTES)
  .flatMap((table) => Object.entries<Route>(table))
  .flatMap(([key, { isOnFirstScreen }]) => (isOnFirstScreen ? key.slice(key.indexOf('/')) : []))
  .concat('/enter');
/** Pauses before `compileAhead` begins, and between its schemas, ms. */
const PAUSES_MS = { first: 500, next: 5 };

/** Functions that compile a schema of the `FIRST_PATHS`. */
const firstSchemas = new Map<object, () => unknown>();

/** Compiles the schemas of the first screen one by one, in the time that the user takes to open the address. */
export async function compileAhead(): Promise<void> {
  await delay(PAUSES_MS.first, null, { ref: false });
  for (const [schema, compile] of firstSchemas) {
    firstSchemas.delete(schema);
    compile();
    await delay(PAUSES_MS.next, null, { ref: false });
  }
}

const buildSerializer: Build<Serialize> = (schemas, options) => {
  const compile = (serializerSelector() as unknown as Build<Serialize>)(schemas, options);
  return (route) => compile({ ...route, schema: withPlainUnions(route.schema) });
};

/**
 * Compiles a route's schemas when the route is first requested. Compiling all schemas up front would take longer than
 * the rest of startup, and most routes are never used.
 *
 * Each schema object is compiled only once, even across routes and ensembles. All Fastify apps that use these compilers
 * must therefore have the same options.
 */
export const lazyCompilers: Factory = {
  buildValidator: lazily(ajvCompiler() as unknown as Build<Validate>, (compiled) => {
    const validate: Validate = (data) => {
      const outcome = compiled()(data);
      validate.errors = compiled().errors;
      return outcome;
    };
    return validate;
  }) as unknown as NonNullable<Factory['buildValidator']>,
  buildSerializer: lazily(
    buildSerializer,
    (compiled) => (data) => compiled()(data),
  ) as unknown as NonNullable<Factory['buildSerializer']>,
};

function lazily<T>(build: Build<T>, wrap: (compiled: () => T) => T): Build<T> {
  const bySchema = new WeakMap<object, T>();
  return (schemas, options) => {
    let compile: ((route: RouteSchema) => T) | undefined;
    return (route) => {
      const once = (): T => {
        let compiled = bySchema.get(route.schema);
        if (compiled === undefined) {
          compile ??= build(schemas, options);
          compiled = compile(route);
          bySchema.set(route.schema, compiled);
        }
        return compiled;
      };
      const isFirst =
        FIRST_PATHS.some((path) => route.url.endsWith(path)) && (route.httpStatus ?? '200') === '200';
      if (isFirst && !bySchema.has(route.schema)) firstSchemas.set(route.schema, once);
      return wrap(once);
    };
  };
}
