import type { Catalogue } from '../i18n/message.ts';
import { formatInteger, plural } from '../i18n/plural.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

export const en = {
  'state.now': ({ n }) => `${plural(n, 'problem needs', 'problems need')} action now.`,
  'state.soon': ({ n }) => `${plural(n, 'problem needs', 'problems need')} action soon.`,
  'state.healthy': 'Healthy.',
  'state.partial': ({ n, all }) =>
    `No problem found in ${formatInteger(n)} of ${plural(all, 'check', 'checks')}.`,
  'state.checking': 'Checking…',
  'state.unknown': 'Could not check: no member answers.',
  'state.unconfirmed': 'Health is not confirmed.',
  'level.now': 'Now',
  'level.soon': 'Soon',
  'level.advice': 'Advice',
  fix: 'Fix: ',
  'subject.member': ({ name }) => `member ${name}`,
  'subject.client': ({ name }) => `client ${name}`,
  'subject.ensemble': 'whole ensemble',
  report: 'Download report',
  'report.markdown': 'As Markdown',
  'report.json': 'As JSON',
  procedure: 'Before you change a member, read: ',
  'procedure.restart': 'Restart members one by one',
  'procedure.replace': 'Replace the data of one member',
  'procedure.restore': 'Restore the ensemble',
  'step.check': ({ check }) => `Check: ${check}`,
  copy: 'Copy',
  copied: 'Copied',
} satisfies Catalogue;

export const useFindingTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type FindingTranslate = TranslateArea<typeof en>;
