import type { Catalogue } from '../../shared/i18n/message.ts';
import { count, many } from '../../shared/i18n/plural.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

export const en = {
  brokers: 'Brokers',
  topics: 'Topics',
  admin: 'Pending tasks',
  view: 'What to show',
  simulated: 'simulated by the demo: no Kafka runs here',
  read: ({ age }) => `data read ${age}`,
  reading: 'Reading Kafka’s znodes…',
  root: 'Kafka root path',
  'root.go': 'Open',
  'root.slash': 'A path must start with /.',
  'root.found': 'Possible Kafka roots:',
  registry: 'Kafka metadata',
  none: ({ root }) => `No Kafka metadata: ${root} has no child znode “brokers”.`,
  noneWhy:
    'Kafka 4 and later do not use ZooKeeper. Older versions store their metadata at / or in a chroot: enter that path here.',

  'broker.id': ({ id }) => `Broker ${id}`,
  'broker.rack': ({ rack }) => `rack ${rack}`,
  'broker.noRack': 'no rack set',
  'broker.since': ({ time, age }) => `registered ${time} (${age})`,
  'broker.session': 'session',
  'broker.controller': 'controller',
  'broker.left': ({ id }) => `Broker ${id} went offline`,
  'broker.leftAt': ({ time }) => `offline since ${time}`,
  'broker.none': 'No broker is registered.',
  heading: ({ n }) => `${many(n, 'broker is', 'brokers are')} online.`,
  'heading.controller': ({ id }) => ` Broker ${id} is the controller.`,
  'controller.is': ({ id }) => `Broker ${id} is the controller`,
  'heading.kraft': ({ n }) =>
    n === 0
      ? 'Kafka is migrating or has migrated to KRaft.'
      : `Kafka is migrating to KRaft: ${many(n, 'broker is', 'brokers are')} still in ZooKeeper mode.`,
  'controller.kraft': ({ id }) => `Node ${id} is the KRaft controller`,
  'migration.prepared': 'A migration to KRaft is prepared. Its controllers have not copied the metadata yet.',
  'migration.kraft':
    'Brokers in KRaft mode do not register in ZooKeeper and are not listed. Once the migration is finished, nothing on this page is updated.',
  'migration.leftover':
    'A rollback from KRaft left the znode “migration” behind. Delete it before you migrate again, or Kafka skips copying the metadata.',
  'migration.epoch': ({ epoch, kraft }) =>
    `Before a rollback, raise controller_epoch (${epoch}) above the KRaft epoch (${kraft}), or partitions may go offline (KAFKA-20488).`,
  'controller.masked': 'There is a controller. Its broker id is masked.',
  'controller.none': 'There is no controller.',
  'controller.epoch': ({ epoch }) => `epoch ${epoch}`,
  'controller.since': ({ time }) => `since ${time}`,
  'controller.moves': 'Observed controller changes',
  'controller.noMoves': 'No controller change has been observed.',
  raw: 'Unknown format. Raw content:',
  'raw.masked': 'Vivarium’s configuration masks this value.',
  'raw.empty': 'The znode has no data.',

  'topic.name': 'Topic',
  'topic.partitions': 'Partitions',
  'topic.replicas': 'Replication factor',
  'topic.state': 'In sync',
  'topic.all': 'all replicas',
  'topic.lagging': ({ n }) => `${many(n, 'partition', 'partitions')} with a replica out of sync`,
  'topic.leaderless': ({ n }) => `${many(n, 'partition', 'partitions')} without a leader`,
  'topic.masked': 'masked',
  'topic.notKnown': 'unknown',
  'topic.someNotKnown': ({ n }) => `${many(n, 'partition', 'partitions')} with unknown state`,
  'topic.noPartitions': 'no partitions',
  'topic.deleted': 'being deleted',
  'topic.none': 'No topics.',
  'topic.reassigned': ({ n }) => `${many(n, 'partition', 'partitions')} being reassigned`,
  'topic.filter': 'Filter topics',
  'topic.noMatch': 'No topic has this text in its name.',
  'topic.range': ({ first, last, n }) => `${count(first)}–${count(last)} of ${count(n)}`,
  'topic.previous': 'Previous',
  'topic.next': 'Next',
  'partition.adding': ({ ids }) => `reassignment adds ${ids}`,
  'partition.removing': ({ ids }) => `reassignment removes ${ids}`,
  'partition.of': ({ topic }) => `Partitions of ${topic}`,
  'partition.number': 'Partition',
  'partition.leader': 'Leader',
  'partition.replicas': 'Assigned replicas',
  'partition.isr': 'ISR',
  'partition.epoch': 'Leader epoch',
  'partition.noLeader': 'none',
  'partition.noState': 'unknown: the partition has no state znode',
  'partition.shrunk': ({ ids }) => `${String(ids).includes(',') ? 'brokers' : 'broker'} ${ids} out of sync`,
  'partition.whole': 'all in sync',
  'partition.gone': 'This topic does not exist.',

  'admin.none': 'No pending tasks for the controller.',
  'admin.delete_topics': 'Topics to delete',
  'admin.reassign_partitions': 'Partitions to move',
  'admin.preferred_replica_election': 'Preferred leader elections',
  'admin.other': ({ what }) => `${what}`,
} satisfies Catalogue;

export const useKafkaTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type KafkaTranslate = TranslateArea<typeof en>;
