import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  which: ({ names }) => `Not observed: ${names}.`,
  inSync: ({ n, all }) => `The leader reports ${n} of ${all} followers in sync.`,
} satisfies Catalogue;

export const useUnobservedTexts = createTexts(en, async () => (await import('./unobserved-zh.ts')).zh);
