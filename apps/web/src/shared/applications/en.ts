import type { Catalogue } from '../i18n/message.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

export const en = {
  probably: ({ role }) => `probably ${role}`,
  'kind.kafka': 'Kafka',
  'kind.clickhouse': 'ClickHouse',
  'kind.solr': 'Solr',
  'kind.hbase': 'HBase',
  'kind.hdfs': 'HDFS',
  'kind.yarn': 'YARN',
  'kind.druid': 'Druid',
  'kind.flink': 'Flink',
  'kind.pulsar': 'Pulsar',
  'kind.bookkeeper': 'BookKeeper',
  'kind.dubbo': 'Dubbo',
  'kind.discovery': 'Service discovery',
  'kind.group': 'Group membership',
  'role.broker': ({ name }) => `broker ${name}`,
  'role.replica': ({ name }) => `ClickHouse ${name}`,
  'role.node': ({ name }) => `Solr ${name}`,
  'role.master': ({ name }) => `HBase master ${name}`,
  'role.standby': ({ name }) => `standby HBase master ${name}`,
  'role.regionServer': ({ name }) => `HBase region server ${name}`,
  'role.nameNode': ({ name }) => `NameNode ${name}`,
  'role.resourceManager': ({ name }) => `ResourceManager ${name}`,
  'role.coordinator': ({ name }) => `Druid coordinator ${name}`,
  'role.overlord': ({ name }) => `Druid overlord ${name}`,
  'role.historical': ({ name }) => `Druid Historical server ${name}`,
  'role.middleManager': ({ name }) => `MiddleManager ${name}`,
  'role.router': ({ name }) => `Druid router ${name}`,
  'role.server': ({ name }) => `Druid server ${name}`,
  'role.jobManager': ({ name }) => `JobManager ${name}`,
  'role.standbyJobManager': 'standby JobManager',
  'role.bookie': ({ name }) => `bookie ${name}`,
  'role.provider': ({ name }) => `Dubbo provider ${name}`,
  'role.consumer': ({ name }) => `Dubbo consumer ${name}`,
  'role.instance': ({ name }) => `instance of service ${name}`,
  'role.member': ({ name }) => `group member ${name}`,
} satisfies Catalogue;

export const useApplicationTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ApplicationTranslate = TranslateArea<typeof en>;
