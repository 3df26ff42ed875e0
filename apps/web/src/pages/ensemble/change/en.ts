import type { Catalogue, Fill } from '../../../shared/i18n/message.ts';
import { createTexts } from '../../../shared/i18n/texts.ts';

const margin = ({ n, voters }: Fill): string => {
  if (Number(n) < 0) return 'no quorum, writes stop';
  return `the ensemble ${Number(n) === 0 ? 'cannot lose any' : `can lose ${n}`} of its ${voters} voters`;
};

export const en = {
  close: 'Close the form',
  plan: 'Change members',
  'change.replace': 'Replace',
  'change.add': 'Add',
  'change.remove': 'Remove',
  old: 'Member to remove',
  choose: 'Choose…',
  newId: 'Id of the new server',
  newAt: 'host:quorumPort:electionPort',
  newClient: 'Client port',
  'known.observer': ({ id }) => `Server ${id} is an observer of this ensemble.`,
  'known.voter': ({ id }) => `Server ${id} is a voter in this ensemble.`,
  steps: 'Steps',
  fill: 'Choose a change and fill in its fields to see the steps.',
  'step.start': ({ id }) =>
    `Copy another member’s zoo.cfg to server ${id}, and write ${id} into its myid file. Replace the server lines (or the dynamicConfigFile line) with the lines below, then start the server`,
  'step.join': ({ id }) => `Add server ${id} as an observer: it copies the data and has no vote yet`,
  'step.vote': ({ id, old }) =>
    old === undefined
      ? `Make server ${id} a voter`
      : `Make server ${id} a voter and remove server ${old} from the ensemble`,
  'step.leave': ({ old }) => `Remove server ${old} from the ensemble`,
  'step.stop': ({ old }) => `Stop server ${old} on its machine: the ensemble does not need it any more`,
  throughout: (fill) => `During this step and afterwards: ${margin(fill)}.`,
  during: (fill) => `During this step: ${margin(fill)}.`,
  after: (fill) => `Afterwards: ${margin(fill)}.`,
  done: 'Done',
  begin: 'Continue…',
  send: 'Change the members',
  waits: ({ ids }) => `You can continue when all members are in sync. Waiting for server ${ids}.`,
  unobserved: ({ ids }) =>
    `Vivarium is not monitoring server ${ids}. If this message is still here in a minute, connect to the ensemble again and include that server’s address.`,
  stopsWrites: 'Not possible now: the ensemble would lose its quorum, and all writes would stop.',
  even: ({ voters, fewer }) =>
    `This change results in ${voters} voters, which tolerate only as many failures as ${fewer}. Use an odd number of voters; observers do not count.`,
  leaderLeaves: ({ old }) =>
    `Server ${old} is the leader. Hand over leadership in its row above first, so that clients stay connected.`,
  noConfiguration: 'The configuration of the ensemble cannot be read, so no change can be planned.',
  weighted:
    'This ensemble uses hierarchical quorums (groups or weights). Vivarium plans changes only if all votes have equal weight.',
  embedded:
    'Vivarium started this ensemble itself, so members cannot be added or removed. To plan such changes, connect to an ensemble that runs outside Vivarium.',
  addEnsemble: 'Connect to an ensemble…',
  byHand:
    'This ensemble runs without reconfigEnabled=true, so a membership change needs restarts. Keep this page open until the last step.',
  'hand.planning': 'Planning the steps…',
  'hand.outdated':
    'The ensemble has changed since these steps were planned. Plan again, unless you have begun them.',
  'hand.replan': 'Plan again',
  'hand.server': ({ id }) => `Server ${id}`,
  'hand.extraVoter': ({ id }) =>
    `Vivarium does not see server ${id} in sync. Check on its machine that it serves before each restart.`,
  'hand.next': '(restart this one next)',
  'hand.since': 'Track restarts',
  'hand.begin':
    'Click “Track restarts” before the first restart. Vivarium then marks each member that has restarted.',
  'hand.blocked': ({ ids }) =>
    `Restarts are not marked for servers that do not report when they started: ${ids}.`,
} satisfies Catalogue;

export const useMembersTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
