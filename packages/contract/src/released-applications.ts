import type { RecognisedApplication, RecognisedApplications, RoleHolder } from './applications.ts';

type Count = number | null;

/** The facts of the applications that release 48787fe recognises, for programs that narrow them by `kind`. */
export type ApplicationFacts =
  | { kind: 'kafka'; brokers: Count; controller: RoleHolder; topics: Count }
  | {
      kind: 'clickhouse';
      servers: Count;
      tables: number;
      replicas: number;
      inactive: Count;
      isPartial: boolean;
    }
  | { kind: 'solr'; nodes: Count; overseer: RoleHolder; collections: Count }
  | { kind: 'hbase'; regionServers: Count; master: RoleHolder; standbys: Count }
  | { kind: 'hdfs'; active: RoleHolder }
  | { kind: 'yarn'; active: RoleHolder }
  | { kind: 'druid'; servers: Count; coordinator: RoleHolder; overlord: RoleHolder }
  | { kind: 'flink'; jobManagers: Count; leader: RoleHolder; jobs: Count }
  | { kind: 'pulsar'; brokers: Count; leader: RoleHolder; bookies: Count }
  | { kind: 'bookkeeper'; bookies: Count; readOnly: Count }
  | { kind: 'dubbo'; services: number; providers: number; consumers: Count; isPartial: boolean }
  | { kind: 'discovery'; services: number; instances: number; isPartial: boolean }
  | { kind: 'group'; members: number };

export type ApplicationView = Omit<RecognisedApplication, 'facts'> & { facts: ApplicationFacts };
export type ApplicationList = Omit<RecognisedApplications, 'applications'> & {
  applications: ApplicationView[];
};
