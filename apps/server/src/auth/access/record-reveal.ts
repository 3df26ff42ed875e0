import type { Author } from '../../base/author.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';

/**
 * Writes the audit record for revealing masked values at or below a path. Call it before showing the values.
 * @throws AUDIT_FAILED
 */
export async function recordReveal(
  { audit, connection }: { readonly audit: AuditLog; readonly connection: string },
  path: string,
  { who, from, guard = {} }: Author,
): Promise<void> {
  const { reason, ticket } = guard;
  const why = { ...(reason === undefined ? {} : { reason }), ...(ticket === undefined ? {} : { ticket }) };
  const seq = await audit.beginGuard({ who, from, connection, ...why, op: 'reveal', about: path });
  await audit.end([[seq, 'ok']]);
}
