import { orNull, type TreeReader } from '../../../tree/tree-reader.ts';

const sqlText = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

/**
 * Returns the statement that removes an inactive replica, or the counter of a partition without parts; null for any
 * other znode. Kafka's topics and Solr's collections get no command, because their znodes do not show if they are used.
 */
export async function clickhouseCommand(tree: TreeReader, path: string): Promise<string | null> {
  const [, table, folder, name] = /^(.+)\/(replicas|block_numbers)\/([^/]+)$/.exec(path) ?? [];
  if (table === undefined || name === undefined) return null;
  const replicas = orNull(await tree.children(`${table}/replicas`))?.children;
  if (replicas === undefined || orNull(await tree.stat(`${table}/block_numbers`)) === null) return null;
  if (folder === 'replicas') {
    const isInactive = (await tree.stat(`${path}/is_active`)) === 'NONODE';
    return isInactive ? `SYSTEM DROP REPLICA ${sqlText(name)} FROM ZKPATH ${sqlText(table)}` : null;
  }
  // A child is the lock of a running insert.
  if (orNull(await tree.stat(path))?.numChildren !== 0) return null;
  for (const replica of replicas) {
    const parts = orNull(await tree.children(`${table}/replicas/${replica}/parts`))?.children;
    if (parts === undefined || parts.some((part) => part.startsWith(`${name}_`))) return null;
  }
  return `ALTER TABLE db.table FORGET PARTITION ID ${sqlText(name)}`;
}
