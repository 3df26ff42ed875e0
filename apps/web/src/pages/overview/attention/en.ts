import type { Catalogue } from '../../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../../shared/i18n/plural.ts';
import { createTexts, type TranslateArea } from '../../../shared/i18n/texts.ts';

export const en = {
  applications: ({ n }) => `${plural(n, 'application needs', 'applications need')} attention.`,
  title: 'Needs attention',
  open: 'Open Health',
  all: ({ n }) => `View all ${formatInteger(n)} in Health`,
  todo: 'What to do',
  'outage.start': ({ names }) => `Start ${names}`,
  'outage.start.some': ({ n, names }) => `Start ${n} of ${names}`,
  'outage.start.weighted':
    'Electing a leader requires more than half of the weight in more than half of the groups.',
  'outage.uncertain':
    'The ensemble may still be serving clients. Check this machine’s network, VPN, or tunnel first, then check the members.',
  'outage.start.one': ({ needed, voters }) =>
    `Starting one member is enough: electing a leader requires ${needed} of ${voters} voters.`,
  'outage.start.more': ({ n, needed, voters }) =>
    `Start at least ${n} of these members: electing a leader requires ${needed} of ${voters} voters.`,
  'outage.files':
    'If a member has lost its files or was restored, read the manual before starting any member. Otherwise, writes may be lost.',
  'outage.none': 'Check that the servers are running and reachable from Vivarium.',
  'outage.next': 'Open Ensemble',
  'outage.or': ' or ',
  'outage.sessions': 'Sessions will not expire until then, so locks and ephemeral znodes will remain.',
} satisfies Catalogue;

export const useAttentionTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type AttentionTranslate = TranslateArea<typeof en>;
