import type { Catalogue } from '../../i18n/message.ts';
import { plural } from '../../i18n/plural.ts';
import { createTexts } from '../../i18n/texts.ts';

export const en = {
  loading: 'Loading…',
  empty: 'Nothing to show.',
  noMatch: 'Nothing matches the filter.',
  name: 'Name',
  value: 'Value',
  time: 'Time',
  event: 'Event',
  back: 'Close the details (Esc)',
  actions: 'Actions',
  waiting: ({ n }) => `Show ${plural(n, 'new row', 'new rows')}`,
} satisfies Catalogue;

export const useTableTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
