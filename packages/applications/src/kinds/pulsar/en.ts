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
      impact: 'It leaves the cluster. Its topics move to other brokers.',
    },
    ...storage.roles,
  },
  leaders: { leader: 'leading broker', ...storage.leaders },
  columns: { url: 'Service URL', version: 'Version', ...storage.columns },
  advice: {
    ...storage.advice,
    gone: () => ({
      consequence: 'Producers and consumers fail.',
      fix: 'The bookies and the brokers should run.',
    }),
    noLeader: (problem) => {
      const own = problem.leader.role === 'auditor' ? storage.advice.noLeader?.(problem) : undefined;
      if (own !== undefined) return own;
      return problem.model.facts.brokers === 0
        ? {
            text: 'no broker is running',
            consequence: 'Producers and consumers fail.',
            fix: 'The brokers should run.',
          }
        : {
            consequence: 'Load is not balanced, and topics without an owner may get none.',
            fix: 'Look in the logs of the brokers for why the election fails.',
          };
    },
  },
  znodes: {
    root: () => ({
      is: 'the metadata of the cluster: tenants, topics, subscriptions and ledgers.',
      ifDeleted: 'All topics and their messages are lost.',
    }),
    ...storage.znodes,
    broker: ({ broker }) => ({
      is: `the registration and the load of the broker ${broker}.`,
      ifDeleted: 'The broker gets no more topics until it has registered again.',
    }),
    leader: () => ({
      is: 'the leading broker, which balances the load.',
      ifDeleted: 'The brokers elect a leader.',
    }),
    load: () => ({
      is: 'the live brokers, their leader, and the figures by which load is balanced.',
      ifDeleted: 'Topics can be assigned badly or not at all, until the brokers have written it again.',
    }),
    owner: () => ({
      is: 'which broker owns each bundle of topics.',
      ifDeleted:
        'Another broker can take over topics that the owner still serves, and their clients are interrupted.',
    }),
    subscription: ({ topic, subscription }) => ({
      is: `the position of the subscription ${subscription} in the topic ${topic}.`,
      ifDeleted: 'The subscription is lost, and messages that only it has not read can be deleted.',
    }),
    topic: ({ tenant, namespace, topic }) => ({
      is: `the list of ledgers of the topic ${tenant}/${namespace}/${topic}.`,
      ifDeleted:
        'Its messages cannot be read, and its ledgers stay on the bookies. Use pulsar-admin topics delete.',
    }),
    topics: () => ({
      is: 'the ledgers and subscriptions of topics.',
      ifDeleted: 'Their messages cannot be read, and their ledgers stay on the bookies.',
    }),
    schemas: () => ({
      is: 'where the schemas of topics are stored.',
      ifDeleted: 'Consumers cannot fetch the schemas of stored messages.',
    }),
    cluster: ({ cluster }) => ({
      is: `the addresses of the cluster ${cluster}, and the credentials for it.`,
      ifDeleted: 'Lookups and replication that need this cluster fail.',
    }),
    policies: () => ({
      is: 'tenants, namespaces, partitioned topics and their policies.',
      ifDeleted: 'Their topics become unreachable, or lose their retention and permissions.',
    }),
  },
  oldTree:
    'An older tree lacks the topics and ledgers created since, so their messages cannot be read, and subscriptions can point to deleted ledgers. Stop all brokers and bookies first.',
};
