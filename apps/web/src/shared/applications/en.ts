import { capital } from '../i18n/capital.ts';
import type { Catalogue } from '../i18n/message.ts';
import { count, many } from '../i18n/plural.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';
import { MASKED, VACANT, type Value } from './fact-values.ts';

const clauses = (...parts: (string | null)[]): string => parts.filter((part) => part !== null).join(', ');
const counted = (n: Value, noun: string): string =>
  n === undefined ? `number of ${noun}s unknown` : many(n, noun, `${noun}s`);
const online = (n: Value, noun: string): string => counted(n, noun) + (n === undefined ? '' : ' online');
const atLeast = (isPartial: Value, what: string): string => (isPartial ? `at least ${what}` : what);

function holder(by: Value, role: string, held = `${by} is the ${role}`): string {
  if (by === undefined) return `${role} unknown`;
  if (by === MASKED) return `${role} masked`;
  return by === VACANT ? `no ${role}` : held;
}

function replicaState(replicas: Value, inactive: Value, where: string): string {
  if (inactive === undefined) return `replica state unknown for ${where}`;
  const all = counted(replicas, 'replica');
  return inactive === 0 ? `${all} active in ${where}` : `${count(inactive)} of ${all} inactive in ${where}`;
}

const takeOver = (isAlone: boolean): string =>
  isAlone ? 'There is no standby to take over.' : 'A standby takes over.';

/**
 * Each kind of application has a name (`kind.`) and a sentence (`state.`). Each role of a session has a name (`role.`)
 * and the effect of ending the session (`impact.`). Sentences and effects receive the application's `factValues`.
 */
