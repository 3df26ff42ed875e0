import type { Catalogue, Fill } from '../../../shared/i18n/message.ts';
import { createTexts } from '../../../shared/i18n/texts.ts';

const margin = ({ n, voters }: Fill): string => {
  if (Number(n) < 0) return 'no quorum, so writes will stop';
  return `the ensemble ${Number(n) === 0 ? 'cannot lose any' : `can lose ${n}`} of its ${voters} voters`;
};

export const en = {
  close: 'Close the form',
  plan: 'Change members',
  'change.replace': 'Replace',
  'change.add': 'Add',
  'change.remove': 'Remove',
  'change.promote': 'Make voter',
  'change.demote': 'Make observer',
  member: 'Member',
  staysObserver: 'Keep it as an observer',
  badAt: 'Enter only the host and the two ports, as in zk4:2888:3888.',
  'role.byHand':
    'Changing a role here requires reconfigEnabled=true in every member’s zoo.cfg. Without it, use Add or Remove to change the number of voters.',
  'step.observe': ({ id }) => `Make server ${id} an observer`,
  old: 'Member to remove',
  choose: 'Choose…',
  newId: 'New server ID',
  newAt: 'host:quorumPort:electionPort',
  newClient: 'Client port',
  needsClient: ({ id }) =>
    `ZooKeeper needs the client port of server ${id} to change its role. Enter clientPort from its zoo.cfg, or address:port if clientPortAddress is set. The server will listen there.`,
  'known.observer': ({ id }) => `Server ${id} is an observer of this ensemble.`,
  'known.voter': ({ id }) => `Server ${id} is a voter in this ensemble.`,
  steps: 'Steps',
  fill: 'Select a change and fill in the fields to see the steps.',
  'step.start': ({ id }) =>
    `Copy another member’s zoo.cfg to server ${id} and write ${id} to its myid file. Replace the server lines (or the dynamicConfigFile line) with the lines below, then start the server`,
  'step.join': ({ id }) => `Add server ${id} as an observer, so that it syncs the data without voting`,
  'step.vote': ({ id, old }) =>
    old === undefined
      ? `Make server ${id} a voter`
      : `Make server ${id} a voter and remove server ${old} from the ensemble`,
  'step.leave': ({ old }) => `Remove server ${old} from the ensemble`,
  'step.stop': ({ old }) => `Stop server ${old} on its host. The ensemble no longer needs it`,
  throughout: (fill) => `During and after this step: ${margin(fill)}.`,
  during: (fill) => `During this step: ${margin(fill)}.`,
  after: (fill) => `After this step: ${margin(fill)}.`,
  done: 'Done',
  begin: 'Continue…',
  send: 'Change the members',
  waits: ({ ids }) => `You can continue when all members are in sync. Waiting for server ${ids}.`,
  unobserved: ({ ids }) =>
    `Vivarium is not monitoring server ${ids}. If this message persists for a minute, reconnect to the ensemble and include that server’s address.`,
  stopsWrites:
    'This step is not possible right now: the ensemble would lose quorum and all writes would stop.',
  even: ({ voters, fewer }) =>
    `This change results in ${voters} voters, which tolerate no more failures than ${fewer}. Use an odd number of voters; observers do not count.`,
  leaderLeaves: ({ old }) =>
    `Server ${old} is the leader. To keep clients connected, select it in the table above and hand over leadership first.`,
  noConfiguration: 'Cannot plan a change because the ensemble’s configuration could not be read.',
  weighted:
    'This ensemble uses hierarchical quorums (groups or weights). Vivarium can only plan changes when all votes have equal weight.',
  embedded:
    'Members cannot be added to or removed from an ensemble that Vivarium started. To plan a membership change, connect to an external ensemble.',
  addEnsemble: 'Connect to an ensemble…',
  byHand:
    'This ensemble does not have reconfigEnabled=true, so changing its membership requires restarts. Keep this page open until you finish the last step.',
  'hand.planning': 'Planning the steps…',
  'hand.outdated':
    'The ensemble has changed since these steps were planned. If you have not started the steps yet, plan the change again.',
  'hand.replan': 'Plan again',
  'hand.server': ({ id }) => `Server ${id}`,
  'hand.extraVoter': ({ id }) =>
    `Vivarium cannot confirm that server ${id} is in sync. Before each restart, log in to its host and check that the server is serving requests.`,
  'hand.next': '(restart this one next)',
  'hand.since': 'Track restarts',
  'hand.begin':
    'Click “Track restarts” before the first restart. Vivarium will then mark each member as it restarts.',
  'hand.blocked': ({ ids }) =>
    `Restarts cannot be tracked for servers that do not report their start time: ${ids}.`,
} satisfies Catalogue;

export const useMembersTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
