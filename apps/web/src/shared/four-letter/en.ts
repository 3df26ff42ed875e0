import { FOUR_LETTER_EN } from '@vivarium/base';
import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  ...FOUR_LETTER_EN,
  word: 'Command',
  form: 'Shown as',
  parsed: 'Parsed',
  raw: 'Raw',
  name: 'Name',
  value: 'Value',
  again: 'Refresh',
  copy: 'Copy output',
  copied: 'Output copied',
  asking: 'Reading…',
  readAt: ({ age }) => `read ${age}`,
  notParsed: 'This response is plain text.',
  filter: 'Filter names',
  byAdminServer: ({ word, url }) =>
    `The ${word} four-letter command is not allowed. This response is from the AdminServer at ${url}`,
  possibleWatchers: ({ n }) =>
    `${plural(n, 'session is watching', 'sessions are watching')} a parent and will also be notified if the watch is recursive:`,
  blind: 'Blocked or unanswered four-letter commands',
} satisfies Catalogue;

export const useFourLetterTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
