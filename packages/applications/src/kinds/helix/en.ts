import type { ApplicationMessages } from '../../application.ts';
import type { Problems } from '../../model/problem.ts';
import { inError, showResource } from './commands.ts';
import type { HelixZnode } from './znodes.ts';

function causeOf(root: string, units: Problems['unitsDown']['units'], gone: readonly string[]) {
  const copy = showResource(root, units[0].name);
  if (gone.length > 0)
    return {
      fix: `${gone.slice(0, 5).join(', ')}${gone.length > 5 ? ' and the others' : ''} should run.`,
      copy,
    };
  const failed = inError(units);
  if (failed === undefined)
    return {
      fix: 'Check that the controller runs and the participants are enabled, and read their logs.',
      copy,
    };
  return {
    fix: 'A state transition has failed. Find the reason in the participant’s log. List the states of the replicas:',
    copy: showResource(root, failed),
  };
}

const record = (what: string) => () => ({
  is: `a record of ${what}, kept for debugging.`,
  ifDeleted: 'Only that record is lost.',
});

const texts: ApplicationMessages<HelixZnode> = {
  process: ['process', 'processes'],
  unit: ['partition'],
  copy: ['replica'],
  roles: {
    participant: {
      noun: 'participant',
      label: 'Helix participant',
      impact: 'It leaves the cluster. The controller gives its roles to other replicas.',
    },
    helixController: {
      noun: 'controller',
      label: 'Helix controller',
      impact: 'It stops managing the cluster.',
    },
  },
  leaders: { controller: 'controller' },
  columns: { name: 'Resource', part: 'Partition', version: 'Version', states: 'Stored states' },
  legend:
    'States are those of the external view. While no controller updates it, those of the live participants are read instead.',
  advice: {
    gone: () => ({
      consequence: 'No partition is served.',
      fix: 'A controller and the participants should run.',
    }),
    noLeader: () => ({
      consequence:
        'No replica takes over after a failure. The external view is not updated, so clients can be sent to a participant that is gone.',
      fix: 'A controller should run for this cluster. If one does, read its log.',
    }),
    unitsDown: ({ root, units, gone, model }) => ({
      consequence: 'Requests for these partitions fail.',
      ...(model.leaders?.[0]?.holder.is === 'vacant'
        ? { fix: 'A controller should run. It assigns these partitions to live participants.' }
        : causeOf(root, units, gone)),
    }),
    copiesMissing: ({ root, units, gone }) => ({
      consequence: 'If another participant fails, these partitions may become unavailable.',
      ...causeOf(root, units, gone),
    }),
    backlog: () => ({
      consequence: 'The partitions of that participant do not reach their intended states.',
      fix: 'Read its log for state transitions that hang.',
    }),
    failoverOff: ({ model }) =>
      model.failoverOff?.endsWith('/PAUSE')
        ? {
            text: 'the cluster is paused',
            consequence: 'No replica takes over after a failure.',
            fix: 'Resume it when the maintenance is over.',
          }
        : {
            text: 'the cluster is in maintenance mode',
            consequence: 'Lost replicas are not replaced, and new partitions are not assigned.',
            fix: 'The znode names the reason. The controller enters this mode by itself if too many participants are offline. Once they run, disableMaintenanceMode of Helix’s REST service ends it.',
          },
  },
  znodes: {
    root: () => ({
      is: 'the whole state of the cluster.',
      ifDeleted: 'All resources and settings are lost, and no process can join the cluster.',
    }),
    ideal: ({ resource }) => ({
      is: `where the partitions of ${resource} should be.`,
      ifDeleted: 'The controller drops all its partitions, and participants may delete their data.',
      ifChanged: 'The controller moves or drops replicas at once to match it.',
    }),
    view: ({ resource }) => ({
      is: `where the partitions of ${resource} are. Written by the controller.`,
      ifDeleted: 'Clients find no replica of this resource until the controller writes it again.',
    }),
    live: ({ instance }) => ({
      is: `the registration of the participant ${instance}. It exists while its session lives.`,
      ifDeleted: 'The controller gives its roles to others, while the participant can still act in them.',
    }),
    instance: ({ instance }) => ({
      is: `the states and messages of the participant ${instance}.`,
      ifDeleted: 'The participant gets no more orders, and may be refused when it joins again.',
    }),
    current: ({ instance }) => ({
      is: `the states of the replicas on ${instance}, for each session. It removes those of earlier sessions itself.`,
      ifDeleted: 'The controller forgets these replicas, and can make a second one the leader.',
    }),
    messages: ({ instance }) => ({
      is: `orders of the controller that ${instance} has yet to carry out.`,
      ifDeleted: 'The controller can send an order again while the first is still being carried out.',
    }),
    statusUpdates: record('past state transitions'),
    errors: record('failed state transitions'),
    leader: () => ({ is: 'the leading controller.', ifDeleted: 'The controllers elect a leader.' }),
    pause: () => ({
      is: 'the switch that pauses the controller.',
      ifDeleted: 'The controller resumes, and moves replicas at once.',
    }),
    maintenance: () => ({
      is: 'the switch for maintenance mode, with its reason.',
      ifDeleted: 'The controller leaves maintenance mode, and moves replicas at once.',
    }),
    configs: () => ({
      is: 'settings of the cluster, its participants and its resources.',
      ifDeleted: 'Participants can be refused or lose their partitions, and rebalancing can stop.',
    }),
    stateModels: () => ({
      is: 'the states and transitions that replicas can have.',
      ifDeleted: 'The controller cannot manage the resources that use them.',
    }),
    store: () => ({
      is: 'data of the application that uses Helix, such as Pinot’s tables, schemas and segments.',
      ifDeleted: 'That application loses this data.',
    }),
    folder: () => ({
      is: 'a folder of the cluster. It is needed even if it is empty.',
      ifDeleted:
        'Its contents are lost, and processes can refuse to join with “Cluster structure is not set up”.',
    }),
  },
};

export const en = { texts, disabled: 'disabled', starting: 'no replica has started yet' };
