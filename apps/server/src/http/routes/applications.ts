import { implement, type Routes } from './implement.ts';
import { type ReadersDeps, readersAt } from './readers-at.ts';

export const applicationRoutes = (deps: ReadersDeps): Routes =>
  implement('applications', {
    'GET /api/applications': async ({ query }) => (await readersAt(deps, query.at)).applications.list(),
  });
