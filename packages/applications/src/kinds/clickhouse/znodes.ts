import type { ZnodeKind } from '../../application.ts';
import { onlyHosts } from './ddl.ts';

/** The znodes of a table, relative to it. The narrower come first. */
export const IN_TABLE = {
  active: { path: 'replicas/:replica/is_active', risk: 'harmful' },
  queue: { path: 'replicas/:replica/queue/**', risk: 'harmful' },
  parts: { path: 'replicas/:replica/parts/**', risk: 'harmful' },
  replica: { path: 'replicas/:replica/**', risk: 'harmful' },
  counter: { path: 'block_numbers/:partition/**', risk: 'harmful' },
  log: { path: 'log/log-*', risk: 'harmful' },
  mutation: { path: 'mutations/0*', risk: 'harmful' },
  block: { path: 'blocks/*_*_*', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

const DEPTHS = [1, 2, 3, 4, 5] as const;
type AtDepth = `${keyof typeof IN_TABLE}${(typeof DEPTHS)[number]}`;

/** Repeats an entry for each depth at which a table may lie, because a path has no wildcard for several names. */
export function atEachDepth<T>(
  entries: Readonly<Record<keyof typeof IN_TABLE, T>>,
  place: (entry: T, depth: number) => T = (entry) => entry,
): Record<AtDepth, T> {
  const all = DEPTHS.flatMap((depth) =>
    Object.entries(entries).map(([key, entry]) => [`${key}${depth}`, place(entry, depth)]),
  );
  return Object.fromEntries(all) as Record<AtDepth, T>;
}

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  ...atEachDepth<ZnodeKind>(IN_TABLE, (kind, depth) => ({
    ...kind,
    path: `tables/${'*/'.repeat(depth)}${kind.path}`,
  })),
  tables: { path: 'tables/**', risk: 'harmful' },
  ddl: {
    path: 'task_queue/ddl/**',
    risk: 'harmful',
    secret: '/**/task_queue/ddl/query-*',
    redact: onlyHosts,
  },
  databases: { path: 'databases/**', risk: 'harmful' },
  access: { path: 'access/**', risk: 'harmful', secret: '/**/clickhouse/access/uuid/*' },
  zeroCopy: { path: 'zero_copy/**', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type ClickHouseZnode = keyof typeof ZNODES;
