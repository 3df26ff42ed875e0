import type { StatusReport } from '@vivarium/contract';
import type { TeamAddress } from '../../client/command-api.ts';
import { httpApi } from '../../client/http-api.ts';
import { rethrow } from '../../client/refusal.ts';

/** A module of its own, so that a direct connection does not load the HTTP client. */
export const servedStatus = (address: TeamAddress): Promise<StatusReport> =>
  httpApi(address).get('GET /api/ensemble/status').catch(rethrow);
