import type { Message } from '../i18n/message.ts';
import { count } from '../i18n/plural.ts';
import type { en } from './en.ts';
import { MASKED, VACANT, type Value } from './fact-values.ts';

/** Joins words with a space, except between two Chinese characters. */
const words = (...parts: string[]): string => parts.join(' ').replace(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, '');
const clauses = (...parts: (string | null)[]): string => parts.filter((part) => part !== null).join('，');
const counted = (n: Value, noun: string, unit = '个'): string =>
  n === undefined ? words(noun, '数量未知') : words(count(n), unit, noun);
const online = (n: Value, noun: string, unit = '个'): string =>
  n === undefined ? counted(n, noun) : words(counted(n, noun, unit), '在线');
const atLeast = (isPartial: Value, what: string): string => (isPartial ? `至少 ${what}` : what);

function holder(by: Value, role: string, who = by): string {
  if (by === undefined) return words(role, '未知');
  if (by === MASKED) return words(role, '已隐藏');
  return by === VACANT ? words('没有', role) : `${who} ${words('是', role)}`;
}

function replicaState(replicas: Value, inactive: Value, where: string): string {
  if (inactive === undefined) return `${where}的副本状态未知`;
  const all = `${where}的 ${count(replicas)} 个副本`;
  return inactive === 0 ? `${all}均在线` : `${all}中有 ${count(inactive)} 个离线`;
}

const takeOver = (isAlone: boolean): string => (isAlone ? '且没有备用节点可以接管。' : '由备用节点接管。');

