import type { ApplicationMessages } from '../../application.ts';
import type { Problems } from '../../model/problem.ts';
import { inError, showResource } from './commands.ts';
import type { HelixZnode } from './znodes.ts';

function causeOf(root: string, units: Problems['unitsDown']['units'], gone: readonly string[]) {
  const copy = showResource(root, units[0].name);
  if (gone.length > 0)
    return {
      fix: `Check that these participants are running: ${gone.slice(0, 5).join(', ')}${gone.length > 5 ? ' and others' : ''}.`,
      copy,
    };
  const failed = inError(units);
  if (failed === undefined)
    return {
      fix: 'Check that the controller is running and the participants are enabled, then check their logs.',
      copy,
    };
  return {
    fix: 'A state transition failed. Check the participant’s log for the cause. List the replica states:',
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
      impact: 'It will leave the cluster, and the controller will reassign its roles to other replicas.',
    },
    helixController: {
      noun: 'controller',
      label: 'Helix controller',
      impact: 'It will stop managing the cluster.',
    },
  },
  leaders: { controller: 'controller' },
  columns: { name: 'Resource', part: 'Partition', version: 'Version', states: 'Stored states' },
  legend:
    'States come from the external view. When no controller is updating it, they are read from the live participants instead.',
  advice: {
    gone: () => ({
      consequence: 'No partitions are being served.',
      fix: 'Check that a controller and the participants are running.',
    }),
    noLeader: () => ({
      consequence:
        'No replica will take over after a failure. The external view is not being updated, so clients may be routed to a participant that is offline.',
      fix: 'Check that a controller is running for this cluster. If one is, check its log.',
    }),
    unitsDown: ({ root, units, gone, model }) => ({
      consequence: 'Requests for these partitions are failing.',
      ...(model.leaders?.[0]?.holder.is === 'vacant'
        ? {
            fix: 'Check that a controller is running. The controller assigns these partitions to live participants.',
          }
        : causeOf(root, units, gone)),
    }),
    copiesMissing: ({ root, units, gone }) => ({
      consequence: 'If another participant fails, these partitions may become unavailable.',
      ...causeOf(root, units, gone),
    }),
    backlog: () => ({
      consequence: 'That participant’s partitions are not reaching their target states.',
      fix: 'Check its log for stuck state transitions.',
    }),
    failoverOff: ({ model }) =>
      model.failoverOff?.endsWith('/PAUSE')
        ? {
            text: 'the cluster is paused',
            consequence: 'No replica will take over after a failure.',
            fix: 'Resume the cluster when maintenance is complete.',
          }
        : {
            text: 'the cluster is in maintenance mode',
            consequence: 'Lost replicas are not being replaced, and new partitions are not being assigned.',
            fix: 'See the znode for the reason. The controller enters this mode automatically when too many participants are offline. Once those participants are back online, the disableMaintenanceMode command in the Helix REST API can end this mode.',
          },
  },
  znodes: {
    root: () => ({
      is: 'the entire cluster state.',
      ifDeleted: 'All resources and settings are lost, and no process can join the cluster.',
    }),
    ideal: ({ resource }) => ({
      is: `the intended placement of partitions for ${resource}.`,
      ifDeleted:
        'The controller drops all of this resource’s partitions, and participants may delete their data.',
      ifChanged: 'The controller immediately moves or drops replicas to match the new value.',
    }),
    view: ({ resource }) => ({
      is: `the current placement of partitions for ${resource}. Written by the controller.`,
      ifDeleted:
        'Clients cannot find any replicas of this resource until the controller recreates this znode.',
    }),
    live: ({ instance }) => ({
      is: `the registration for participant ${instance}. It exists as long as the participant’s session is alive.`,
      ifDeleted:
        'The controller reassigns the participant’s roles, even though the participant may still be performing them.',
    }),
    instance: ({ instance }) => ({
      is: `the states and messages for participant ${instance}.`,
      ifDeleted: 'The participant stops receiving messages and may be rejected when it rejoins.',
    }),
    current: ({ instance }) => ({
      is: `the replica states on ${instance} for each session. The participant removes states from earlier sessions automatically.`,
      ifDeleted: 'The controller loses track of these replicas and may promote a second leader.',
    }),
    messages: ({ instance }) => ({
      is: `controller messages that ${instance} has not processed yet.`,
      ifDeleted: 'The controller may resend a message while the original is still being processed.',
    }),
    statusUpdates: record('past state transitions'),
    errors: record('failed state transitions'),
    leader: () => ({ is: 'the leading controller.', ifDeleted: 'The controllers elect a new leader.' }),
    pause: () => ({
      is: 'the flag that pauses the controller.',
      ifDeleted: 'The controller resumes and immediately moves replicas.',
    }),
    maintenance: () => ({
      is: 'the maintenance mode flag and its reason.',
      ifDeleted: 'The controller exits maintenance mode and immediately moves replicas.',
    }),
    configs: () => ({
      is: 'configuration for the cluster, its participants, and its resources.',
      ifDeleted: 'Participants may be rejected or lose their partitions, and rebalancing may stop.',
    }),
    stateModels: () => ({
      is: 'the states and transitions that replicas can have.',
      ifDeleted: 'The controller cannot manage the resources that use these state models.',
    }),
    store: () => ({
      is: 'data stored by the application that uses Helix, such as Pinot’s tables, schemas, and segments.',
      ifDeleted: 'The application loses this data.',
    }),
    folder: () => ({
      is: 'part of the cluster’s structure. It is required even if it is empty.',
      ifDeleted:
        'Its contents are lost, and processes may fail to join with “Cluster structure is not set up”.',
    }),
  },
};

export const en = { texts, disabled: 'disabled', starting: 'no replica has started yet' };
