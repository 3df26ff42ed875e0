import type { Quotas } from '../../writes/znodes/quotas.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

export const quotaRoutes = ({ quotas }: { readonly quotas: Quotas }): Routes =>
  implementRoutes('quota', {
    'GET /api/quota': ({ query }) => quotas.read(query.path),
    'POST /api/quota': (request) => quotas.write(request.body, authorOf(request)),
  });
