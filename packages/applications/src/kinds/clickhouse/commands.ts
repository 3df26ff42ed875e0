import { namesBelow } from '../../model/reading.ts';
import { MANY_NAMES, type TreeSample } from '../../model/tree-sample.ts';

const sqlText = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

export const SHOW_QUEUE = 'SELECT table, type, num_tries, last_exception FROM system.replication_queue';
export const SHOW_READ_ONLY =
  'SELECT database, table, is_session_expired, zookeeper_exception FROM system.replicas WHERE is_readonly';
export const SHOW_DDL =
  "SELECT entry, host, status, query FROM system.distributed_ddl_queue WHERE status != 'Finished'";
export const SHOW_LOST =
  'SELECT database, table, lost_part_count FROM system.replicas WHERE lost_part_count > 0';

/** Says whether active replicas list every part of this one. Otherwise it may have the only copy of some rows. */
async function isCopied(replica: string, all: readonly string[], tree: TreeSample): Promise<boolean> {
  const copied = new Set<string>();
  for (const other of all)
    if (typeof (await tree.node(`${other}/is_active`)) !== 'string')
      for (const part of (await namesBelow(tree, `${other}/parts`)) ?? []) copied.add(part);
  return (await namesBelow(tree, `${replica}/parts`))?.every((part) => copied.has(part)) === true;
}

/** Returns the statement that removes a replica that is not needed, or the counter of a partition without parts. */
export async function removalOf(path: string, tree: TreeSample): Promise<string | null> {
  const [, table, folder, name] = /^(.+)\/(replicas|block_numbers)\/([^/]+)$/.exec(path) ?? [];
  if (table === undefined || name === undefined) return null;
  const replicas = await tree.names(`${table}/replicas`);
  if (typeof replicas === 'string' || typeof (await tree.node(`${table}/block_numbers`)) === 'string')
    return null;
  if (folder === 'replicas') {
    const isInactive = (await tree.node(`${path}/is_active`)) === 'absent';
    const isSafe =
      isInactive &&
      (await isCopied(
        path,
        replicas.map((each) => `${table}/replicas/${each}`),
        tree,
      ));
    return isSafe ? `SYSTEM DROP REPLICA ${sqlText(name)} FROM ZKPATH ${sqlText(table)}` : null;
  }
  const counter = await tree.node(path);
  // A child is the lock of a running insert.
  if (typeof counter === 'string' || counter.childCount > 0) return null;
  for (const replica of replicas) {
    const parts = await tree.names(`${table}/replicas/${replica}/parts`, MANY_NAMES);
    if (typeof parts === 'string' || parts.some((part) => part.startsWith(`${name}_`))) return null;
  }
  return `ALTER TABLE db.table FORGET PARTITION ID ${sqlText(name)}`;
}
