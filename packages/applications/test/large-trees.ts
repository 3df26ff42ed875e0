import { clickhouseTable } from '../../../e2e/harness/large-applications.ts';
import { RecordedTree } from './recorded-tree.ts';

const padded = (at: number): string => String(at).padStart(4, '0');

/** Path of the n-th table below /clickhouse/tables. The first is ClickHouse's `default_replica_path`. */
export const LAYOUTS = {
  '{uuid}/{shard}': (at: number): string => `5f0c${padded(at)}-7d1e-4b52-9a3c-0e8f6d2b1a47/01`,
  '{database}/{table}/{shard}': (at: number): string => `db${at % 20}/t${padded(at)}/01`,
  '{shard}/{table}': (at: number): string => `01/t${padded(at)}`,
};

/** Creates the znodes of a ClickHouse cluster whose tables each have two active replicas with empty queues. */
export function clickhouseTree(root: string, tables: number, layout: (at: number) => string): RecordedTree {
  const tree = new RecordedTree({ [`${root}/task_queue/ddl`]: {} });
  for (let at = 0; at < tables; at += 1)
    for (const [path, , owner] of clickhouseTable(`${root}/tables/${layout(at)}`, ['ch-1', 'ch-2']))
      tree.add(path, owner === undefined ? {} : { session: owner.slice('ch-'.length) });
  return tree;
}
