import { apiError, FaultError, faultOf } from '../base/faults.ts';

/** Returns the error for a URL without a route. For the API, it says where the valid URLs are listed. */
export function unknownRoute(url: string): FaultError {
  if (!url.startsWith('/api/')) return apiError('NOT_FOUND');
  // The dispatcher removes this prefix only if it knows the ensemble.
  const next = url.startsWith('/api/c/')
    ? 'After /api/c/, use the name of an ensemble that GET /api/server/ensembles lists, and then a route.'
    : 'Check the method and the route against /api/openapi.json.';
  return new FaultError({ ...faultOf('NOT_FOUND'), next });
}
