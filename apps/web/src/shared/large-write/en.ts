import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Write without checking every member?',
  confirm: 'Write anyway',
} satisfies Catalogue;

export const useLargeWriteTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
