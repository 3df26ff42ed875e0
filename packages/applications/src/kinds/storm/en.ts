import { plural } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { StormZnode } from './znodes.ts';

/** LeaderListenerCallback.java gives the leadership up at once if a blob of an active topology is missing. */
const LACKS_CODE =
  'If its log shows “giving up leadership”, it is missing the code for a running topology. Only a Nimbus that has this code in its storm.local.dir can become leader.';

const lacking = (gone: readonly string[]): string =>
  `Check that ${gone.length === 1 ? 'supervisor' : 'supervisors'} ${gone.slice(0, 3).join(', ')}${gone.length > 3 ? ' and the others' : ''} ${gone.length === 1 ? 'is' : 'are'} running, or that another supervisor has free slots.`;

const texts: ApplicationMessages<StormZnode> = {
  process: ['daemon'],
  unit: ['topology', 'topologies'],
  copy: ['supervisor'],
  roles: {
    nimbus: {
      noun: 'Nimbus',
      label: 'Storm Nimbus',
      impact: 'It will not be listed until it reconnects. Running topologies are not affected.',
    },
    supervisor: {
      noun: 'supervisor',
      label: 'Storm supervisor',
      impact: 'It will not be assigned new workers until it reconnects.',
    },
  },
  leaders: { nimbus: 'leading Nimbus' },
  columns: {
    name: 'Topology',
    part: 'ID',
    host: 'Host',
    version: 'Version',
    workers: 'Workers',
    launched: 'Launched',
  },
  legend:
    'Each topology lists the supervisors that it is assigned to. ZooKeeper does not show whether its workers are running.',
  advice: {
    gone: () => ({
      consequence: 'Workers that are still running will not be restarted or moved if they fail.',
      fix: 'Check that Nimbus and the supervisors are running.',
    }),
    noLeader: () => ({
      consequence: 'Topologies cannot be submitted or killed, and failed workers are not being reassigned.',
      fix: `Check that a Nimbus is running. ${LACKS_CODE}`,
    }),
    leaderChanges: () => ({
      consequence: 'Topologies cannot be submitted reliably, and reassignment of failed workers is delayed.',
      fix: `Check the log of each Nimbus. ${LACKS_CODE}`,
    }),
    unitsDown: ({ units, gone }) => ({
      text: `${plural(units.length, 'topology has', 'topologies have')} no live supervisor`,
      consequence:
        gone.length === 0
          ? 'They have no workers and are not processing anything.'
          : 'Their workers are either down or running without a supervisor to restart them.',
      fix:
        gone.length === 0
          ? 'Nimbus has not scheduled them. Add a supervisor with free slots, or check the Storm UI for the reason.'
          : lacking(gone),
    }),
    copiesMissing: ({ units, gone }) => ({
      text: `${plural(units.length, 'topology is', 'topologies are')} assigned to an offline supervisor`,
      consequence: 'That supervisor’s workers are either down or running with nothing to restart them.',
      fix: lacking(gone),
    }),
  },
  znodes: {
    root: () => ({
      is: 'the running topologies, their assignments and the live daemons.',
      ifDeleted: 'All topologies stop and must be resubmitted.',
    }),
    topology: ({ id }) => ({
      is: `the status of topology ${id}. Written by Nimbus.`,
      ifDeleted: 'Nimbus considers the topology removed and deletes its code.',
    }),
    assignment: ({ id }) => ({
      is: `the supervisors and ports assigned to topology ${id}. Written by Nimbus.`,
      ifDeleted:
        'The topology’s workers may be stopped and rescheduled, either immediately or when another Nimbus takes over.',
    }),
    supervisor: ({ id }) => ({
      is: `the heartbeat of supervisor ${id}.`,
      ifDeleted: 'The supervisor recreates this znode with its next heartbeat.',
    }),
    nimbus: ({ host }) => ({
      is: `the registration for the Nimbus on ${host}.`,
      ifDeleted: 'That Nimbus is not listed until it reconnects or restarts.',
    }),
    election: () => ({
      is: 'the Nimbus leader election. The lowest sequence number wins.',
      ifDeleted: 'The leader may change, and there may briefly be two leaders.',
    }),
    blobs: () => ({
      is: 'the versions of topology code and configuration stored on each Nimbus.',
      ifDeleted:
        'A Nimbus may consider its copy outdated and delete it. Without that copy, no Nimbus can become leader.',
    }),
    heartbeats: ({ id }) => ({
      is: `worker heartbeats for ${id}. Nimbus removes them after the topology is removed.`,
      ifDeleted: 'Nimbus may treat live workers as dead and reassign their tasks.',
    }),
    error: ({ id, component }) => ({
      is: `an error from component ${component} of ${id}, shown in the Storm UI.`,
      ifDeleted: 'Only that message is lost.',
    }),
    credentials: ({ id }) => ({
      is: `the credentials for topology ${id}, such as Kerberos tickets.`,
      ifDeleted:
        'New workers cannot authenticate to other services until the credentials are uploaded again.',
    }),
    keys: () => ({
      is: 'the keys that sign worker tokens.',
      ifDeleted: 'Workers cannot authenticate to Nimbus or their supervisor until they get new tokens.',
    }),
  },
  oldTree:
    'An older tree is missing any topologies that were submitted later, and Nimbus deletes their code. If the tree lists a topology that has since been killed, no Nimbus can become leader. Stop Nimbus first, and keep a copy of its storm.local.dir.',
};

export const en = {
  texts,
  resting: { inactive: 'deactivated', rebalancing: 'being rebalanced', killed: 'being killed' },
};
