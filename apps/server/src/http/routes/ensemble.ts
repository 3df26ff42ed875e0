import type { StatusReport } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { GuardedCanary } from '../../writes/guard/guarded-canary.ts';
import type { MemberActions } from '../../writes/members/member-actions.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface EnsembleRouteDeps {
  readonly members: MemberActions;
  readonly canary: GuardedCanary;
  readonly readStatus: () => Promise<StatusReport>;
}

export const ensembleRoutes = ({ members, canary, readStatus }: EnsembleRouteDeps): Routes =>
  implementRoutes('ensemble', {
    'GET /api/ensemble/status': readStatus,
    'GET /api/ensemble/failover': ({ query }) => {
      const record = members.failover(Number(query.id));
      if (record === null) throw apiError('NOT_FOUND');
      return record;
    },
    'POST /api/ensemble/control': (request) => members.control(request.body, authorOf(request)),
    'GET /api/ensemble/members': () => members.members(),
    'POST /api/ensemble/members': (request) =>
      members.changeMembers(request.body, authorOf(request, request.body.guard)),
    'POST /api/ensemble/canary': (request) => canary.switch(request.body.enabled, authorOf(request)),
  });
