import { FILE_PROBLEM_TEXTS, STORE_TEXTS } from '@vivarium/contract';
import type { Catalogue } from '../../shared/i18n/message.ts';
import { plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';
import { storeTexts } from './store-texts.ts';

const { damaged, cut, missing, newer, unreadable } = FILE_PROBLEM_TEXTS;

export const en = {
  title: ({ n }) => `Vivarium could not fully read ${plural(n, 'file', 'files')} in its data directory`,
  dismiss: 'Dismiss',
  found: ({ is, time }) => `${is} (detected ${time}).`,
  advice: ({ lost, fix }) => `${lost} ${fix}`,
  'is.damaged': damaged.is,
  'is.cut': cut.is,
  'is.missing': missing.is,
  'is.newer': newer.is,
  'is.unreadable': unreadable.is,
  'fix.newer': newer.fix,
  'fix.unreadable': unreadable.fix,
  ...storeTexts(STORE_TEXTS),
} satisfies Catalogue;

export const useFileProblemTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
