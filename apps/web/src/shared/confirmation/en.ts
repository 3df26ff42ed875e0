import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  type: ({ name }) => `Type ${name} to confirm`,
  confirm: 'Write anyway',
} satisfies Catalogue;

export const useConfirmationTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
