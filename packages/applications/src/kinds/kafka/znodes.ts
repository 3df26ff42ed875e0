import type { ZnodeKind } from '../../application.ts';
import { deleteTopic } from './commands.ts';
import { onlyMinInSync } from './settings.ts';

/** The secrets are Kafka's own `SensitiveRootPaths` (ZkData.scala). */
export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  broker: { path: 'brokers/ids/:id', risk: 'harmful' },
  brokers: { path: 'brokers/ids', risk: 'harmful' },
  topics: { path: 'brokers/topics', risk: 'harmful' },
  topic: { path: 'brokers/topics/:topic', risk: 'harmful', command: ({ topic = '' }) => deleteTopic(topic) },
  partition: { path: 'brokers/topics/:topic/partitions/:partition/**', risk: 'harmful' },
  controller: { path: 'controller', risk: 'harmful' },
  epoch: { path: 'controller_epoch', risk: 'harmful' },
  clusterId: { path: 'cluster/**', risk: 'harmful' },
  deletion: { path: 'admin/delete_topics/:topic', risk: 'harmful' },
  reassignment: { path: 'admin/reassign_partitions', risk: 'harmful' },
  topicConfig: { path: 'config/topics/:topic', risk: 'harmful' },
  user: { path: 'config/users/:user/**', risk: 'harmful', secret: '/**/config/users/*' },
  brokerConfig: {
    path: 'config/brokers/:id',
    risk: 'harmful',
    secret: '/**/config/brokers/*',
    redact: onlyMinInSync,
  },
  token: { path: 'delegation_token/tokens/*', risk: 'harmful', secret: '/**/delegation_token/tokens/*' },
  acls: { path: 'kafka-acl/**', risk: 'harmful' },
  prefixedAcls: { path: 'kafka-acl-extended/**', risk: 'harmful' },
  producerIds: { path: 'latest_producer_id_block', risk: 'harmful' },
  consumerGroup: { path: 'consumers/:group/**', risk: 'harmful' },
  migration: { path: 'migration', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type KafkaZnode = keyof typeof ZNODES;
