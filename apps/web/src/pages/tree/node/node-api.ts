import type { AclBody, AuthBody, QuotaBody } from '@vivarium/contract';
import { get, post } from '../../../shared/wire/call.ts';

/** API client for the details of a znode. Calls reject with `ApiFault`. */
export const nodeApi = {
  sessions: (path: string, signal?: AbortSignal) => get('/api/sessions/of', { path }, signal),
  reveal: (path: string) => get('/api/tree/node', { path, reveal: 'true' }),
  quota: (path: string, signal?: AbortSignal) => get('/api/quota', { path }, signal),
  setQuota: (body: QuotaBody) => post('/api/quota', body),
  setAcl: (body: AclBody) => post('/api/tree/acl', body),
  access: (path: string, signal?: AbortSignal) => get('/api/tree/access', { path }, signal),
  authenticate: (body: AuthBody) => post('/api/identity', body),
  identity: (signal?: AbortSignal) => get('/api/identity', {}, signal),
};
