import { count, type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import { LIST_UNAVAILABLE, LIST_UNDER_MIN_ISR, LIST_UNDER_REPLICATED, neededBrokers } from './commands.ts';
import type { KafkaZnode } from './znodes.ts';

const brokers = (ids: readonly (string | number)[]): string =>
  `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.slice(0, 10).join(', ')}${ids.length > 10 ? ', …' : ''}`;

const ACLS = {
  is: 'access rules (ACLs) of its clients. Written by kafka-acls.sh.',
  ifDeleted:
    'Brokers drop these rules at their next start. Clients then lose access, or everybody gets it if allow.everyone.if.no.acl.found is set.',
};

const texts: ApplicationMessages<KafkaZnode> = {
  process: ['broker'],
  unit: ['partition'],
  copy: ['replica'],
  roles: {
    broker: {
      noun: 'broker',
      label: 'broker',
      impact: 'It leaves the cluster. Its partitions are taken over by brokers that have a replica.',
    },
  },
  leaders: { controller: 'controller', kraftController: 'KRaft controller' },
  columns: {
    name: 'Topic',
    part: 'Partition',
    endpoints: 'Endpoints',
    rack: 'Rack',
    replicas: 'Assigned replicas',
    isr: 'ISR',
    epoch: 'Leader epoch',
  },
  summary({ facts: { brokers: online, isKraft }, leaders: [leader] = [], processes }) {
    if (leader?.holder.is !== 'held' || typeof online !== 'number') return undefined;
    const { by } = leader.holder;
    const epoch = leader.term === undefined ? '' : `, in epoch ${leader.term}`;
    const all = Math.max(online, processes?.length ?? 0);
    const live = all > online ? `${count(online)} of ${plural(all, 'broker')}` : plural(online, 'broker');
    const verb = online === 1 ? 'is' : 'are';
    if (!isKraft) return `${live} ${verb} online. Broker ${by} is the controller${epoch}.`;
    const stage =
      online === 0
        ? 'Kafka is migrating or has migrated to KRaft.'
        : `Kafka is migrating to KRaft: ${plural(online, 'broker')} ${verb} still in ZooKeeper mode.`;
    return `${stage} Node ${by} is the KRaft controller${epoch}.`;
  },
  legend: 'A replica works if it is in the ISR and its broker is registered. Any other is out of sync.',
  advice: {
    gone: ({ model }) => ({
      consequence:
        'Producers and consumers fail, unless the brokers only lost their connection to ZooKeeper.',
      fix:
        model.unusedSinceMs === undefined
          ? 'The brokers should run. If they do, look in their server.log for why they cannot register.'
          : 'A broker with older data exits because the cluster id differs. Keep its meta.properties: this tree has none of its topics.',
    }),
    noLeader: () => ({
      consequence: 'No partition gets a new leader, and topics cannot be created or deleted.',
      fix: 'Look in controller.log of the brokers for why the election fails.',
    }),
    leaderChanges: () => ({
      consequence: 'Each new controller loads all metadata again. Failovers of partitions wait meanwhile.',
      fix: 'Look for expired ZooKeeper sessions and long garbage collections in the logs of the brokers.',
    }),
    unitsDown: ({ units, gone }) => {
      const text = `${plural(units.length, 'partition refuses', 'partitions refuse')} writes`;
      if (units.every(({ refusesWrites }) => refusesWrites))
        return {
          text,
          consequence:
            'The ISR is below min.insync.replicas, so producers with acks=all get NotEnoughReplicas.',
          fix: `${gone.length === 0 ? 'Check the brokers that are missing from the ISR' : `The ISR needs ${brokers(gone)}, which should run`}. List the partitions:`,
          copy: LIST_UNDER_MIN_ISR,
        };
      const needed = neededBrokers(units, gone);
      return {
        ...(units.some(({ refusesWrites }) => refusesWrites) && { text }),
        consequence: 'Producers and consumers of these partitions fail.',
        fix:
          needed.length === 0
            ? 'Look for a failed log directory on their brokers, and for failed elections in state-change.log of the controller. List the partitions:'
            : `These partitions need ${brokers(needed)}, which should run. An unclean election of a replica that is out of sync would lose records. List the partitions:`,
        copy: LIST_UNAVAILABLE,
      };
    },
    copiesMissing: ({ units, gone }) => ({
      text: `${plural(units.length, 'partition has', 'partitions have')} replicas out of sync`,
      consequence:
        'If another broker fails, these partitions may become unavailable. They refuse writes already if min.insync.replicas in server.properties exceeds their ISR.',
      fix:
        gone.length === 0
          ? 'Check the brokers that are missing from the ISR:'
          : `The ISR needs ${brokers(gone)}, which should run. List the partitions:`,
      copy: LIST_UNDER_REPLICATED,
    }),
    backlog: ({ backlog }) =>
      backlog.name === 'delete_topics'
        ? {
            consequence: 'These topics keep their disk space, and cannot be created again.',
            fix: 'A deletion waits for every broker with a replica, and for reassignments of the topic. Those brokers should run, and delete.topic.enable should be true.',
          }
        : {
            consequence: 'The task is not carried out, and no other of its kind can be submitted there.',
            fix: 'Look in controller.log of the controller for the reason.',
          },
  },
  znodes: {
    root: () => ({
      is: 'the metadata of the cluster: brokers, topics, settings and ACLs.',
      ifDeleted: 'The cluster forgets all topics, and its brokers refuse to start with their data.',
    }),
    broker: ({ id }) => ({
      is: `the registration of broker ${id}. It exists while the broker’s session lives.`,
      ifDeleted:
        'The controller takes the broker for dead and moves its leaderships. The broker registers again only after a restart or with a new session.',
    }),
    brokers: () => ({
      is: 'the list of live brokers.',
      ifDeleted: 'The controller takes all brokers for dead. They must be restarted.',
    }),
    topics: () => ({
      is: 'the list of topics.',
      ifDeleted: 'The cluster forgets all topics. Their records stay on the disks, but are not served.',
    }),
    topic: ({ topic }) => ({
      is: `the topic ${topic}, with the brokers that hold each partition.`,
      ifDeleted: 'The controller forgets the topic, but the brokers do not delete its records.',
      ifChanged:
        'The controller does not move replicas after such a change. Use kafka-reassign-partitions.sh.',
    }),
    partition: ({ topic, partition }) => ({
      is: `the leader and ISR of partition ${partition} of ${topic}. Written by the controller.`,
      ifDeleted:
        'Kafka forgets which replicas are in sync. It can then elect one that is behind, which loses records.',
      ifChanged: 'A wrong ISR lets Kafka elect a replica that is behind, which loses records.',
    }),
    controller: () => ({
      is: 'the current controller.',
      ifDeleted:
        'The brokers elect a controller, which loads all metadata again. During a migration to KRaft, this takes the cluster from the KRaft controllers; a rollback removes those first.',
    }),
    epoch: () => ({
      is: 'the number of the controller’s term. Each new controller raises it.',
      ifDeleted: 'The epoch starts again, and running brokers ignore the new controller as outdated.',
      ifChanged: 'The controller resigns at its next write. Brokers ignore a controller with a lower epoch.',
    }),
    clusterId: () => ({
      is: 'the id of the cluster. Each broker also keeps it in meta.properties.',
      ifDeleted:
        'The next broker that starts creates another id, and brokers with data then refuse to start.',
    }),
    deletion: ({ topic }) => ({
      is: `a request to delete the topic ${topic}.`,
      ifDeleted: 'This does not stop a deletion that has begun, and can leave the topic half deleted.',
    }),
    reassignment: () => ({
      is: 'a plan to move partitions. The controller removes it when it is done.',
      ifDeleted: 'Moves that have begun are not undone, and partitions can keep both old and new replicas.',
    }),
    topicConfig: ({ topic }) => ({
      is: `the settings of the topic ${topic}. Written by kafka-configs.sh.`,
      ifDeleted:
        'Brokers use their defaults after a restart. A shorter retention, or the loss of compaction, then deletes records.',
      ifChanged: 'Brokers do not notice this until they restart. Use kafka-configs.sh.',
    }),
    user: ({ user }) => ({
      is: `the SCRAM credentials and quotas of the user ${user}.`,
      ifDeleted: 'The user cannot sign in with SCRAM on brokers that have restarted since.',
    }),
    brokerConfig: ({ id }) => ({
      is: `the dynamic settings of broker ${id}, which can include encrypted passwords.`,
      ifDeleted:
        'Brokers use server.properties after a restart, which may lack their keystores and passwords.',
    }),
    token: () => ({
      is: 'a delegation token.',
      ifDeleted: 'Clients cannot sign in with it on brokers that have restarted since.',
    }),
    acls: () => ACLS,
    prefixedAcls: () => ACLS,
    producerIds: () => ({
      is: 'the last block of producer ids that was given out.',
      ifDeleted:
        'Producer ids are given out again, so brokers can reject records or drop them as duplicates.',
    }),
    consumerGroup: ({ group }) => ({
      is: `the members and offsets of the group ${group}, whose consumers use ZooKeeper directly.`,
      ifDeleted: 'Those consumers lose their position, and skip records or read them again.',
    }),
    migration: () => ({
      is: 'the progress of a migration to KRaft. Written by the KRaft controller.',
      ifDeleted:
        'A running migration loses its position. Delete it only as a step of a rollback, or after one.',
    }),
  },
  oldTree:
    'An older tree lacks the topics, partition moves, settings and ACLs made since. Controller and leader epochs go back, and producer ids can be issued twice. Stop all brokers first, and compare the topics with their log folders before you start them.',
};

export const en = {
  texts,
  notes: {
    masked: 'masked',
    unreadable: 'not readable',
    unknownFormat: 'unknown format',
    noRack: 'no rack set',
    noState: 'no state znode',
    empty: 'no partitions',
    deleted: 'being deleted',
    stale: 'managed by KRaft',
    unlisted: 'The topics could not be listed, so the state of their partitions is unknown.',
    prepared: 'A migration to KRaft is prepared. Its controllers have not copied the metadata yet.',
    kraft:
      'Brokers in KRaft mode do not register in ZooKeeper. Once the migration is finished, nothing on this page is updated.',
  },
  raw: (text: string) => (text === '' ? 'no data' : `unknown format: ${text}`),
  moving: (adding: readonly number[], removing: readonly number[]) =>
    `reassignment ${[
      ...(adding.length > 0 ? [`adds ${adding.join(', ')}`] : []),
      ...(removing.length > 0 ? [`removes ${removing.join(', ')}`] : []),
    ].join(' and ')}`,
  movingTo: (target: readonly string[]) => `being reassigned to ${target.join(', ')}`,
  lowEpoch: (epoch: number, kraft: number) =>
    `Before a rollback, raise controller_epoch (${epoch}) above the KRaft epoch (${kraft}), or partitions may go offline (KAFKA-20488).`,
  offline: (n: number, path: string): FindingText => ({
    text: `${plural(n, 'partition is', 'partitions are')} recorded without a leader`,
    evidence: `${path} names no leader.`,
    source: 'the znodes that the KRaft controller writes during a migration',
    consequence: 'Their producers and consumers fail. If the migration is finished, this record is outdated.',
    fix: 'Ask Kafka which partitions are unavailable. If it lists none, mute this finding.',
  }),
  leftover: (path: string): FindingText => ({
    text: 'a rollback from KRaft left the znode “migration” behind',
    evidence: `${path} says that the metadata was copied, but no KRaft controller leads.`,
    source: 'the znodes controller and migration',
    consequence: 'Another migration would skip copying the metadata.',
    fix: `Check with kafka-metadata-quorum.sh whether the KRaft controllers still run. They need ${path} until the migration is finished or rolled back as Kafka’s guide describes.`,
  }),
};
