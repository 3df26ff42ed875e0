import type { FindingText } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { DruidZnode } from './znodes.ts';

const NOT_FOUND = 'Clients will no longer discover it.';

const election = (role: string) => () => ({
  is: `the ${role} leader election. The lowest sequence number wins.`,
  ifDeleted: `The leader may change, and two ${role}s may briefly act as leader.`,
});

const texts: ApplicationMessages<DruidZnode> = {
  process: ['server'],
  roles: {
    broker: {
      noun: 'broker',
      label: 'broker',
      impact: 'It will leave the Druid cluster, and routers will send queries to other brokers.',
    },
    coordinator: {
      noun: 'coordinator',
      label: 'Druid coordinator',
      impact: 'It will leave the Druid cluster.',
    },
    overlord: { noun: 'overlord', label: 'Druid overlord', impact: 'It will leave the Druid cluster.' },
    historical: {
      noun: 'Historical server',
      label: 'Druid Historical server',
      impact: 'It will leave the Druid cluster, and other servers will load its segments.',
    },
    middleManager: { noun: 'MiddleManager', label: 'MiddleManager', impact: 'It will stop receiving tasks.' },
    router: { noun: 'router', label: 'Druid router', impact: NOT_FOUND },
    server: { noun: 'server', label: 'Druid server', impact: NOT_FOUND },
  },
  leaders: { coordinator: 'leading coordinator', overlord: 'leading overlord' },
  advice: {
    gone: () => ({
      consequence: 'Queries and ingestion are failing.',
      fix: 'Check that the Druid services are running. If they are, check their logs to see why they cannot reach ZooKeeper.',
    }),
    noLeader: ({ leader: { role } }) => ({
      consequence:
        role === 'coordinator'
          ? 'New segments are not being loaded, and segments from a failed server will not be replaced.'
          : 'Ingestion tasks cannot be submitted or started.',
      fix: `Check that ${role === 'coordinator' ? 'a coordinator' : 'an overlord'} is running. If one is, check its log and its connection to the metadata database.`,
    }),
    backlog: () => ({
      consequence: 'These segments cannot be queried on that server yet.',
      fix: 'Check that Historical server’s log, its segment cache, and deep storage.',
    }),
  },
  znodes: {
    root: () => ({
      is: 'the cluster’s live servers and leader elections. Persistent state is stored in the metadata database.',
      ifDeleted: 'Queries and tasks may fail until all services are restarted.',
    }),
    server: ({ role, server }) => ({
      is: `the registration of ${server} as ${role}.`,
      ifDeleted: 'The other services consider this server offline until it announces itself again.',
    }),
    coordinators: election('coordinator'),
    overlords: election('overlord'),
    announcements: () => ({
      is: 'the servers that serve segments.',
      ifDeleted: 'Brokers that use this list stop querying these servers, so results may be incomplete.',
    }),
    segments: () => ({
      is: 'the segments that each server serves.',
      ifDeleted: 'Brokers that use this list do not see these segments, so results may be incomplete.',
    }),
    loadQueue: () => ({
      is: 'requests to load and drop segments. Written by the coordinator.',
      ifDeleted:
        'The coordinator considers these requests complete until its next run finds the segments missing.',
    }),
    indexer: () => ({
      is: 'the workers, their tasks, and the status of each task.',
      ifDeleted: 'The overlord may treat running tasks as failed.',
    }),
  },
};

const SOURCE = 'children of internal-discovery';

export const en = {
  texts,
  none: {
    broker: {
      text: 'no broker is running',
      evidence: 'Other servers are registered, but none of them is a broker.',
      source: SOURCE,
      consequence: 'Queries are failing.',
      fix: 'Check that a broker is running. A broker registers only after it has loaded the segment list.',
    } as FindingText,
    historical: {
      text: 'no Historical server is running',
      evidence: 'Other servers are registered, but none of them is a Historical server.',
      source: SOURCE,
      consequence:
        'Queries are missing all published segments, and ingestion tasks cannot hand off their segments.',
      fix: 'Check that a Historical server is running. It registers only after it has loaded its cached segments.',
    } as FindingText,
  },
};
