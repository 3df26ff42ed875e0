import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  limitUnknown: 'Write without checking every member?',
  unmasks: 'Make masked values visible?',
  harms: 'Change an application’s znode?',
  confirm: 'Write anyway',
} satisfies Catalogue;

export const useConfirmationTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
