import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  which: ({ names }) => `Status unknown: ${names}.`,
  inSync: ({ n, all }) => `The leader reports ${n} of ${all} followers in sync.`,
  clients: 'Clients',
  'clients.hint': 'Client connections, excluding Vivarium’s own',
  'serve.all': ({ n }) => `${n} members are serving`,
  'serve.every': ({ n }) => `All ${n} members are serving`,
  'serve.some': ({ n, all }) => `${n} of ${all} members ${Number(n) === 1 ? 'is' : 'are'} serving`,
  'serve.observed': ({ n }) => plural(n, 'reachable member is serving', 'reachable members are serving'),
  'serve.led': ({ count, name }) => `${count}; ${name} is the leader.`,
  'serve.leaderUnseen': ({ count }) => `${count}; the leader is unknown.`,
} satisfies Catalogue;

export const useMemberTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
