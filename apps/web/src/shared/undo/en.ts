import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Undo this change?',
  writes: ({ n }) =>
    Number(n) === 1 ? 'Undoing sends one write:' : `Undoing sends ${n} writes in a background job:`,
  more: ({ n }) => `and ${n} more`,
  expects: ({ version }) => `, expects version ${version}`,
  cancel: 'Cancel',
  undone: 'Undone',
  undoing: 'Undo started. Its progress is on the Jobs page.',
  undo: 'Undo',
} satisfies Catalogue;

export const useUndoTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
