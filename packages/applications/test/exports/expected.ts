export const HEALTHY = [
  'bookkeeper',
  'discovery',
  'dubbo',
  'dubbo-application-level',
  'elasticjob',
  'flink',
  'hbase',
  'hdfs',
  'helix',
  'patroni',
  'solr',
  'solr-per-replica-state',
  'yarn',
];

/** The rule of each broken tree's worst finding, and something that its findings must name. */
export const BROKEN: Readonly<Record<string, readonly [rule: string, named: RegExp]>> = {
  'bookkeeper-underreplicated': ['application-backlog', /ledger/],
  'discovery-out-of-service': ['application-unit-down', /billing/],
  'dubbo-mapping-missing': ['application-no-provider', /mapping/],
  'dubbo-version-mismatch': ['application-no-provider', /1\.0\.0.*2\.0\.0/],
  'elasticjob-disabled': ['application-unit-down', /invoices/],
  'flink-stale-job-graph': ['application-gone', /submittedJobGraph/],
  'hbase-no-master': ['application-no-leader', /master/],
  'hbase-replication-backlog': ['application-backlog', /\bdr\b.*disabled/i],
  'hdfs-fencing-fails': ['application-no-leader', /nn2.*nn1/],
  'helix-no-controller': ['application-no-leader', /controller/],
  'patroni-no-leader': ['application-no-leader', /pg1/],
  'patroni-paused': ['application-failover-off', /pause/],
  'solr-replica-down': ['application-copies-missing', /26102/],
  'solr-shard-without-leader': ['application-unit-down', /26101/],
  'yarn-no-active': ['application-no-leader', /ResourceManager/],
};
