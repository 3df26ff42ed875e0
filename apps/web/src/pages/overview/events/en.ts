import type { Catalogue } from '../../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../../shared/i18n/plural.ts';
import { createTexts } from '../../../shared/i18n/texts.ts';

export const en = {
  busiest: 'Busiest',
  routine: 'Znode changes in the last minute',
  'routine.created': ({ created, deleted }) =>
    `${formatInteger(created)} created, ${formatInteger(deleted)} deleted`,
  'routine.changed': ({ n }) => plural(n, 'change', 'changes'),
  'routine.atLeast': ({ n }) => `at least ${formatInteger(n)}`,
  list: 'Important events',
} satisfies Catalogue;

export const useEventTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
