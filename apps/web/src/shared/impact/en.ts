import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  open: ({ name }) => `Open ${name}`,
  pending: 'Checking whether an application uses this…',
  failed: 'Vivarium could not determine whether an application uses this.',
  'failed.why': 'Vivarium will assume that it is in use.',
  below: ({ name, root }) => `This includes ${name} at ${root}.`,
  more: ({ n, names }) =>
    `${plural(n, 'more application warning', 'more application warnings')}${names ? `: ${names}` : ''}.`,
  safe: 'This change is safe.',
  ifDeleted: ({ effect }) => `If you delete it: ${effect}`,
  ifChanged: ({ effect }) => `If you change it: ${effect}`,
  command: ({ name }) => `Use this ${name} command instead:`,
} satisfies Catalogue;

export const useImpactTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
