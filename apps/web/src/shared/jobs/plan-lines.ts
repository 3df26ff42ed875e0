import type { AclView, JobItem, PlanRow, PlanValue, PlanWarning } from '@vivarium/contract';

/** `old` is replaced by `new`. `first` is the content of a znode that is created, or whose old content is unknown. */
export type Side = 'old' | 'new' | 'first';

/** One line of a plan's list. A row has several, so that all lines have the same height and can be windowed. */
export type PlanLine = { readonly row: PlanRow } & (
  | { readonly type: 'head' }
  | { readonly type: 'reason' }
  | {
      readonly type: 'data';
      readonly side: Side;
      readonly value: PlanValue;
      readonly other: PlanValue | null;
    }
  | { readonly type: 'acl'; readonly side: Side; readonly acl: readonly AclView[] }
  | { readonly type: 'warning'; readonly warning: PlanWarning }
);

/** Adds to the rows of a delete the kinds and owners of the znodes, which only the items of its preview have. */
export function withKinds(rows: readonly PlanRow[], items: readonly JobItem[]): PlanRow[] {
  const byPath = new Map(items.map((item) => [item.path, item]));
  return rows.map((row) => {
    const { what: kind, detail = null } = byPath.get(row.path) ?? {};
    if (row.op !== 'delete' || (kind !== 'ephemeral' && kind !== 'container' && kind !== 'ttl')) return row;
    return detail === null ? { ...row, kind } : { ...row, kind, detail };
  });
}

export function linesOf(row: PlanRow): PlanLine[] {
  const { op, data, acl, warnings } = row;
  const lines: PlanLine[] = [{ row, type: 'head' }];
  if (op === 'none') lines.push({ row, type: 'reason' });
  for (const warning of warnings) lines.push({ row, type: 'warning', warning });
  if (data?.before) {
    lines.push({ row, type: 'data', side: 'old', value: data.before, other: data.after });
    lines.push({ row, type: 'data', side: 'new', value: data.after, other: data.before });
  } else if (data !== undefined && (op !== 'create' || data.after.bytes > 0 || data.after.isMasked)) {
    lines.push({ row, type: 'data', side: 'first', value: data.after, other: null });
  }
  if (acl?.before) lines.push({ row, type: 'acl', side: 'old', acl: acl.before });
  if (acl !== undefined) lines.push({ row, type: 'acl', side: acl.before ? 'new' : 'first', acl: acl.after });
  return lines;
}

/** Returns which parts of an existing znode a row sets. */
export function aspectOf({ data, acl }: PlanRow): 'data' | 'acl' | 'both' {
  if (acl === undefined) return 'data';
  return data === undefined ? 'acl' : 'both';
}
