import type { AuditQuery } from '@vivarium/contract';
import { refuse } from '../../base/faults.ts';
import type { MayHere, Principal } from '../../base/principal.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { checkAudit, searchAudit } from '../../storage/audit/audit-search.ts';
import type { UndoStore } from '../../writes/guard/undo-store.ts';
import { implement, type Routes } from './implement.ts';

interface AuditRouteDeps {
  readonly audit: AuditLog;
  readonly undo: UndoStore;
  readonly may: MayHere;
  readonly team: TeamSettings | null;
  readonly connection: string;
}

export const auditRoutes = (deps: AuditRouteDeps): Routes =>
  implement('audit', {
    'GET /api/audit': async ({ query, principal }) => {
      const asked = { ...query, ...limitsOf(deps, principal, query) };
      const page = await searchAudit(deps.audit.path, asked, (id) => deps.undo.has(id));
      const records = page.records.map((record) =>
        record.outcome === null && deps.audit.isRunning(record.seq)
          ? { ...record, isRunning: true as const }
          : record,
      );
      return { ...page, records };
    },
    'GET /api/audit/check': () => checkAudit(deps.audit.path),
  });

/**
 * Returns the filter that limits an audit query to what the user may read. All ensembles of a team share one log. Users
 * may always read their own records. Reading other users' records requires the `audit` right.
 * @throws NO_RIGHT
 */
function limitsOf(
  { may, team, connection }: AuditRouteDeps,
  principal: Principal,
  { who }: AuditQuery,
): Pick<AuditQuery, 'who' | 'connection'> {
  const here = team === null ? {} : { connection };
  if (may(principal, 'audit')) return here;
  if (who !== undefined && who !== principal.who) throw refuse('NO_RIGHT', { about: 'audit' });
  return { ...here, who: principal.who };
}
