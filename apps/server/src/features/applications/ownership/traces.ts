/** Children that are an application's by their name alone: default roots, and parts beside the recognised root. */
const NAMED_PARTS: readonly (readonly [kind: string, sign: string, ...others: string[]])[] = [
  ['clickhouse', 'clickhouse'],
  ['dubbo', 'dubbo', 'services'],
  ['flink', 'flink'],
  ['hdfs', 'hadoop-ha'],
  ['pulsar', 'managed-ledgers'],
  ['yarn', 'yarn-leader-election'],
  ['yarn', 'rmstore'],
  ['yarn', 'ZKRMStateRoot'],
];

/** Children that together mark their parent as an application's, also if it is stopped, damaged or at an unusual path. */
const MARKS: readonly (readonly [kind: string, ...children: string[]])[] = [
  ['bookkeeper', 'INSTANCEID', 'LAYOUT'],
  ['clickhouse', 'block_numbers', 'replicas'],
  ['clickhouse', 'max_log_ptr', 'replicas'],
  ['clickhouse', 'tables', 'task_queue'],
  ['dubbo', 'mapping', 'metadata'],
  ['dubbo', 'providers', 'configurators'],
  ['dubbo', 'providers', 'consumers'],
  ['elasticjob', 'config', 'instances', 'servers'],
  ['hbase', 'rs', 'splitWAL'],
  ['helix', 'IDEALSTATES', 'LIVEINSTANCES'],
  ['patroni', 'members', 'initialize'],
  ['pulsar', 'clusters', 'policies'],
];

/** Returns the kind of application for each child that is one's by its name. */
export function namedParts(names: ReadonlySet<string>): [part: string, kind: string][] {
  return NAMED_PARTS.filter(([, sign]) => names.has(sign)).flatMap(([kind, ...parts]) =>
    parts.map((part): [string, string] => [part, kind]),
  );
}

/** Returns the kinds of application whose marks are among these children. */
export function markedKinds(names: ReadonlySet<string>): string[] {
  return MARKS.filter(([, ...children]) => children.every((child) => names.has(child))).map(([kind]) => kind);
}
