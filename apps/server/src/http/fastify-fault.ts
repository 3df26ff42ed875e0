import { ZooKeeperError } from '@vivarium/client';
import type { FastifyError, FastifyRequest } from 'fastify';
import { apiError, FaultError, tooLarge } from '../base/faults.ts';

type Problem = NonNullable<FastifyError['validation']>[number];

/** Fields of requests that name a znode. */
const PATH_FIELDS: readonly string[] = ['path', 'target', 'under'];

/** Converts Fastify's own errors (invalid input, body too large, wrong content type) to a `FaultError`. */
export function ofFastify(
  error: FastifyError | ZooKeeperError | FaultError,
  request: FastifyRequest,
): FaultError | null {
  if (error instanceof FaultError || error instanceof ZooKeeperError) return null;
  if (error.code === 'FST_ERR_CTP_BODY_TOO_LARGE') return ofLargeBody(request);
  if (error.validation !== undefined)
    return new FaultError(ofValidation(error.validation, error.validationContext ?? 'request').fault, 400);
  if (error.code?.startsWith('FST_ERR_CTP') === true) return apiError('BAD_REQUEST');
  return error.statusCode !== undefined && error.statusCode < 500 ? apiError('BAD_REQUEST') : null;
}

/** The body has not been parsed. If the route takes a znode's data, that is the field which can be so large. */
function ofLargeBody({ routeOptions: { schema, bodyLimit } }: FastifyRequest): FaultError {
  const { properties = {} } = (schema?.body ?? {}) as { readonly properties?: object };
  return 'data' in properties ? tooLarge('DATA_BYTES') : tooLarge('REQUEST', bodyLimit);
}

function ofValidation(problems: readonly Problem[], part: string): FaultError {
  const passed = problems.find(({ keyword }) => keyword === 'maxLength' || keyword === 'maxItems');
  // The last problem is the outermost. Those before it are about single alternatives of a union.
  const last = problems.at(-1);
  if (passed === undefined) return apiError('BAD_REQUEST', last && { about: describeProblem(last, part) });
  const field = passed.instancePath.slice(1).replaceAll('/', '.');
  const limit = Number(passed.params.limit);
  if (field === 'data') return tooLarge('DATA_BYTES');
  if (field === 'acl') return tooLarge('ACL_ENTRIES');
  if (PATH_FIELDS.includes(field)) return tooLarge('PATH_BYTES');
  return tooLarge(passed.keyword === 'maxLength' ? 'FIELD_LENGTH' : 'FIELD_ITEMS', field, limit);
}

/** Names the field and the rule that it breaks. `part` is the body or the query. */
function describeProblem({ keyword, instancePath, params, message }: Problem, part: string): string {
  const field = part + instancePath.replaceAll('/', '.');
  if (keyword === 'additionalProperties')
    return `${field}.${params.additionalProperty} is not a known field: remove it`;
  if (keyword === 'const') return `${field} must be ${JSON.stringify(params.allowedValue)}`;
  return `${field} ${keyword === 'anyOf' ? 'is none of the allowed values' : message}`;
}