export const zh: Record<keyof typeof en, Message> = {
  probably: ({ role }) => `可能是 ${role}`,
  probableImpact: ({ text }) => `可能的影响：${text}`,

  'kind.kafka': 'Kafka',
  'state.kafka': ({ brokers, controller, isKraft, isMigrationLeft }) =>
    isKraft
      ? clauses(
          brokers ? '正在迁移到 KRaft' : '正在或已经迁移到 KRaft',
          holder(controller, 'KRaft controller', `节点 ${controller}`),
          brokers === undefined ? null : `${counted(brokers, 'broker')} 处于 ZooKeeper 模式`,
        )
      : clauses(
          online(brokers, 'broker'),
          holder(controller, 'controller', `broker ${controller}`),
          isMigrationLeft ? '从 KRaft 回滚后遗留了 migration 节点' : null,
        ),
  'role.broker': ({ name }) => `broker ${name}`,
  'impact.broker': ({ who, name, kind, controller }) => {
    if (kind === 'pulsar') return `${who} 会离开集群，其 topic 会转移到其他 broker。`;
    const then = controller === name ? '它是 controller，该角色会由另一个 broker 接任。' : '';
    return `${who} 会离开集群，其分区由持有副本的其他 broker 接管。${then}`;
  },

  'kind.clickhouse': 'ClickHouse',
  'state.clickhouse': ({ servers, tables, replicas, inactive, isPartial, tablesEstimate }) =>
    clauses(
      atLeast(servers === undefined ? 0 : isPartial, online(servers, '服务器', '台')),
      replicaState(replicas, inactive, (isPartial ? '前 ' : '') + counted(tables, '复制表', '张')),
      tablesEstimate === undefined ? null : `估计共有 ${count(tablesEstimate)} 张表`,
    ),
  'role.replica': ({ name }) => `ClickHouse ${name}`,
  'impact.replica': ({ who, n }) =>
    `${who} ${Number(n) === 0 ? '的复制表' : `上的 ${n} 张表`}会变为只读，直到它重新连接。`,

  'kind.solr': 'Solr',
  'state.solr': ({ nodes, overseer, collections }) =>
    clauses(online(nodes, 'Solr 节点'), holder(overseer, 'overseer'), counted(collections, 'collection')),
  'role.node': ({ name }) => `Solr ${name}`,
  'impact.node': ({ who }) =>
    `${who} 会离开集群（从 live_nodes 中移除），以它为 leader 的分片会由其他副本接管。`,

  'kind.hbase': 'HBase',
  'state.hbase': ({ regionServers, master, standbys }) =>
    clauses(
      online(regionServers, 'region server', '台'),
      holder(master, 'active master'),
      counted(standbys, '备用 master'),
    ),
  'role.master': ({ name }) => `HBase master ${name}`,
  'impact.master': ({ who, standbys }) => `${who} 不再是 active master，${takeOver(standbys === 0)}`,
  'role.standby': ({ name }) => `备用 HBase master ${name}`,
  'impact.standby': ({ who }) => `${who} 将无法接管。当前的 master 不受影响。`,
  'role.regionServer': ({ name }) => `HBase region server ${name}`,
  'impact.regionServer': ({ who }) => `${who} 会被视为已宕机，master 会把它的 region 移到其他服务器。`,

  'kind.hdfs': 'HDFS',
  'state.hdfs': ({ active }) => holder(active, 'active NameNode'),
  'role.nameNode': ({ name }) => `NameNode ${name}`,
  'impact.nameNode': ({ who }) => `${who} 不再是 active，由备用 NameNode 接管。`,

  'kind.yarn': 'YARN',
  'state.yarn': ({ active }) => holder(active, 'active ResourceManager'),
  'role.resourceManager': ({ name }) => `ResourceManager ${name}`,
  'impact.resourceManager': ({ who }) => `${who} 不再是 active，由备用 ResourceManager 接管。`,

  'kind.druid': 'Druid',
  'state.druid': ({ servers, coordinator, overlord }) =>
    clauses(
      online(servers, '服务器', '台'),
      holder(coordinator, '主 coordinator'),
      holder(overlord, '主 overlord'),
    ),
  'role.coordinator': ({ name }) => `Druid coordinator ${name}`,
  'impact.coordinator': ({ who }) => `${who} 会离开 Druid。如有其他 coordinator，则由其接管。`,
  'role.overlord': ({ name }) => `Druid overlord ${name}`,
  'impact.overlord': ({ who }) => `${who} 会离开 Druid。如有其他 overlord，则由其接管。`,
  'role.historical': ({ name }) => `Druid Historical 服务器 ${name}`,
  'impact.historical': ({ who }) => `${who} 会离开 Druid，它的 segment 由其他服务器加载。`,
  'role.middleManager': ({ name }) => `MiddleManager ${name}`,
  'impact.middleManager': ({ who }) => `${who} 不再接收新任务。`,
  'role.router': ({ name }) => `Druid router ${name}`,
  'impact.router': ({ who }) => `客户端将无法发现 ${who}。`,
  'role.server': ({ name }) => `Druid 服务器 ${name}`,
  'impact.server': ({ who }) => `客户端将无法发现${who}。`,

  'kind.flink': 'Flink',
  'state.flink': ({ jobManagers, leader, jobs }) =>
    clauses(online(jobManagers, 'JobManager'), holder(leader, 'leader'), counted(jobs, 'Flink 作业')),
  'role.jobManager': ({ name }) => `JobManager ${name}`,
  'impact.jobManager': ({ who, jobManagers }) =>
    `${who} 不再是 active JobManager，${takeOver(jobManagers === 1)}`,
  'role.standbyJobManager': '备用 JobManager',
  'impact.standbyJobManager': '这个备用 JobManager 将无法接管。运行中的作业不受影响。',

  'kind.pulsar': 'Pulsar',
  'state.pulsar': ({ brokers, leader, bookies }) =>
    clauses(
      online(brokers, 'broker'),
      holder(leader, 'leader'),
      bookies === undefined ? null : online(bookies, 'bookie'),
    ),

  'kind.bookkeeper': 'BookKeeper',
  'state.bookkeeper': ({ bookies, readOnly }) =>
    clauses(online(bookies, 'bookie'), readOnly ? `另有 ${counted(readOnly, '只读 bookie')}` : null),
  'role.bookie': ({ name }) => `bookie ${name}`,
  'impact.bookie': ({ who }) => `${who} 会被视为故障，写入方会改用其他 bookie。`,

  'kind.dubbo': 'Dubbo',
  'state.dubbo': ({ services, providers, consumers, isPartial }) =>
    clauses(
      counted(services, '服务'),
      atLeast(isPartial, online(providers, '提供者')),
      consumers === undefined ? null : atLeast(isPartial, online(consumers, '消费者')),
    ),
  'role.provider': ({ name }) => `Dubbo 提供者 ${name}`,
  'impact.provider': ({ who }) => `消费者不再调用${who}。`,
  'role.consumer': ({ name }) => `Dubbo 消费者 ${name}`,
  'impact.consumer': ({ who }) => `${who} 会被注销。提供者不受影响。`,

  'kind.discovery': '服务发现',
  'state.discovery': ({ services, instances, isPartial }) =>
    clauses(counted(services, '服务'), atLeast(isPartial, online(instances, '实例'))),
  'role.instance': ({ name }) => `服务 ${name} 的实例`,
  'impact.instance': ({ who }) => `客户端将无法发现 ${who}。`,

  'kind.group': '组成员管理',
  'state.group': ({ members }) => counted(members, '组成员'),
  'role.member': ({ name }) => `组成员 ${name}`,
  'impact.member': ({ who }) => `${who} 会离开该组。`,
};
