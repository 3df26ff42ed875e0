import { ZooKeeperError } from '@vivarium/client';
import type { FastifyError, FastifyRequest } from 'fastify';
import { apiError, FaultError, tooLarge } from '../base/faults.ts';

/** Fields of requests that name a znode. */
const PATH_FIELDS: readonly string[] = ['path', 'target', 'under'];

/** Converts Fastify's own errors (invalid input, body too large, wrong content type) to a `FaultError`. */
export function ofFastify(
  error: FastifyError | ZooKeeperError | FaultError,
  request: FastifyRequest,
): FaultError | null {
  if (error instanceof FaultError || error instanceof ZooKeeperError) return null;
  if (error.code === 'FST_ERR_CTP_BODY_TOO_LARGE') return ofLargeBody(request);
  if (error.validation !== undefined) return new FaultError(ofValidation(error.validation).fault, 400);
  if (error.code?.startsWith('FST_ERR_CTP') === true) return apiError('BAD_REQUEST');
  return error.statusCode !== undefined && error.statusCode < 500 ? apiError('BAD_REQUEST') : null;
}

/** The body has not been parsed. If the route takes a znode's data, that is the field which can be so large. */
function ofLargeBody({ routeOptions: { schema, bodyLimit } }: FastifyRequest): FaultError {
  const { properties = {} } = (schema?.body ?? {}) as { readonly properties?: object };
  return 'data' in properties ? tooLarge('DATA_BYTES') : tooLarge('REQUEST', bodyLimit);
}

function ofValidation(problems: NonNullable<FastifyError['validation']>): FaultError {
  const passed = problems.find(({ keyword }) => keyword === 'maxLength' || keyword === 'maxItems');
  if (passed === undefined) return apiError('BAD_REQUEST');
  const field = passed.instancePath.slice(1).replaceAll('/', '.');
  const limit = Number(passed.params.limit);
  if (field === 'data') return tooLarge('DATA_BYTES');
  if (field === 'acl') return tooLarge('ACL_ENTRIES');
  if (PATH_FIELDS.includes(field)) return tooLarge('PATH_BYTES');
  return tooLarge(passed.keyword === 'maxLength' ? 'FIELD_LENGTH' : 'FIELD_ITEMS', field, limit);
}
