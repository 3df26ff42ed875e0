import type { RecognisedFacts } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { applicationSentence } from '../../../src/shared/applications/application-text.ts';
import { en } from '../../../src/shared/applications/en.ts';
import { zh } from '../../../src/shared/applications/zh.ts';
import { translate } from '../../../src/shared/i18n/message.ts';

const by = (name: string) => ({ is: 'held', by: name }) as const;

it.each<[RecognisedFacts, string, string]>([
  [
    { kind: 'kafka', brokers: 12, controller: by('3'), topics: 4 },
    '12 brokers online, broker 3 is the controller',
    '12 个 broker 在线，broker 3 是 controller',
  ],
  [
    { kind: 'hdfs', active: by('nn1 (host-1)') },
    'nn1 (host-1) is the active NameNode',
    'nn1 (host-1) 是 active NameNode',
  ],
  [
    { kind: 'hdfs', active: { is: 'unknown', isMasked: true } },
    'active NameNode masked',
    'active NameNode 已隐藏',
  ],
  [{ kind: 'yarn', active: { is: 'vacant' } }, 'no active ResourceManager', '没有 active ResourceManager'],
  [
    { kind: 'druid', servers: 5, coordinator: by('d-1:8081'), overlord: { is: 'unknown' } },
    '5 servers online, d-1:8081 is the leading coordinator, leading overlord unknown',
    '5 台服务器在线，d-1:8081 是主 coordinator，主 overlord 未知',
  ],
  [
    { kind: 'flink', jobManagers: 2, leader: by('f-1:8081'), jobs: 1 },
    '2 JobManagers online, f-1:8081 leads, 1 Flink job',
    '2 个 JobManager 在线，f-1:8081 是 leader，1 个 Flink 作业',
  ],
  [
    { kind: 'pulsar', brokers: 3, leader: by('p-1:8080'), bookies: null },
    '3 brokers online, p-1:8080 leads',
    '3 个 broker 在线，p-1:8080 是 leader',
  ],
  [
    { kind: 'bookkeeper', bookies: 3, readOnly: 1 },
    '3 bookies online, 1 more bookie is read-only',
    '3 个 bookie 在线，另有 1 个只读 bookie',
  ],
  [
    { kind: 'dubbo', services: 80, providers: 9, consumers: 4, isPartial: true },
    '80 services, at least 9 providers online, at least 4 consumers online',
    '80 个服务，至少 9 个提供者在线，至少 4 个消费者在线',
  ],
  [
    { kind: 'discovery', services: 2, instances: 3, isPartial: false },
    '2 services, 3 instances online',
    '2 个服务，3 个实例在线',
  ],
  [
    { kind: 'solr', nodes: null, overseer: { is: 'vacant' }, collections: 0 },
    'number of Solr nodes unknown, no overseer, 0 collections',
    'Solr 节点数量未知，没有 overseer，0 个 collection',
  ],
  [
    { kind: 'hbase', regionServers: 1, master: by('0'), standbys: null },
    '1 region server online, 0 is the active master, number of standby masters unknown',
    '1 台 region server 在线，0 是 active master，备用 master 数量未知',
  ],
  [
    {
      kind: 'clickhouse',
      servers: 2,
      tables: 20,
      replicas: 40,
      inactive: 1,
      isPartial: true,
      tablesEstimate: 2_000,
    },
    'at least 2 servers online, 1 of 40 replicas inactive in the first 20 replicated tables, an estimated 2,000 tables in all',
    '至少 2 台服务器在线，前 20 张复制表的 40 个副本中有 1 个离线，估计共有 2,000 张表',
  ],
  [{ kind: 'group', members: 4 }, '4 group members', '4 个组成员'],
])('says in one sentence what %j does', (facts, english, chinese) => {
  expect(applicationSentence(facts, translate(en))).toBe(english);
  expect(applicationSentence(facts, translate(zh))).toBe(chinese);
});
