import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  'cost.tap':
    'The tap connects to the leader’s quorum port. It costs the leader one copy of its tree, at most every 10 minutes, and Vivarium keeps that tree in memory.',
  'cost.probe':
    'The probe asks each election port for its vote every 500 ms, and every 20 ms during an election. It changes no vote.',
  'cost.trustFoundMembers':
    'The tree then works while the servers that you entered are down. Anybody who can add a member to the ensemble could capture the login.',
  withheld: ({ addresses }) => `Other members serve, but are not allowed to get your login: ${addresses}.`,
  'withheld.byFlag':
    'To allow that, set watch.trustFoundMembers in the configuration, or add --trust-found-members to vivarium up.',
  'withheld.use': 'Use these members…',
  'withheld.title': 'Send the saved login?',
  'withheld.note': ({ addresses }) =>
    `It would be sent to ${addresses}, and to members that Vivarium finds later.`,
  'withheld.send': 'Send and save',
  'on.tap': 'Turn on the tap',
  'off.tap': 'Turn off the tap',
  'on.probe': 'Turn on the probe',
  'off.probe': 'Turn off the probe',
  byFlag: ({ source }) =>
    `The page cannot change this connection. Set watch.${source} in its configuration, or add --${source} to vivarium up.`,
  noTapInChroot: 'The tap sees the whole tree, so it needs a connection without a chroot.',
  reconnects: 'A change reconnects, which stops running jobs.',
  connect: 'Connect',
  disconnect: 'Disconnect',
  open: 'Open',
  moved: 'This connection now leads to another ensemble, which has its own page address.',
  'status.connected': 'Connected.',
  'status.connecting': 'Connecting…',
  'status.disconnected': 'Disconnected. Vivarium does not contact these servers.',
  'status.replaced': 'In this run, the command line sets how this ensemble is reached.',
  'status.failed': ({ fault }) => `Cannot be opened: ${fault}. Vivarium tries again every 30 s.`,
  'status.unknown': 'State unknown: the Vivarium server does not answer.',
} satisfies Catalogue;

export const useSavedTexts = createTexts(en, async () => (await import('./saved-zh.ts')).zh);
