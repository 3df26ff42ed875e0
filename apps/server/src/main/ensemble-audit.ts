import { labelOf } from '../source/connection/connected-ensemble.ts';
import type { AuditLog } from '../storage/audit/audit-log.ts';
import type { SharedServices } from './shared.ts';

/** Returns the audit log of one ensemble, after storing the labels by which its older records are found. */
export async function ensembleAudit(
  { audit, team }: Pick<SharedServices, 'audit' | 'team'>,
  name: string,
  label: string,
  tag: string | null,
): Promise<AuditLog> {
  // Add the labels of the whole file together, so that a shared label is known as shared.
  const declared = team?.current().ensembles ?? [];
  const current = declared.map((each) => ({
    name: each.name,
    label: labelOf(each.title ?? each.name, each.tag),
  }));
  await audit.labels.add([...current, { name, label }]);
  // An ensemble had these labels before it got a title or a tag.
  const untitled = [...declared, { name, tag }].flatMap((each) =>
    [each.name, labelOf(each.name, each.tag)].map((plain) => ({ name: each.name, label: plain })),
  );
  await audit.labels.add(untitled);
  return audit.of(name);
}
