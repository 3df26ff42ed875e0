import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  open: ({ name }) => `Open ${name}`,
  pending: 'Checking whether an application uses it…',
  failed: 'Vivarium could not find out whether an application uses this.',
  'failed.why': 'It counts as in use.',
  below: ({ name, root }) => `This includes ${name} at ${root}.`,
  more: ({ n, names }) =>
    `It has ${plural(n, 'more effect', 'more effects')} on applications${names ? `: ${names}` : ''}.`,
  safe: 'This change is safe.',
  command: ({ name }) => `Instead, use the command of ${name}:`,
  type: ({ name }) => `Type ${name} to confirm`,
} satisfies Catalogue;

export const useImpactTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
