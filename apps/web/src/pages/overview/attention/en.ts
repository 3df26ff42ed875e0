import type { Catalogue } from '../../../shared/i18n/message.ts';
import { count, many } from '../../../shared/i18n/plural.ts';
import { SPAN_EN } from '../../../shared/i18n/span-text.ts';
import { createTexts, type TranslateArea } from '../../../shared/i18n/texts.ts';

export const en = {
  ...SPAN_EN,
  title: 'Needs attention',
  order: 'most urgent first',
  todo: 'What to do',
  'memberDown.title': ({ name }) => `${name} does not answer`,
  'memberDown.text': ({ cause, span }) => `No answer for ${span}: ${cause}.`,
  'memberDown.losable': ({ n }) =>
    Number(n) === 0
      ? 'If one more voter fails, nothing can be written.'
      : `Writes still work, but they stop if ${many(Number(n) + 1, 'more voter fails', 'more voters fail')}.`,
  'memberDown.next': ({ name }) => `Open ${name}`,
  'memberBehind.title': ({ name, n }) => `${name} is ${many(n, 'transaction', 'transactions')} behind`,
  'memberBehind.text': ({ span }) =>
    `It has lagged for ${span}. Its clients read stale data. Check its disk and its network.`,
  'sessionSilent.title': ({ who }) => `${who} has gone silent`,
  'sessionSilent.text': ({ heard, left }) =>
    `The client was last heard from ${heard} ago; its session expires in ${left}.`,
  'sessionSilent.loses': ({ n }) =>
    `If the session expires, ${many(n, 'ephemeral znode is', 'ephemeral znodes are')} deleted.`,
  'sessionSilent.next': 'Show session',
  'role.other': ({ name }) => `The client at ${name}`,
  'replicationQueue.title': ({ replica }) => `ClickHouse ${replica} is lagging`,
  'replicationQueue.text': ({ table, n }) =>
    `${many(n, 'entry is', 'entries are')} waiting in the replication queue of ${table}. Queries on this replica do not return the newest rows. See system.replication_queue for the reason.`,
  'replicationQueue.next': 'Open queue',
  'replicationQueue.clause': ({ replica }) => `${replica} is lagging.`,
  'replicationQueue.figure': ({ n }) => `${count(n)} waiting`,
  'shrunkIsr.title': ({ n }) =>
    `${many(n, 'Kafka partition has', 'Kafka partitions have')} replicas out of sync`,
  'shrunkIsr.text': ({ span, topics }) =>
    `Replicas have been out of sync for ${span} in ${topics}. If another broker fails, these partitions may become unavailable. Check the brokers that are missing from the ISR.`,
  'shrunkIsr.next': 'Open topics',
  'shrunkIsr.clause': ({ n }) => `${many(n, 'partition', 'partitions')} out of sync.`,
  'lockHeld.title': ({ holder }) => `${holder} is not releasing a lock`,
  'lockHeld.text': ({ path, span, n }) =>
    `It has held ${path} for ${span}, and ${many(n, 'client is', 'clients are')} waiting. If the holder is stuck, end its session.`,
  'lockHeld.next': 'Show the lock',
  'lockHeld.clause': ({ span }) => `Lock held for ${span}.`,
  'queueGrows.title': ({ path }) => `Queue ${path} keeps growing`,
  'queueGrows.text': ({ n, rate, span }) =>
    `${many(n, 'item is', 'items are')} waiting; the queue has grown by ${rate} a minute for ${span}. Work is delayed, and the queue may get too long to list. Check that its consumers are running, or add more.`,
  'queueGrows.next': 'Open queue',
  'queueGrows.clause': 'The queue keeps growing.',
  'manyConnections.title': ({ host, n }) =>
    `${host} has ${many(n, 'connection', 'connections')} to one member`,
  'manyConnections.text': ({ name, limit }) =>
    `${name} accepts at most ${count(limit)} connections from one host (maxClientCnxns). Look for a client that opens too many.`,
  'manyConnections.next': 'Show sessions',
  'largeZnode.title': ({ name, size }) => `Znode ${name} holds ${size}`,
  'largeZnode.text': ({ limit }) =>
    `ZooKeeper rejects writes larger than ${limit} (jute.maxbuffer), and this znode is near that limit. Store less in one znode.`,
  'largeZnode.list.title': ({ name, size }) => `The child names of ${name} total ${size}`,
  'largeZnode.list.text': ({ limit }) =>
    `If the list of child names exceeds ${limit} (jute.maxbuffer), clients cannot list the children. Delete some children, or spread them over several parents.`,
  'largeZnode.assumed': ' The limit shown is the default; the members may use a different one.',
  'largeZnode.next': 'Open znode',
  'largeZnode.clause': ({ name }) => `${name} is near the size limit.`,
  'outage.start': ({ names }) => `Start ${names}`,
  'outage.start.some': ({ n, names }) => `Start ${n} of ${names}`,
  'outage.start.weighted':
    'Electing a leader needs more than half of the weight in more than half of the groups.',
  'outage.uncertain':
    'No observed member answers; the others may still serve. Check the observed members and the connection to them.',
  'outage.start.one': ({ needed, voters }) =>
    `Starting one member is enough: electing a leader needs ${needed} of ${voters} voters.`,
  'outage.start.more': ({ n, needed, voters }) =>
    `Start at least ${n} of these members: electing a leader needs ${needed} of ${voters} voters.`,
  'outage.none':
    'No voter is reachable. Check whether the servers are running and whether Vivarium can connect to them.',
  'outage.next': 'Open Ensemble',
  'outage.or': ' or ',
  'outage.clients': ({ n }) => `${many(n, 'client is', 'clients are')} disconnected`,
  'outage.clients.text':
    'Their sessions do not expire while there is no leader, so locks and ephemeral znodes stay.',
  'outage.clients.next': 'Show sessions',
} satisfies Catalogue;

export const useAttentionTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type AttentionTranslate = TranslateArea<typeof en>;