export const en = {
  probably: ({ role }) => `probably ${role}`,
  probableImpact: ({ text }) => `Probably: ${text}`,

  'kind.kafka': 'Kafka',
  'state.kafka': ({ brokers, controller, isKraft, isMigrationLeft }) =>
    isKraft
      ? clauses(
          brokers ? 'migrating to KRaft' : 'migrating or migrated to KRaft',
          holder(controller, 'KRaft controller', `node ${controller} is the KRaft controller`),
          brokers === undefined ? null : `${counted(brokers, 'broker')} in ZooKeeper mode`,
        )
      : clauses(
          online(brokers, 'broker'),
          holder(controller, 'controller', `broker ${controller} is the controller`),
          isMigrationLeft ? 'a rollback from KRaft left the znode “migration” behind' : null,
        ),
  'role.broker': ({ name }) => `broker ${name}`,
  'impact.broker': ({ who, name, kind, controller }) => {
    if (kind === 'pulsar') return `${capital(who)} leaves the cluster. Its topics move to other brokers.`;
    const then = controller === name ? ' It is the controller, so another broker takes over that role.' : '';
    return `${capital(who)} leaves the cluster. Its partitions are taken over by brokers that have a replica.${then}`;
  },

  'kind.clickhouse': 'ClickHouse',
  'state.clickhouse': ({ servers, tables, replicas, inactive, isPartial, tablesEstimate }) =>
    clauses(
      atLeast(servers === undefined ? 0 : isPartial, online(servers, 'server')),
      replicaState(replicas, inactive, (isPartial ? 'the first ' : '') + counted(tables, 'replicated table')),
      tablesEstimate === undefined ? null : `an estimated ${many(tablesEstimate, 'table', 'tables')} in all`,
    ),
  'role.replica': ({ name }) => `ClickHouse ${name}`,
  'impact.replica': ({ who, n }) =>
    `${capital(who)} becomes read-only${Number(n) === 0 ? '' : ` for ${many(n, 'table', 'tables')}`} until it reconnects.`,

  'kind.solr': 'Solr',
  'state.solr': ({ nodes, overseer, collections }) =>
    clauses(online(nodes, 'Solr node'), holder(overseer, 'overseer'), counted(collections, 'collection')),
  'role.node': ({ name }) => `Solr ${name}`,
  'impact.node': ({ who }) =>
    `${capital(who)} leaves the cluster (it is removed from live_nodes). Other replicas take over the shards that it leads.`,

  'kind.hbase': 'HBase',
  'state.hbase': ({ regionServers, master, standbys }) =>
    clauses(
      online(regionServers, 'region server'),
      holder(master, 'active master'),
      counted(standbys, 'standby master'),
    ),
  'role.master': ({ name }) => `HBase master ${name}`,
  'impact.master': ({ who, standbys }) =>
    `${capital(who)} is no longer the active master. ${takeOver(standbys === 0)}`,
  'role.standby': ({ name }) => `standby HBase master ${name}`,
  'impact.standby': ({ who }) =>
    `${capital(who)} can no longer take over. The active master is not affected.`,
  'role.regionServer': ({ name }) => `HBase region server ${name}`,
  'impact.regionServer': ({ who }) =>
    `${capital(who)} counts as dead. The master moves its regions to other servers.`,

  'kind.hdfs': 'HDFS',
  'state.hdfs': ({ active }) => holder(active, 'active NameNode'),
  'role.nameNode': ({ name }) => `NameNode ${name}`,
  'impact.nameNode': ({ who }) => `${capital(who)} is no longer active. A standby NameNode takes over.`,

  'kind.yarn': 'YARN',
  'state.yarn': ({ active }) => holder(active, 'active ResourceManager'),
  'role.resourceManager': ({ name }) => `ResourceManager ${name}`,
  'impact.resourceManager': ({ who }) =>
    `${capital(who)} is no longer active. A standby ResourceManager takes over.`,

  'kind.druid': 'Druid',
  'state.druid': ({ servers, coordinator, overlord }) =>
    clauses(
      online(servers, 'server'),
      holder(coordinator, 'leading coordinator'),
      holder(overlord, 'leading overlord'),
    ),
  'role.coordinator': ({ name }) => `Druid coordinator ${name}`,
  'impact.coordinator': ({ who }) =>
    `${capital(who)} leaves Druid. Another coordinator takes over if there is one.`,
  'role.overlord': ({ name }) => `Druid overlord ${name}`,
  'impact.overlord': ({ who }) =>
    `${capital(who)} leaves Druid. Another overlord takes over if there is one.`,
  'role.historical': ({ name }) => `Druid Historical server ${name}`,
  'impact.historical': ({ who }) => `${capital(who)} leaves Druid. Other servers load its segments.`,
  'role.middleManager': ({ name }) => `MiddleManager ${name}`,
  'impact.middleManager': ({ who }) => `${capital(who)} gets no more tasks.`,
  'role.router': ({ name }) => `Druid router ${name}`,
  'impact.router': ({ who }) => `Clients no longer find ${who}.`,
  'role.server': ({ name }) => `Druid server ${name}`,
  'impact.server': ({ who }) => `Clients no longer find ${who}.`,

  'kind.flink': 'Flink',
  'state.flink': ({ jobManagers, leader, jobs }) =>
    clauses(
      online(jobManagers, 'JobManager'),
      holder(leader, 'leader', `${leader} leads`),
      counted(jobs, 'Flink job'),
    ),
  'role.jobManager': ({ name }) => `JobManager ${name}`,
  'impact.jobManager': ({ who, jobManagers }) =>
    `${capital(who)} is no longer the active JobManager. ${takeOver(jobManagers === 1)}`,
  'role.standbyJobManager': 'standby JobManager',
  'impact.standbyJobManager':
    'This standby JobManager can no longer take over. Running jobs are not affected.',

  'kind.pulsar': 'Pulsar',
  'state.pulsar': ({ brokers, leader, bookies }) =>
    clauses(
      online(brokers, 'broker'),
      holder(leader, 'leader', `${leader} leads`),
      bookies === undefined ? null : online(bookies, 'bookie'),
    ),

  'kind.bookkeeper': 'BookKeeper',
  'state.bookkeeper': ({ bookies, readOnly }) =>
    clauses(
      online(bookies, 'bookie'),
      readOnly ? `${many(readOnly, 'more bookie is', 'more bookies are')} read-only` : null,
    ),
  'role.bookie': ({ name }) => `bookie ${name}`,
  'impact.bookie': ({ who }) => `${capital(who)} counts as failed. Writers choose other bookies.`,

  'kind.dubbo': 'Dubbo',
  'state.dubbo': ({ services, providers, consumers, isPartial }) =>
    clauses(
      counted(services, 'service'),
      atLeast(isPartial, online(providers, 'provider')),
      consumers === undefined ? null : atLeast(isPartial, online(consumers, 'consumer')),
    ),
  'role.provider': ({ name }) => `Dubbo provider ${name}`,
  'impact.provider': ({ who }) => `Consumers no longer call ${who}.`,
  'role.consumer': ({ name }) => `Dubbo consumer ${name}`,
  'impact.consumer': ({ who }) => `${capital(who)} is no longer registered. Providers are not affected.`,

  'kind.discovery': 'Service discovery',
  'state.discovery': ({ services, instances, isPartial }) =>
    clauses(counted(services, 'service'), atLeast(isPartial, online(instances, 'instance'))),
  'role.instance': ({ name }) => `instance of service ${name}`,
  'impact.instance': ({ who }) => `Clients no longer find this ${who}.`,

  'kind.group': 'Group membership',
  'state.group': ({ members }) => counted(members, 'group member'),
  'role.member': ({ name }) => `group member ${name}`,
  'impact.member': ({ who }) => `${capital(who)} leaves the group.`,
} satisfies Catalogue;

export const useApplicationTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ApplicationTranslate = TranslateArea<typeof en>;
