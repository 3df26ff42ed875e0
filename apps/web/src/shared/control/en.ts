import type { Catalogue, Fill } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

/** Returns a text such as "2 of 3 voters remain". */
const left = ({ after, voters }: Fill): string =>
  `${after} of ${plural(voters, 'voter', 'voters')} will remain`;
const spare = ({ after, needed }: Fill): string => {
  const n = Number(after) - Number(needed);
  return n === 0 ? 'one more failure would stop all writes' : `${n} more can fail without stopping writes`;
};

/** Texts for actions on embedded members (kill, pause, …): buttons, effects and the confirmation dialog. */
export const en = {
  'act.kill': ({ name }) => `Kill ${name}`,
  'act.pause': ({ name, s }) => `Pause ${name} for ${s} s`,
  'act.resume': ({ name }) => `Resume ${name}`,
  'act.restart': ({ name }) => `Restart ${name}`,
  'act.start': ({ name }) => `Start ${name}`,
  'act.isolate': ({ name }) => `Isolate ${name}`,
  'act.rejoin': ({ name }) => `Rejoin ${name}`,
  'act.handOver': ({ name }) => `Hand over leadership from ${name}`,
  'act.cut': ({ n }) => `Cut ${plural(n, 'link', 'links')}`,
  'act.heal': ({ n }) => `Heal ${plural(n, 'link', 'links')}`,
  actions: 'Actions',
  'link.hint': 'Click a link to cut or heal it.',
  'link.connected': 'connected',
  'link.cut': 'cut',
  'link.down': 'down',
  killLeader: 'Kill the leader',
  isolateLeader: 'Isolate the leader',
  'search.rejoin': ({ action }) => `${action} (heal the partition)`,
  'search.isolate': ({ action }) => `${action} (network partition)`,
  'short.kill': 'Kill',
  'short.pause': ({ s }) => `Pause ${s} s`,
  'short.resume': 'Resume',
  'short.restart': 'Restart',
  'short.start': 'Start',
  'short.handOver': 'Hand over leadership',
  'short.isolate': 'Isolate',
  'short.rejoin': 'Rejoin',
  'does.kill': ({ name }) => `${name} will be killed.`,
  'does.pause': ({ name, s }) => `${name} will not respond for ${s} s.`,
  'does.resume': ({ name }) => `${name} will resume and respond to requests again.`,
  'does.restart': ({ name }) => `${name} will restart and keep its data.`,
  'does.start': ({ name }) => `${name} will start with the data it had when it stopped.`,
  'does.isolate': ({ name }) => `The network links between ${name} and all other members will be cut.`,
  'does.rejoin': ({ name }) => `The network links between ${name} and the other members will be restored.`,
  'does.handOver': ({ name }) =>
    `Another in-sync voter will take over as leader from ${name}. Clients will stay connected, but their writes will pause briefly.`,
  'does.cut': ({ pairs }) => `These members will no longer be able to reach each other: ${pairs}.`,
  'does.heal': ({ pairs }) => `These members will be able to reach each other again: ${pairs}.`,
  'outcome.nothing': () => 'Nothing else will change.',
  'outcome.quorumKept': (fill) => `${left(fill)}; ${spare(fill)}.`,
  'outcome.newElection': (fill) =>
    `${left(fill)} and elect a new leader; writes will pause until then. After that, ${spare(fill)}.`,
  'outcome.quorumLost': ({ after, voters, needed }) =>
    `Only ${after} of ${plural(voters, 'voter', 'voters')} will remain (${needed} required), so all writes will stop.`,
  'outcome.notInSync': ({ after, voters, needed }) =>
    `Only ${after} of ${plural(voters, 'voter', 'voters')} will remain in sync (${needed} required), so all writes will stop until another voter catches up.`,
  'outcome.stillNoQuorum': ({ after, voters, needed }) =>
    `Writes will still be unavailable: a quorum requires ${needed} of ${plural(voters, 'voter', 'voters')}, and only ${after} will be available.`,
  'outcome.quorumRegained': ({ after, voters }) =>
    `${after} of ${plural(voters, 'voter', 'voters')} will be connected, so writes will resume.`,
  cutOff: ({ names }) => `Cut off from the leader: ${names}.`,
  clientsMove: ({ n }) => `${plural(n, 'client', 'clients')} will be disconnected.`,
  'did.kill': ({ name }) => `${name} was killed`,
  'did.pause': ({ name, s }) => `${name} is paused for ${s} s`,
  'did.resume': ({ name }) => `${name} was resumed`,
  'did.restart': ({ name }) => `${name} was restarted`,
  'did.start': ({ name }) => `${name} was started`,
  'did.isolate': ({ name }) => `${name} is isolated`,
  'did.rejoin': ({ name }) => `${name} has reconnected to the other members`,
  'did.handOver': ({ name, ms }) =>
    Number(ms) === 0
      ? `${name} has handed over leadership`
      : `${name} has handed over leadership. Longest pause between acknowledged writes: ${ms} ms`,
  'did.cut': ({ n }) => `${plural(n, 'link', 'links')} cut`,
  'did.heal': ({ n }) => `${plural(n, 'link', 'links')} healed`,
  /** Separates two sentences. */
  gap: ' ',
  question: ({ act }) => `${act}?`,
  stopWrites: 'Yes, stop all writes to this ensemble',
} satisfies Catalogue;

export const useControlTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ControlTranslate = TranslateArea<typeof en>;
