import type { Catalogue } from '../../../shared/i18n/message.ts';
import { formatInteger } from '../../../shared/i18n/plural.ts';
import { createTexts, type TranslateArea } from '../../../shared/i18n/texts.ts';

export const en = {
  pending: ({ text }) => `Pending: ${text}`,
  title: 'Needs attention',
  all: ({ n }) => (Number(n) === 1 ? 'Open Health' : `All ${formatInteger(n)} in Health`),
  todo: 'What to do',
  'outage.start': ({ names }) => `Start ${names}`,
  'outage.start.some': ({ n, names }) => `Start ${n} of ${names}`,
  'outage.start.weighted':
    'Electing a leader needs more than half of the weight in more than half of the groups.',
  'outage.uncertain':
    'The ensemble may still serve its clients. Check this machine’s network, VPN or tunnel first, and then the members.',
  'outage.start.one': ({ needed, voters }) =>
    `Starting one member is enough: electing a leader needs ${needed} of ${voters} voters.`,
  'outage.start.more': ({ n, needed, voters }) =>
    `Start at least ${n} of these members: electing a leader needs ${needed} of ${voters} voters.`,
  'outage.files':
    'If a member has lost its files or was restored, start nothing before you have read the manual: writes can be lost.',
  'outage.none': 'Check whether the servers are running, and whether Vivarium can connect to them.',
  'outage.next': 'Open Ensemble',
  'outage.or': ' or ',
  'outage.sessions': 'Until then no session expires, so locks and ephemeral znodes stay.',
} satisfies Catalogue;

export const useAttentionTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type AttentionTranslate = TranslateArea<typeof en>;
