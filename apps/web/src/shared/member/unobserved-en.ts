import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  which: ({ names }) => `Not observed: ${names}.`,
  how: 'Vivarium polls only the addresses that it was given. To observe all members, list the client address of each in --connect, in the connect key of vivarium.yaml, or when adding the ensemble.',
  example: 'By the configuration, these are:',
} satisfies Catalogue;

export const useUnobservedTexts = createTexts(en, async () => (await import('./unobserved-zh.ts')).zh);
