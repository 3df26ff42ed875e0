import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  word: 'Command',
  form: 'Shown as',
  parsed: 'Parsed',
  raw: 'Raw',
  name: 'Name',
  value: 'Value',
  again: 'Refresh',
  copy: 'Copy the output',
  copied: 'Output copied',
  asking: 'Reading…',
  readAt: ({ age }) => `read ${age}`,
  notParsed: 'This answer is plain text.',
  filter: 'Filter names',
  refused: ({ member, word }) => `Blocked on ${member}: ${word}.`,
  byAdminServer: ({ word, url }) =>
    `${word} is not allowed as a four-letter command. This answer is from the AdminServer at ${url}`,
  silent: ({ member, word, cause }) => `${member} did not answer ${word}: ${cause}`,
  unasked: ({ member, word, cause }) => `${member} was not asked for ${word}: ${cause}`,
  possibleWatchers: ({ n }) =>
    `${plural(n, 'session watches a parent, and is', 'sessions watch a parent, and are')} notified too if that watch is recursive:`,
  blind: 'Blocked or unanswered four-letter commands',
} satisfies Catalogue;

export const useFourLetterTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
