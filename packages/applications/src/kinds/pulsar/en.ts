import type { ApplicationMessages } from '../../application.ts';
import { en as bookkeeper } from '../bookkeeper/en.ts';
import type { PulsarZnode } from './znodes.ts';

const storage = bookkeeper.texts;

export const en: ApplicationMessages<PulsarZnode> = {
  process: ['server'],
  roles: {
    broker: {
      noun: 'broker',
      label: 'broker',
      impact: 'It will leave the cluster, and its topics will move to other brokers.',
    },
    ...storage.roles,
  },
  leaders: { leader: 'leading broker', ...storage.leaders },
  columns: { url: 'Service URL', version: 'Version', ...storage.columns },
  advice: {
    ...storage.advice,
    gone: () => ({
      consequence: 'Producers and consumers are failing.',
      fix: 'Check that the bookies and brokers are running.',
    }),
    noLeader: (problem) => {
      const own = problem.leader.role === 'auditor' ? storage.advice.noLeader?.(problem) : undefined;
      if (own !== undefined) return own;
      return problem.model.facts.brokers === 0
        ? {
            text: 'no broker is running',
            consequence: 'Producers and consumers are failing.',
            fix: 'Check that the brokers are running.',
          }
        : {
            consequence: 'Load is not being balanced, and topics without an owner may remain unassigned.',
            fix: 'Check the broker logs to see why the election is failing.',
          };
    },
  },
  znodes: {
    root: () => ({
      is: 'the cluster metadata: tenants, topics, subscriptions, and ledgers.',
      ifDeleted: 'All topics and their messages are lost.',
    }),
    ...storage.znodes,
    broker: ({ broker }) => ({
      is: `the registration and load report for broker ${broker}.`,
      ifDeleted: 'The broker is not assigned any more topics until it registers again.',
    }),
    leader: () => ({
      is: 'the leading broker, which balances the load.',
      ifDeleted: 'The brokers elect a new leader.',
    }),
    load: () => ({
      is: 'the live brokers, their leader, and the metrics used for load balancing.',
      ifDeleted: 'Topics may be assigned poorly or not at all until the brokers write this data again.',
    }),
    owner: () => ({
      is: 'which broker owns each topic bundle.',
      ifDeleted:
        'Another broker may take over topics that the owner is still serving, which interrupts their clients.',
    }),
    subscription: ({ topic, subscription }) => ({
      is: `the position of subscription ${subscription} in topic ${topic}.`,
      ifDeleted:
        'The subscription is lost, and messages that were retained only for this subscription may be deleted.',
    }),
    topic: ({ tenant, namespace, topic }) => ({
      is: `the ledger list for topic ${tenant}/${namespace}/${topic}.`,
      ifDeleted:
        'The topic’s messages become unreadable, and its ledgers remain on the bookies. Use pulsar-admin topics delete instead.',
    }),
    topics: () => ({
      is: 'topic ledgers and subscriptions.',
      ifDeleted: 'The topics’ messages become unreadable, and their ledgers remain on the bookies.',
    }),
    schemas: () => ({
      is: 'the storage locations of topic schemas.',
      ifDeleted: 'Consumers cannot fetch the schemas of stored messages.',
    }),
    cluster: ({ cluster }) => ({
      is: `the addresses and credentials for cluster ${cluster}.`,
      ifDeleted: 'Lookups and replication that depend on this cluster fail.',
    }),
    policies: () => ({
      is: 'tenants, namespaces, partitioned topics and their policies.',
      ifDeleted: 'The affected topics become unreachable or lose their retention settings and permissions.',
    }),
  },
  oldTree:
    'An older tree is missing any topics and ledgers that were created later, so their messages become unreadable, and subscriptions may point to deleted ledgers. Stop all brokers and bookies first.',
};
