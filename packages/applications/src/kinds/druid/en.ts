import type { FindingText } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { DruidZnode } from './znodes.ts';

const NOT_FOUND = 'Clients no longer find it.';

const election = (role: string) => () => ({
  is: `the election of the leading ${role}. The lowest number leads.`,
  ifDeleted: `The leader can change, and two ${role}s may lead for a moment.`,
});

const texts: ApplicationMessages<DruidZnode> = {
  process: ['server'],
  roles: {
    broker: {
      noun: 'broker',
      label: 'broker',
      impact: 'It leaves Druid. Routers send their queries to other brokers.',
    },
    coordinator: { noun: 'coordinator', label: 'Druid coordinator', impact: 'It leaves Druid.' },
    overlord: { noun: 'overlord', label: 'Druid overlord', impact: 'It leaves Druid.' },
    historical: {
      noun: 'Historical server',
      label: 'Druid Historical server',
      impact: 'It leaves Druid. Other servers load its segments.',
    },
    middleManager: { noun: 'MiddleManager', label: 'MiddleManager', impact: 'It gets no more tasks.' },
    router: { noun: 'router', label: 'Druid router', impact: NOT_FOUND },
    server: { noun: 'server', label: 'Druid server', impact: NOT_FOUND },
  },
  leaders: { coordinator: 'leading coordinator', overlord: 'leading overlord' },
  advice: {
    gone: () => ({
      consequence: 'Queries and ingestion fail.',
      fix: 'The Druid services should run. If they do, look in their logs for why they cannot reach ZooKeeper.',
    }),
    noLeader: ({ leader: { role } }) => ({
      consequence:
        role === 'coordinator'
          ? 'New segments are not loaded, and those of a failed server are not replaced.'
          : 'No ingestion task is accepted or started.',
      fix: `${role === 'coordinator' ? 'A coordinator' : 'An overlord'} should run. If one does, read its log, and check that it reaches the metadata database.`,
    }),
    backlog: () => ({
      consequence: 'These segments cannot be queried on that server yet.',
      fix: 'Read the log of that Historical server, and check its segment cache and the deep storage.',
    }),
  },
  znodes: {
    root: () => ({
      is: 'its live servers and elections. Its lasting state is in the metadata database.',
      ifDeleted: 'Queries and tasks can fail until all services are restarted.',
    }),
    server: ({ role, server }) => ({
      is: `the registration of ${server} as ${role}.`,
      ifDeleted: 'The other services take it for gone until it announces itself again.',
    }),
    coordinators: election('coordinator'),
    overlords: election('overlord'),
    announcements: () => ({
      is: 'the servers that serve segments.',
      ifDeleted: 'Brokers that follow this list stop asking these servers, so results can be incomplete.',
    }),
    segments: () => ({
      is: 'the segments that each server serves.',
      ifDeleted: 'Brokers that follow this list miss these segments, so results can be incomplete.',
    }),
    loadQueue: () => ({
      is: 'orders to load and drop segments. Written by the coordinator.',
      ifDeleted:
        'The coordinator takes these orders for done, until its next run finds the segments missing.',
    }),
    indexer: () => ({
      is: 'the workers, their tasks and the status of each task.',
      ifDeleted: 'The overlord can take running tasks for failed.',
    }),
  },
};

const SOURCE = 'children of internal-discovery';

export const en = {
  texts,
  none: {
    broker: {
      text: 'no broker is running',
      evidence: 'Other servers are registered, but no broker.',
      source: SOURCE,
      consequence: 'Queries fail.',
      fix: 'A broker should run. It registers after it has loaded the list of segments.',
    } as FindingText,
    historical: {
      text: 'no Historical server is running',
      evidence: 'Other servers are registered, but no Historical server.',
      source: SOURCE,
      consequence: 'Queries miss all published segments, and ingestion tasks cannot hand theirs off.',
      fix: 'A Historical server should run. It registers after it has loaded its cached segments.',
    } as FindingText,
  },
};
