import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  which: ({ names }) => `Not observed: ${names}.`,
  inSync: ({ n, all }) => `The leader counts ${n} of ${all} followers.`,
  clients: 'Clients',
  'clients.hint': 'Client connections, excluding Vivarium’s own',
  'serve.all': ({ n }) => `${n} members serve`,
  'serve.some': ({ n, all }) => `${n} of ${all} members ${Number(n) === 1 ? 'serves' : 'serve'}`,
  'serve.observed': ({ n }) => plural(n, 'observed member serves', 'observed members serve'),
  'serve.led': ({ count, name }) => `${count}, ${name} leads.`,
  'serve.leaderUnseen': ({ count }) => `${count}, the leader is not seen.`,
} satisfies Catalogue;

export const useMemberTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
