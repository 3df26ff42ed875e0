import type { Catalogue } from '../../shared/i18n/message.ts';
import { plural } from '../../shared/i18n/plural.ts';
import { SPAN_EN } from '../../shared/i18n/span-text.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

const voters = (n: string | number | undefined): string => `${plural(n, 'voter', 'voters')}`;

export const en = {
  ...SPAN_EN,
  reasons: 'Problems and risks',
  allServing: ({ n }) => `All ${n} members are serving.`,
  showClients: 'Show its clients',
  'details.unobserved': 'Vivarium is not polling this member, so it has no metrics or command output.',
  'fact.leaderSince': 'Leader since',
  'fact.inEpoch': ({ epoch }) => `, epoch ${epoch}`,
  'fact.epoch': 'Epoch',
  'fact.server': 'Server ID',
  'fact.serving': 'Serving for',
  'fact.running': 'Running for',
  'fact.znodes': 'Znodes',
  'fact.watches': 'Watches',
  'fact.outstanding': 'Outstanding requests',
  events: 'Recent events',
  'events.loading': 'Loading…',
  'events.none': 'No events recorded for this member.',
  'events.older': 'None among the latest events. Older ones are on the Activity page.',
  'charts.waiting': 'Waiting for metrics…',
  'column.hour': 'Last hour',
  'column.minutes': ({ n }) => `Last ${n} min`,
  'column.modes.hint': 'The member’s modes and outages over time',
  'column.requests': 'Requests/s',
  'column.member': 'Member',
  'column.mode': 'Status',
  'column.lag': 'Lag',
  'column.latency': 'Latency',
  'column.latency.hint': 'Average time of a request, as the member measures it',
  'column.version': 'Version',
  'column.stop': 'Safe to stop?',
  'role.observer': 'observer',
  vote: ({ group, weight }) => `group ${group}, weight ${weight}`,
  'reason.weighted':
    'The voters that are reachable have no quorum by the groups and weights of the configuration.',
  'reason.uncertain': 'The members that are not observed may have a leader and a quorum of their own.',
  'reason.unobserved': 'The ensemble may still serve its clients. The figures below are the last known ones.',
  'reason.mayLead': ({ name }) =>
    `${name} answers but serves no clients. It is the leader with leaderServes=no, or it is still joining.`,
  'reason.stray': ({ name }) =>
    `${name} could not be matched to a server line of its own, so it is not counted as a voter.`,
  'margin.unknown': 'How many voters may fail is not known, because not all are observed.',
  'margin.doubted': ({ name }) =>
    `How many voters may fail is not known, because ${name} has never answered and may be no voter.`,
  'margin.weighted': 'The loss of a single voter can end the quorum; see the members marked “Do not stop”.',
  'margin.none': 'The ensemble cannot lose another voter.',
  'margin.some': ({ n }) => `The ensemble can lose ${voters(n)}.`,
  'margin.disputed': 'The members’ configurations list different servers.',
  'reason.isolated': ({ name }) => `${name} is isolated: all its links to other members are cut.`,
  'reason.cuts': ({ n, names }) =>
    `${plural(n, 'link is', 'links are')} cut: ${names}. These members cannot reach each other.`,
  'reason.noLeader': ({ n, needed }) =>
    `No leader yet: ${n} voters are reachable, and ${needed} must vote for the same candidate.`,
  'reason.minority': ({ n, needed }) =>
    `Only ${plural(n, 'voter is', 'voters are')} reachable; ${needed} are needed to elect a leader or commit a write.`,
  'reason.syncing': ({ name }) => `${name} is still syncing and does not count towards the quorum yet.`,
  'reason.leaders': ({ names }) => `More than one leader: ${names}.`,
  'reason.evenVoters': ({ voters: n, fewer, spare }) =>
    `${n} voters are no safer than ${fewer}: either way, the ensemble can lose only ${voters(spare)}. Add a voter, or turn a voter into an observer.`,
  'reason.sidTwice': ({ sid, address }) =>
    `Two servers use the id ${sid}; one reports the address ${address}. Check the myid files.`,
  'reason.sidTwiceSilent': ({ sid }) => `Two servers use the id ${sid}. Check the myid files.`,
  'reason.listsDiffer': ({ by, sid, theirs, ours, seers }) =>
    `The configurations disagree about server ${sid}: ${theirs} on ${by}, but ${ours} on ${seers}.`,
  'reason.uncounted': ({ names }) =>
    `Another member’s configuration lists ${names}, but the leader’s does not. Vivarium polls only the servers that the leader lists.`,
  uncounted: 'not listed by leader',
  'reason.noLine': 'no server line',
  'reason.memberRefused': ({ seers, at, why }) =>
    `No connection between ${seers} and the member at ${at}: ${why}.`,
  'spare.wrong': ({ address }) =>
    `${address} does not answer, and every member has another address. Correct the connect string.`,
  'spare.unknown': ({ address }) =>
    `${address} does not answer. It is a wrong address, or that of a member that is not observed.`,
  'spare.unlisted': ({ address }) =>
    `${address} is not in the ensemble’s configuration. If it was removed, take it out of the connect string.`,
  'spare.duplicate': ({ address }) =>
    `${address} leads to a member that has another address in the connect string.`,
  'link.down': 'down',
  'ports.label': ({ host }) => `Client ports of the other members on ${host}`,
  'ports.find': 'Find members',
  'ports.invalid': ({ n }) => `Enter up to ${n} ports from 1 to 65535, separated by commas.`,
  'ports.none': ({ ports }) =>
    `No member of this ensemble serves at ${ports}. See clientPort in its zoo.cfg.`,
  'stop.safe': 'Yes',
  'stop.observer': 'Yes, it has no vote',
  'stop.newElection': 'Yes, but it starts an election',
  'stop.quorumLost': ({ after, needed }) =>
    `Do not stop: ${voters(after)} would be left in sync, ${needed} needed`,
  'stop.quorumLost.bare': 'Do not stop: the other voters would have no quorum',
  'stop.behind': 'Not known: this page is not up to date',
  'stop.unknown': 'Not known: that depends on members whose state is unknown',
  'stop.noQuorum': 'Do not stop: there is no quorum',
  ifPressed: ({ button, effect }) => `If you press “${button}”: ${effect}`,
  cannotHandOver:
    'Only the ZooKeeper server that comes with Vivarium can hand over leadership. For maintenance, stop this leader. Its clients reconnect, and the other members elect a new leader.',
  'stop.ownTree': 'Do not stop: no other server has its tree',
  'stop.onlyServer': 'Do not stop: it is the only server',
} satisfies Catalogue;

export const useEnsembleTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type EnsembleTranslate = TranslateArea<typeof en>;
