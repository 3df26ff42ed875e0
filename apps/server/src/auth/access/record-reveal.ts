import type { Author } from '../../base/author.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';

interface RecordDeps {
  readonly audit: AuditLog;
  readonly connection: () => string;
}

/**
 * Writes the audit records for sending masked values at or below these paths to a user. Call it once the response has
 * the values, and before sending it.
 * @throws AUDIT_FAILED
 */
export function recordReveal(deps: RecordDeps, paths: readonly string[], author: Author): Promise<void> {
  return record(deps, 'reveal', paths, author);
}

/**
 * Writes the audit record for copying or comparing masked values at or below a path, which does not show them.
 * @throws AUDIT_FAILED
 */
export function recordMaskedUse(deps: RecordDeps, path: string, author: Author): Promise<void> {
  return record(deps, 'use-masked', [path], author);
}

/**
 * Writes the audit record for putting masked values where no mask covers them, at or below a path. Call it before the write.
 * @throws AUDIT_FAILED
 */
export function recordUnmask(deps: RecordDeps, path: string, author: Author): Promise<void> {
  return record(deps, 'unmask', [path], author);
}

function record(
  { audit, connection }: RecordDeps,
  op: 'reveal' | 'use-masked' | 'unmask',
  paths: readonly string[],
  { who, from, guard = {} }: Author,
): Promise<void> {
  const { reason, ticket } = guard;
  const why = { ...(reason === undefined ? {} : { reason }), ...(ticket === undefined ? {} : { ticket }) };
  return audit.recordGuards(
    paths.map((about) => ({ who, from, connection: connection(), ...why, op, about })),
  );
}
