import { joinPath } from '@vivarium/jute';
import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readKafka } from './read.ts';
import { zh } from './zh.ts';
import { type KafkaZnode, ZNODES } from './znodes.ts';

/** Kafka with ZooKeeper, up to 3.9. Paths and data are defined in core/src/main/scala/kafka/zk/ZkData.scala. */
export const kafka = {
  kind: 'kafka',
  name: 'Kafka',
  ruleIds: { copiesMissing: 'shrunk-isr' },
  // ZkData.scala defines all its top znodes.
  ownsOnlyParts: true,
  // Spring Cloud keeps its settings in /config too.
  unreadPaths:
    /^\/config\/(?!(brokers|changes|client-metrics|clients|cluster-links|groups|ips|topics|users)(\/|$))/,
  parts: [
    'admin',
    'brokers',
    'cluster',
    'config',
    'consumers',
    'controller',
    'controller_epoch',
    'delegation_token',
    'feature',
    'isr_change_notification',
    'kafka-acl',
    'kafka-acl-changes',
    'kafka-acl-extended',
    'kafka-acl-extended-changes',
    'latest_producer_id_block',
    'log_dir_event_notification',
    'migration',
  ],
  async recognise(root, names, tree) {
    if (!names.has('brokers')) return null;
    const parts = await tree.names(joinPath(root, 'brokers'));
    if (typeof parts === 'string' || !parts.includes('ids')) return null;
    return names.has('controller_epoch') && parts.includes('topics') ? 'certain' : 'probable';
  },
  read: readKafka,
  columns: {
    processes: { endpoints: 'text', rack: 'text' },
    units: { replicas: 'text', isr: 'text', epoch: 'count' },
  },
  znodes: ZNODES,
  texts: { en: en.texts, zh: zh.texts },
} satisfies Application<KafkaZnode>;
