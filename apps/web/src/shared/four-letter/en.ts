import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  close: 'Close the panel',
  panels: 'Details of the member',
  'panel.mntr': 'mntr',
  'panel.4lw': '4lw',
  'panel.config': 'Configuration',
  'panel.log': 'Events',
  word: 'Command',
  form: 'Shown as',
  parsed: 'Parsed',
  raw: 'Raw',
  name: 'Name',
  value: 'Value',
  again: 'Refresh',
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
  noEvents: 'This member has had no events since you opened the page.',
  time: 'Time',
  event: 'Event',
} satisfies Catalogue;

export const useFourLetterTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
