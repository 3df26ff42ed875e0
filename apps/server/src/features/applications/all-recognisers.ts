import { bookkeeper } from './bookkeeper.ts';
import { clickhouse } from './clickhouse.ts';
import { druid } from './druid.ts';
import { dubbo } from './dubbo.ts';
import { flink } from './flink.ts';
import { group } from './group.ts';
import { hadoop } from './hadoop.ts';
import { hbase } from './hbase.ts';
import { kafka } from './kafka.ts';
import { pulsar } from './pulsar.ts';
import type { Recogniser } from './recogniser.ts';
import { serviceDiscovery } from './service-discovery.ts';
import { solr } from './solr.ts';

/** Recognisers that detect an application by the names of a znode's children. Several can match the same znode. */
export const RECOGNISERS = [
  kafka,
  clickhouse,
  solr,
  hbase,
  hadoop,
  druid,
  flink,
  pulsar,
  bookkeeper,
] satisfies Recogniser[];

/** Roles whose clients are named after the data of their znode. A mask applies to their stored names too. */
export const NAMED_BY_DATA: ReadonlySet<string> = new Set([
  'jobManager',
  'master',
  'nameNode',
  'resourceManager',
]);

/** Fallback recognisers, which read a few nodes below the candidate root. Each runs only if no earlier one matched. */
export const GENERAL_RECOGNISERS = [dubbo, serviceDiscovery, group] satisfies Recogniser[];
