import { enStopMessages } from '@vivarium/base';
import type { Catalogue } from '../../shared/i18n/message.ts';
import { plural } from '../../shared/i18n/plural.ts';
import { SPAN_EN } from '../../shared/i18n/span-text.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

const voters = (n: string | number | undefined): string => `${plural(n, 'voter', 'voters')}`;

export const en = {
  ...SPAN_EN,
  ...enStopMessages,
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
  'events.older': 'None of the latest events involve this member. See the Activity page for older ones.',
  'charts.waiting': 'Waiting for metrics…',
  'column.hour': 'Last hour',
  'column.minutes': ({ n }) => `Last ${n} min`,
  'column.modes.hint': 'The member’s modes and outages over time',
  'column.requests': 'Requests/s',
  'column.member': 'Member',
  'column.mode': 'Mode',
  'column.lag': 'Lag',
  'column.latency': 'Latency',
  'column.latency.hint': 'Average request latency, as measured by the member',
  'column.version': 'Version',
  'column.stop': 'Safe to stop?',
  'role.observer': 'observer',
  vote: ({ group, weight }) => `group ${group}, weight ${weight}`,
  'reason.weighted': 'The reachable voters do not form a quorum under the configured groups and weights.',
  'reason.uncertain': 'The members whose status is unknown may have their own leader and quorum.',
  'reason.unobserved': 'The ensemble may still be serving clients. The values below are the last known ones.',
  'reason.mayLead': ({ name }) =>
    `${name} is responding but not serving clients. Either it is the leader with leaderServes=no, or it is still joining the ensemble.`,
  'reason.stray': ({ name }) =>
    `${name} could not be matched to a server line, so it is not counted as a voter.`,
  'margin.unknown': 'Fault tolerance is unknown because Vivarium cannot see all voters.',
  'margin.doubted': ({ name }) =>
    `Fault tolerance is unknown because ${name} has never responded and may not be a voter.`,
  'margin.weighted': 'Losing a single voter can break the quorum. See the members marked “Do not stop”.',
  'margin.none': 'Losing another voter will break the quorum.',
  'margin.some': ({ n }) => `The ensemble can lose ${voters(n)}.`,
  'margin.disputed': 'The members’ configurations list different servers.',
  'reason.isolated': ({ name }) => `${name} is isolated: all its links to other members are cut.`,
  'reason.cuts': ({ n, names }) =>
    `${plural(n, 'link is', 'links are')} cut: ${names}. These members cannot reach each other.`,
  'reason.noLeader': ({ n, needed }) =>
    `No leader yet: ${n} voters are reachable, and ${needed} must vote for the same candidate.`,
  'reason.minority': ({ n, needed }) =>
    `Only ${plural(n, 'voter is', 'voters are')} reachable; ${needed} are required to elect a leader or commit a write.`,
  'reason.syncing': ({ name }) => `${name} is still syncing and does not count toward the quorum yet.`,
  'reason.leaders': ({ names }) => `More than one leader: ${names}.`,
  'reason.evenVoters': ({ voters: n, fewer, spare }) =>
    `${n} voters are no safer than ${fewer}: either way, the ensemble ${Number(spare) === 0 ? 'cannot lose any voter' : `can lose only ${voters(spare)}`}.`,
  'reason.promote': ({ name }) => `To make the observer ${name} a voter, use Change members.`,
  'reason.addVoter': 'To add a voter, use Change members.',
  'reason.sidTwice': ({ sid, address }) =>
    `Two servers are using ID ${sid}; one of them reports the address ${address}. Check the myid files.`,
  'reason.sidTwiceSilent': ({ sid }) => `Two servers are using ID ${sid}. Check the myid files.`,
  'reason.listsDiffer': ({ by, sid, theirs, ours, seers }) =>
    `The configurations disagree about server ${sid}: ${theirs} on ${by}, but ${ours} on ${seers}.`,
  'reason.uncounted': ({ names }) =>
    `Another member’s configuration lists ${names}, but the leader’s configuration does not. Vivarium polls only the servers that the leader lists.`,
  uncounted: 'not listed by leader',
  'reason.noLine': 'no server line',
  'reason.memberRefused': ({ seers, at, why }) =>
    `No connection between ${seers} and the member at ${at}: ${why}.`,
  'spare.wrong': ({ address }) =>
    `${address} is not responding and does not match any member’s address. Correct the connect string.`,
  'spare.unknown': ({ address }) =>
    `${address} is not responding. Either the address is wrong, or it belongs to a member whose status is unknown.`,
  'spare.unlisted': ({ address }) =>
    `${address} is not in the ensemble’s configuration. If the server was removed, remove it from the connect string too.`,
  'spare.duplicate': ({ address }) =>
    `${address} points to a member that is already in the connect string under another address.`,
  'ports.label': ({ host }) => `Client ports of the other members on ${host}`,
  'ports.find': 'Find members',
  'ports.invalid': ({ n }) => `Enter up to ${n} ports from 1 to 65535, separated by commas.`,
  'ports.none': ({ ports }) =>
    `No member of this ensemble was found at ${ports}. Check clientPort in the member’s zoo.cfg.`,
  cannotHandOver:
    'Only Vivarium’s built-in ZooKeeper server can hand over leadership. For maintenance, stop this leader. Its clients will reconnect, and the other members will elect a new leader.',
} satisfies Catalogue;

export const useEnsembleTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type EnsembleTranslate = TranslateArea<typeof en>;
