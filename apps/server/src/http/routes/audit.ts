import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { type AuditQuery, auditCheck, auditPage, auditQuery } from '@vivarium/contract';
import { refuse } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { TRANSFER_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { checkAudit, searchAudit } from '../../storage/audit/audit-search.ts';

/** Routes /api/audit: read-only access to the log of all writes from this dashboard. */
export const auditRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    // Use the long timeout, because reading several years of audit log from disk is slow.
    const route = { config: { right: 'view' }, handlerTimeout: TRANSFER_TIMEOUT_MS } as const;
    app.get(
      '/',
      { ...route, schema: { querystring: auditQuery, response: { 200: auditPage } } },
      async ({ query, principal }) => {
        const asked = { ...query, ...limitsOf(deps, principal, query) };
        const page = await searchAudit(deps.audit.path, asked, (id) => deps.undo.has(id));
        const records = page.records.map((record) =>
          record.outcome === null && deps.audit.isRunning(record.seq)
            ? { ...record, isRunning: true as const }
            : record,
        );
        return { ...page, records };
      },
    );
    app.get('/check', { ...route, schema: { response: { 200: auditCheck } } }, () =>
      checkAudit(deps.audit.path),
    );
  };

/**
 * Returns the filter that limits an audit query to what the user may read. All ensembles of a team share one log. Users
 * may always read their own records. Reading other users' records requires the `audit` right.
 * @throws NO_RIGHT
 */
function limitsOf(
  { may, team, connection }: Deps,
  principal: Principal,
  { who }: AuditQuery,
): Pick<AuditQuery, 'who' | 'connection'> {
  const here = team === null ? {} : { connection };
  if (may(principal, 'audit')) return here;
  if (who !== undefined && who !== principal.who) throw refuse('NO_RIGHT', { about: 'audit' });
  return { ...here, who: principal.who };
}
