import type { Catalogue } from '../../i18n/message.ts';
import { plural } from '../../i18n/plural.ts';
import { createTexts } from '../../i18n/texts.ts';

export const en = {
  folded: ({ n }) => `Show ${plural(n, 'unchanged line', 'unchanged lines')}`,
  lineEnds: ({ from, to }) => `All line endings change from ${from} to ${to}.`,
} satisfies Catalogue;

export const useDiffTexts = createTexts(en, async () => (await import('./diff-zh.ts')).zh);
