import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { QuotaBody } from '@vivarium/contract';
import { get, post } from '../http/call.ts';

export const quotaQuery = (path: string) =>
  queryOptions({
    queryKey: ['quota', path],
    queryFn: ({ signal }) => get('/api/quota', { path }, signal),
    staleTime: 0,
  });

export const setQuotaMutation = mutationOptions({
  mutationFn: (body: QuotaBody) => post('/api/quota', body),
  onSuccess: (quota, { path }, _, { client }) => client.setQueryData(quotaQuery(path).queryKey, quota),
});
