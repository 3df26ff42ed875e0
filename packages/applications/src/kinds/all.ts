import type { Application } from '../application.ts';
import { bookkeeper } from './bookkeeper/bookkeeper.ts';
import { clickhouse } from './clickhouse/clickhouse.ts';
import { discovery } from './discovery/discovery.ts';
import { druid } from './druid/druid.ts';
import { dubbo } from './dubbo/dubbo.ts';
import { elasticjob } from './elasticjob/elasticjob.ts';
import { flink } from './flink/flink.ts';
import { group } from './group/group.ts';
import { hbase } from './hbase/hbase.ts';
import { hdfs } from './hdfs/hdfs.ts';
import { helix } from './helix/helix.ts';
import { kafka } from './kafka/kafka.ts';
import { patroni } from './patroni/patroni.ts';
import { pulsar } from './pulsar/pulsar.ts';
import { solr } from './solr/solr.ts';
import { storm } from './storm/storm.ts';
import { yarn } from './yarn/yarn.ts';

/** Every kind that is recognised by its znodes. Of the general ones, which come last, the first match wins. */
export const APPLICATIONS: readonly Application[] = [
  kafka,
  clickhouse,
  solr,
  hbase,
  hdfs,
  yarn,
  druid,
  flink,
  pulsar,
  bookkeeper,
  patroni,
  helix,
  storm,
  dubbo,
  discovery,
  elasticjob,
  group,
];
