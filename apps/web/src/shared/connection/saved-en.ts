import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  'cost.tap':
    'The tap connects to the leader’s quorum port. The leader sends the tap a full copy of the tree, at most once every 10 minutes, and Vivarium keeps that copy in memory.',
  'cost.probe':
    'The probe queries each election port for its vote every 500 ms, or every 20 ms during an election. It does not affect the vote.',
  'cost.trustFoundMembers':
    'This keeps the tree available when the servers you entered are down. However, anyone who can add a member to the ensemble could capture the credentials.',
  withheld: ({ addresses }) =>
    `Other members are serving requests, but Vivarium is not allowed to send them your credentials: ${addresses}.`,
  'withheld.byFlag':
    'To allow this, set watch.trustFoundMembers in the configuration or add --trust-found-members to vivarium up.',
  'withheld.use': 'Use these members…',
  'withheld.title': 'Send the saved credentials?',
  'withheld.note': ({ addresses }) =>
    `The credentials will be sent to ${addresses} and to any members that Vivarium discovers later.`,
  'withheld.send': 'Send and save',
  'on.tap': 'Turn on the tap',
  'off.tap': 'Turn off the tap',
  'on.probe': 'Turn on the probe',
  'off.probe': 'Turn off the probe',
  byFlag: ({ source }) => `Set watch.${source} in the configuration or add --${source} to vivarium up.`,
  noTapInChroot: 'The tap sees the whole tree, so it requires a connection without a chroot.',
  reconnects: 'If you change this setting, Vivarium will reconnect and stop any running jobs.',
  connect: 'Connect',
  disconnect: 'Disconnect',
  open: 'Open',
  moved: 'This connection now points to a different ensemble, which has its own URL.',
  'status.connected': 'Connected.',
  'status.connecting': 'Connecting…',
  'status.disconnected': 'Disconnected. Vivarium is not contacting these servers.',
  'status.replaced': 'Command-line options override this connection’s settings for this run.',
  'status.failed': ({ fault }) => `Could not open the connection: ${fault}. Vivarium will retry every 30 s.`,
  'status.unknown': 'Status unknown: the Vivarium server is not responding.',
} satisfies Catalogue;

export const useSavedTexts = createTexts(en, async () => (await import('./saved-zh.ts')).zh);
