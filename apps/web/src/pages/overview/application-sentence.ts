import type { ApplicationFacts, RoleHolder } from '@vivarium/contract';
import type { Translate } from '../../shared/i18n/language.ts';
import type { OverviewTranslate } from './en.ts';

/** Keys of messages that show a count. Each has an `.unknown` variant for a count that could not be read. */
type Counted = `app.${
  | 'brokers'
  | 'servers'
  | 'nodes'
  | 'collections'
  | 'regionServers'
  | 'standbys'
  | 'jobManagers'
  | 'jobs'
  | 'bookies'}`;
/**
 * Keys of messages that name the holder of a role, such as Kafka's controller. Each has a `.none` variant for a vacant
 * role, and an `.unknown` variant for a holder that could not be read.
 */
type Held = `app.${
  | 'controller'
  | 'overseer'
  | 'master'
  | 'nameNode'
  | 'resourceManager'
  | 'coordinator'
  | 'overlord'
  | 'leader'}`;

/**
 * Describes the state of an application that uses ZooKeeper, such as Kafka, in one sentence. If a value could not be
 * read, the sentence says so.
 */
export function applicationSentence(facts: ApplicationFacts, ct: OverviewTranslate, t: Translate): string {
  const counted = (key: Counted, n: number | null) => (n === null ? ct(`${key}.unknown`) : ct(key, { n }));
  const held = (key: Held, holder: RoleHolder) => {
    if (holder.is === 'held') return ct(key, { by: holder.by });
    return ct(holder.is === 'vacant' ? `${key}.none` : `${key}.unknown`);
  };
  const atLeast = (what: string, isPartial: boolean) => (isPartial ? ct('app.atLeast', { what }) : what);
  const parts = (): string[] => {
    switch (facts.kind) {
      case 'kafka':
        return [counted('app.brokers', facts.brokers), held('app.controller', facts.controller)];
      case 'clickhouse':
        return [counted('app.servers', facts.servers), replicas(facts, ct)];
      case 'solr':
        return [
          counted('app.nodes', facts.nodes),
          held('app.overseer', facts.overseer),
          counted('app.collections', facts.collections),
        ];
      case 'hbase':
        return [
          counted('app.regionServers', facts.regionServers),
          held('app.master', facts.master),
          counted('app.standbys', facts.standbys),
        ];
      case 'hdfs':
        return [held('app.nameNode', facts.active)];
      case 'yarn':
        return [held('app.resourceManager', facts.active)];
      case 'druid':
        return [
          counted('app.servers', facts.servers),
          held('app.coordinator', facts.coordinator),
          held('app.overlord', facts.overlord),
        ];
      case 'flink':
        return [
          counted('app.jobManagers', facts.jobManagers),
          held('app.leader', facts.leader),
          counted('app.jobs', facts.jobs),
        ];
      case 'pulsar':
        return [
          counted('app.brokers', facts.brokers),
          held('app.leader', facts.leader),
          ...(facts.bookies === null ? [] : [ct('app.bookies', { n: facts.bookies })]),
        ];
      case 'bookkeeper':
        return [
          counted('app.bookies', facts.bookies),
          ...((facts.readOnly ?? 0) === 0 ? [] : [ct('app.readOnly', { n: facts.readOnly ?? 0 })]),
        ];
      case 'dubbo':
        return [
          ct('app.services', { n: facts.services }),
          atLeast(ct('app.providers', { n: facts.providers }), facts.isPartial),
          ...(facts.consumers === null
            ? []
            : [atLeast(ct('app.consumers', { n: facts.consumers }), facts.isPartial)]),
        ];
      case 'discovery':
        return [
          ct('app.services', { n: facts.services }),
          atLeast(ct('app.instances', { n: facts.instances }), facts.isPartial),
        ];
      case 'group':
        return [ct('app.members', { n: facts.members })];
    }
  };
  return parts().join(t('between.clauses'));
}

function replicas(facts: Extract<ApplicationFacts, { kind: 'clickhouse' }>, ct: OverviewTranslate): string {
  const { inactive, replicas: all, tables, isPartial } = facts;
  const where = ct(isPartial ? 'app.tables.read' : 'app.tables', { n: tables });
  if (inactive === null) return ct('app.replicas.unknown', { where });
  return inactive === 0
    ? ct('app.replicas', { all, where })
    : ct('app.replicas.inactive', { n: inactive, all, where });
}
