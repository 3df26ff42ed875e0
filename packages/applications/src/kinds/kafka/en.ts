import { count, type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import { LIST_UNAVAILABLE, LIST_UNDER_MIN_ISR, LIST_UNDER_REPLICATED, neededBrokers } from './commands.ts';
import type { KafkaZnode } from './znodes.ts';

const brokers = (ids: readonly (string | number)[]): string =>
  `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.slice(0, 10).join(', ')}${ids.length > 10 ? ', …' : ''}`;

const ACLS = {
  is: 'access rules (ACLs) for its clients. Written by kafka-acls.sh.',
  ifDeleted:
    'Brokers drop these rules on their next startup. Clients then lose access, or everyone gains access if allow.everyone.if.no.acl.found is set.',
};

const texts: ApplicationMessages<KafkaZnode> = {
  process: ['broker'],
  unit: ['partition'],
  copy: ['replica'],
  roles: {
    broker: {
      noun: 'broker',
      label: 'broker',
      impact: 'It will leave the cluster, and brokers with replicas of its partitions will take over.',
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
    const epoch = leader.term === undefined ? '' : ` (epoch ${leader.term})`;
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
  legend:
    'A replica is working if it is in the ISR and its broker is registered. All other replicas are out of sync.',
  advice: {
    gone: ({ model }) => ({
      consequence:
        'Producers and consumers are failing, unless the brokers have only lost their ZooKeeper connection.',
      fix:
        model.unusedSinceMs === undefined
          ? 'Check that the brokers are running. If they are, check server.log to see why they cannot register.'
          : 'A broker with older data exits because the cluster ID does not match. Keep the broker’s meta.properties file, because this tree contains none of the broker’s topics.',
    }),
    noLeader: () => ({
      consequence: 'Partitions cannot get new leaders, and topics cannot be created or deleted.',
      fix: 'Check controller.log on the brokers to see why the election is failing.',
    }),
    leaderChanges: () => ({
      consequence: 'Each new controller reloads all metadata, which delays partition failovers.',
      fix: 'Check the broker logs for expired ZooKeeper sessions and long garbage collection pauses.',
    }),
    unitsDown: ({ units, gone }) => {
      const text = `${plural(units.length, 'partition is rejecting', 'partitions are rejecting')} writes`;
      if (units.every(({ refusesWrites }) => refusesWrites))
        return {
          text,
          consequence:
            'The ISR is below min.insync.replicas, so producers with acks=all get NotEnoughReplicas.',
          fix: `${gone.length === 0 ? 'Check the brokers that are missing from the ISR' : `Check that the brokers missing from the ISR are running (${brokers(gone)})`}. List the partitions:`,
          copy: LIST_UNDER_MIN_ISR,
        };
      const needed = neededBrokers(units, gone);
      return {
        ...(units.some(({ refusesWrites }) => refusesWrites) && { text }),
        consequence: 'Producers and consumers of these partitions are failing.',
        fix:
          needed.length === 0
            ? 'Check their brokers for a failed log directory, and check the controller’s state-change.log for failed elections. List the partitions:'
            : `Check that the brokers these partitions need are running (${brokers(needed)}). An unclean election of an out-of-sync replica would lose records. List the partitions:`,
        copy: LIST_UNAVAILABLE,
      };
    },
    copiesMissing: ({ units, gone }) => ({
      text: `${plural(units.length, 'partition has', 'partitions have')} out-of-sync replicas`,
      consequence:
        'If another broker fails, these partitions may become unavailable. Any partition whose ISR is smaller than min.insync.replicas in server.properties is already rejecting writes.',
      fix:
        gone.length === 0
          ? 'Check the brokers that are missing from the ISR:'
          : `Check that the brokers missing from the ISR are running (${brokers(gone)}). List the partitions:`,
      copy: LIST_UNDER_REPLICATED,
    }),
    backlog: ({ backlog }) =>
      backlog.name === 'delete_topics'
        ? {
            consequence: 'These topics still use disk space and cannot be recreated.',
            fix: 'A deletion waits for every broker that has a replica and for any reassignment of the topic. Check that those brokers are running and that delete.topic.enable is true.',
          }
        : {
            consequence:
              'The task is not being processed, and no other task of this type can be submitted there.',
            fix: 'Check controller.log on the controller for the cause.',
          },
  },
  znodes: {
    root: () => ({
      is: 'the cluster metadata: brokers, topics, configuration, and ACLs.',
      ifDeleted:
        'The cluster loses all topic metadata, and its brokers fail to start with their existing data.',
    }),
    broker: ({ id }) => ({
      is: `the registration for broker ${id}. It exists as long as the broker’s session is alive.`,
      ifDeleted:
        'The controller considers the broker dead and moves leadership of its partitions to other brokers. The broker registers again only after it restarts or gets a new session.',
    }),
    brokers: () => ({
      is: 'the list of live brokers.',
      ifDeleted: 'The controller considers all brokers dead, and the brokers must be restarted.',
    }),
    topics: () => ({
      is: 'the list of topics.',
      ifDeleted: 'The cluster loses all topic metadata. The records remain on disk but are not served.',
    }),
    topic: ({ topic }) => ({
      is: `topic ${topic}, including the brokers assigned to each partition.`,
      ifDeleted: 'The controller loses track of the topic, but the topic’s records remain on the brokers.',
      ifChanged:
        'The controller does not move replicas when this value is edited. Use kafka-reassign-partitions.sh instead.',
    }),
    partition: ({ topic, partition }) => ({
      is: `the leader and ISR for partition ${partition} of ${topic}. Written by the controller.`,
      ifDeleted:
        'Kafka loses track of which replicas are in sync. It may then elect a lagging replica and lose records.',
      ifChanged: 'With an incorrect ISR, Kafka may elect a lagging replica and lose records.',
    }),
    controller: () => ({
      is: 'the current controller.',
      ifDeleted:
        'The brokers elect a new controller, which reloads all metadata. During a KRaft migration, this takes control of the cluster away from the KRaft controllers; a rollback requires removing those controllers first.',
    }),
    epoch: () => ({
      is: 'the controller epoch. Each new controller increments it.',
      ifDeleted: 'The epoch resets, and running brokers ignore the new controller as stale.',
      ifChanged: 'The controller resigns on its next write. Brokers ignore a controller with a lower epoch.',
    }),
    clusterId: () => ({
      is: 'the cluster ID. Each broker also stores it in meta.properties.',
      ifDeleted:
        'The next broker to start creates a new ID, and brokers with existing data then fail to start.',
    }),
    deletion: ({ topic }) => ({
      is: `a request to delete topic ${topic}.`,
      ifDeleted:
        'This does not stop a deletion that is in progress and may leave the topic partially deleted.',
    }),
    reassignment: () => ({
      is: 'a partition reassignment plan. The controller removes it when the reassignment is complete.',
      ifDeleted:
        'Reassignments in progress are not rolled back, and partitions may keep both their old and new replicas.',
    }),
    topicConfig: ({ topic }) => ({
      is: `the configuration for topic ${topic}. Written by kafka-configs.sh.`,
      ifDeleted:
        'Brokers revert to their defaults after a restart. Records are then deleted if the default retention is shorter or compaction no longer applies.',
      ifChanged: 'Brokers do not pick up the change until they restart. Use kafka-configs.sh instead.',
    }),
    user: ({ user }) => ({
      is: `the SCRAM credentials and quotas for user ${user}.`,
      ifDeleted: 'The user cannot authenticate with SCRAM on any broker that restarts afterward.',
    }),
    brokerConfig: ({ id }) => ({
      is: `the dynamic configuration for broker ${id}, which may include encrypted passwords.`,
      ifDeleted:
        'After a restart, brokers fall back to server.properties, which may not include their keystores and passwords.',
    }),
    token: () => ({
      is: 'a delegation token.',
      ifDeleted: 'Clients cannot authenticate with this token on any broker that restarts afterward.',
    }),
    acls: () => ACLS,
    prefixedAcls: () => ACLS,
    producerIds: () => ({
      is: 'the most recently allocated block of producer IDs.',
      ifDeleted: 'Producer IDs are reused, so brokers may reject records or drop them as duplicates.',
    }),
    consumerGroup: ({ group }) => ({
      is: `the members and offsets of group ${group}, whose consumers use ZooKeeper directly.`,
      ifDeleted: 'Those consumers lose their position and either skip or reread records.',
    }),
    migration: () => ({
      is: 'the progress of a KRaft migration. Written by the KRaft controller.',
      ifDeleted:
        'A running migration loses its position. Delete this znode only as a step in a rollback, or after one.',
    }),
  },
  oldTree:
    'An older tree is missing any topics, partition reassignments, configuration changes, and ACLs that were added later. Controller and leader epochs go backward, and producer IDs may be issued twice. Stop all brokers first, and compare the topics with the brokers’ log directories before you start the brokers again.',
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
    prepared: 'A KRaft migration has been prepared, but its controllers have not copied the metadata yet.',
    kraft:
      'Brokers in KRaft mode do not register in ZooKeeper. After the migration is complete, this page is no longer updated.',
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
    text: `${plural(n, 'partition is', 'partitions are')} recorded as having no leader`,
    evidence: `${path} does not list a leader.`,
    source: 'znodes written by the KRaft controller during a migration',
    consequence:
      'Their producers and consumers are failing, unless the migration is complete and this record is outdated.',
    fix: 'Check in Kafka which partitions are unavailable. If there are none, mute this finding.',
  }),
  leftover: (path: string): FindingText => ({
    text: 'a rollback from KRaft left the “migration” znode behind',
    evidence: `${path} shows that the metadata was copied, but no KRaft controller is active.`,
    source: 'the "controller" and "migration" znodes',
    consequence: 'A future migration would skip copying the metadata.',
    fix: `Use kafka-metadata-quorum.sh to check whether the KRaft controllers are still running. They need ${path} until the migration is completed or rolled back as described in the Kafka documentation.`,
  }),
};
