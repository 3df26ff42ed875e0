import { plural } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { StormZnode } from './znodes.ts';

/** LeaderListenerCallback.java gives the leadership up at once if a blob of an active topology is missing. */
const LACKS_CODE =
  'If its log says “giving up leadership”, it lacks the code of a running topology. Only a Nimbus that has this code in its storm.local.dir can lead.';

const lacking = (gone: readonly string[]): string =>
  `The ${gone.length === 1 ? 'supervisor' : 'supervisors'} ${gone.slice(0, 3).join(', ')}${gone.length > 3 ? ' and the others' : ''} should run, or another one should have free slots.`;

const texts: ApplicationMessages<StormZnode> = {
  process: ['daemon'],
  unit: ['topology', 'topologies'],
  copy: ['supervisor'],
  roles: {
    nimbus: {
      noun: 'Nimbus',
      label: 'Storm Nimbus',
      impact: 'It is not listed until it reconnects. Running topologies go on.',
    },
    supervisor: {
      noun: 'supervisor',
      label: 'Storm supervisor',
      impact: 'It gets no new workers until it reconnects.',
    },
  },
  leaders: { nimbus: 'leading Nimbus' },
  columns: {
    name: 'Topology',
    part: 'Id',
    host: 'Host',
    version: 'Version',
    workers: 'Workers',
    launched: 'Launched',
  },
  legend:
    'A topology lists the supervisors that it is assigned to. ZooKeeper does not show whether its workers run.',
  advice: {
    gone: () => ({
      consequence: 'Workers that still run are not restarted or moved when they fail.',
      fix: 'Nimbus and the supervisors should run.',
    }),
    noLeader: () => ({
      consequence: 'Topologies cannot be submitted or killed, and failed workers are not moved.',
      fix: `A Nimbus should run. ${LACKS_CODE}`,
    }),
    leaderChanges: () => ({
      consequence: 'Topologies cannot be submitted reliably, and failed workers are moved late.',
      fix: `Read the log of each Nimbus. ${LACKS_CODE}`,
    }),
    unitsDown: ({ units, gone }) => ({
      text: `${plural(units.length, 'topology has', 'topologies have')} no live supervisor`,
      consequence:
        gone.length === 0
          ? 'They have no workers, and process nothing.'
          : 'Their workers are down, or run with nobody to restart them.',
      fix:
        gone.length === 0
          ? 'Nimbus has not scheduled them. Add a supervisor with free slots, or read the reason in the Storm UI.'
          : lacking(gone),
    }),
    copiesMissing: ({ units, gone }) => ({
      text: `${plural(units.length, 'topology is', 'topologies are')} assigned to a supervisor that is gone`,
      consequence: 'Its workers are down, or run with nobody to restart them.',
      fix: lacking(gone),
    }),
  },
  znodes: {
    root: () => ({
      is: 'the running topologies, their assignments and the live daemons.',
      ifDeleted: 'All topologies stop, and must be submitted again.',
    }),
    topology: ({ id }) => ({
      is: `the status of the topology ${id}. Written by Nimbus.`,
      ifDeleted: 'Nimbus takes the topology for removed, and deletes its code.',
    }),
    assignment: ({ id }) => ({
      is: `the supervisors and ports on which the topology ${id} runs. Written by Nimbus.`,
      ifDeleted:
        'Its workers can be stopped and scheduled again, at the latest when another Nimbus takes over.',
    }),
    supervisor: ({ id }) => ({
      is: `the heartbeat of the supervisor ${id}.`,
      ifDeleted: 'The supervisor creates it again with its next heartbeat.',
    }),
    nimbus: ({ host }) => ({
      is: `the registration of the Nimbus on ${host}.`,
      ifDeleted: 'That Nimbus is not listed until it reconnects or restarts.',
    }),
    election: () => ({
      is: 'the election of the leading Nimbus. The lowest number leads.',
      ifDeleted: 'The leader can change, and two may lead for a moment.',
    }),
    blobs: () => ({
      is: 'which Nimbus has which version of the code and settings of each topology.',
      ifDeleted: 'A Nimbus can take its copy for outdated and delete it. Without it, no Nimbus can lead.',
    }),
    heartbeats: ({ id }) => ({
      is: `heartbeats of the workers of ${id}. Nimbus removes them after the topology.`,
      ifDeleted: 'Nimbus can take running workers for dead, and move them.',
    }),
    error: ({ id, component }) => ({
      is: `an error of the component ${component} of ${id}, for the Storm UI.`,
      ifDeleted: 'Only that message is lost.',
    }),
    credentials: ({ id }) => ({
      is: `the credentials of the topology ${id}, such as Kerberos tickets.`,
      ifDeleted:
        'Workers that start cannot sign in to other services, until the credentials are uploaded again.',
    }),
    keys: () => ({
      is: 'the keys that sign the tokens of workers.',
      ifDeleted: 'Workers cannot sign in to Nimbus or their supervisor until they get new tokens.',
    }),
  },
  oldTree:
    'An older tree lacks the topologies submitted since, whose code Nimbus then deletes. If it lists one that was killed since, no Nimbus can lead. Stop Nimbus first, and keep a copy of its storm.local.dir.',
};

export const en = {
  texts,
  resting: { inactive: 'deactivated', rebalancing: 'being rebalanced', killed: 'being killed' },
};
