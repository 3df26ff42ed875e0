import type { AuditQuery, AuditRecord } from '@vivarium/contract';
import { isAllowed } from '../../auth/access/access-rules.ts';
import { hiddenLoginsOf, maySeeHashes } from '../../auth/access/acl-hashes.ts';
import { type VisibilityDeps, visibilityOf } from '../../auth/access/visibility.ts';
import { noRight } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { type AuditSearch, checkAudit, searchAudit } from '../../storage/audit/audit-search.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import type { UndoStore } from '../../writes/undo/undo-store.ts';
import { undoId } from '../../writes/undo/undoable-write.ts';
import { implementRoutes, type Routes } from './implement.ts';

const ACCESS_OP = /^(?:account |token |role |set-password$)/;

interface AuditRouteDeps extends VisibilityDeps {
  readonly audit: AuditLog;
  readonly undo: UndoStore;
  readonly team: TeamSettings | null;
}

export const auditRoutes = (deps: AuditRouteDeps): Routes =>
  implementRoutes('audit', {
    'GET /api/audit': async ({ query, principal }) => {
      const request = { ...query, ...limitsOf(deps, principal, query) };
      const page = await searchAudit(deps.audit.path, request, (id) => deps.undo.has(id));
      const records = page.records.map(
        (record): AuditRecord => ({
          ...record,
          ...(record.outcome === null && deps.audit.isRunning(record.seq) && { isRunning: true }),
          ...(deps.undo.isUndone(record.job ?? undoId(record.seq)) && { isUndone: true }),
        }),
      );
      const maskPredicateOf = ({ op, at }: AuditRecord): MaskPredicate =>
        op === 'setACL'
          ? (path) => !maySeeHashes(deps.may, principal, path) || hiddenLoginsOf(deps, principal).length > 0
          : visibilityOf(deps, principal, { sinceMs: Date.parse(at) }).hides;
      return {
        ...page,
        records: records.map((record) => withoutMaskedHashes(record, maskPredicateOf(record))),
      };
    },
    'GET /api/audit/check': async () => checkAudit(deps.audit.path, await deps.audit.syncEnd()),
  });

/** Removes the hashes of a masked value, or of an ACL. They are not salted, so guesses could be tested against them. */
function withoutMaskedHashes(record: AuditRecord, isMasked: MaskPredicate): AuditRecord {
  const { path, oldSha256, newSha256 } = record;
  const hasHash = oldSha256 !== null || newSha256 !== null;
  if (!hasHash || path === null || !isMasked(path)) return record;
  return { ...record, oldSha256: null, newSha256: null, isMasked: true };
}

/**
 * Returns the filter that limits an audit query to what the user may read. All ensembles of a team share one log. Users
 * may always read their own records. Reading other users' records requires the `audit` right.
 * @throws NO_RIGHT
 */
function limitsOf(
  { may, team, audit }: AuditRouteDeps,
  principal: Principal,
  { who, here }: AuditQuery,
): AuditSearch {
  const readsAll = may(principal, 'audit');
  if (!readsAll && who !== undefined && who !== principal.who) throw noRight('audit');
  const own = readsAll ? {} : { who: principal.who };
  const { ensemble: name } = audit;
  if (name === null) return own;
  if (team === null) return here === 'true' ? { ...own, shows: (line) => !audit.isOfOther(line) } : own;
  const { person } = principal;
  // Accounts, tokens and roles concern all ensembles.
  const readsServer = team
    .current()
    .ensembles.every(
      (each) => person === undefined || isAllowed(team.current(), person, 'audit', each.name, undefined),
    );
  return {
    ...own,
    // The records about the server itself have an empty label.
    of: { name, labels: [...audit.labels.labelsOf(name), ''] },
    shows(line) {
      if (line.connection === '') return ACCESS_OP.test(String(line.op)) && readsServer;
      const names = audit.ensemblesOf(line);
      const right = line.who === principal.who ? 'view' : 'audit';
      // A record that may be of another ensemble needs the right there too.
      const mayRead = (each: string): boolean =>
        each === name || person === undefined || isAllowed(team.current(), person, right, each, undefined);
      return names.includes(name) && names.every(mayRead);
    },
  };
}
