import type { Catalogue } from '../i18n/message.ts';
import { many } from '../i18n/plural.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

const voters = (n: unknown, all: unknown) => `${n} of ${many(all, 'voter', 'voters')}`;
const answer = (n: unknown) => (Number(n) === 1 ? 'is reachable' : 'are reachable');

export const en = {
  all: 'All ensembles',
  add: 'Add an ensemble…',
  addPage: 'Add ensemble',
  hour: 'writes, last hour',
  writes: ({ n }) => `${n} writes/s`,
  lost: 'no answer',
  locale: 'en',
  opened: 'Last opened',
  find: 'Find an ensemble by name, host or tag',
  needAttention: 'Need attention',
  attentionCount: ({ n }) => `${many(n, 'needs', 'need')} attention`,
  well: 'Healthy',
  here: 'you are here',
  noneFound: 'No ensemble matches.',
  samePage: ({ page }) => `Opens the chosen ensemble’s ${page} page`,
  keys: 'Enter: open, Ctrl Enter: new tab',

  'for.s': ({ s }) => `${s} s`,
  'for.minS': ({ min, s }) => `${min} min ${s} s`,
  'for.min': ({ min }) => `${min} min`,
  'for.h': ({ h }) => `${h} h`,
  'for.d': ({ d }) => `${d} d`,

  'state.connecting': 'Connecting to its members',
  'state.unknown': 'Unknown: no member answers',
  'state.noQuorum': ({ n, all }) => `No quorum: ${voters(n, all)} ${answer(n)}`,
  'state.electing': ({ n, all }) => `Electing a leader: ${voters(n, all)} ${answer(n)}`,
  'state.uncertain': 'No observed member has a leader',
  'state.partly': ({ n, all }) => `Quorum held, ${voters(n, all)} not observed`,
  'state.leaderUnseen': 'Quorum held, leader not seen',
  'state.led': ({ n, all }) => `${voters(n, all)} in sync`,
  'state.observers': ({ text, n }) => `${text}, ${many(n, 'observer', 'observers')}`,
  'state.standalone': 'Runs standalone, no failover',
  'state.split': 'These servers are not one ensemble',
  'state.silent': ({ names }) => `No answer from ${names}`,
  'state.lag': ({ about, value }) => `${about} is ${many(value, 'transaction', 'transactions')} behind`,

  'state.certificate': ({ about, value }) =>
    Number(value) < 0
      ? `Certificate of ${about} has expired`
      : `Certificate of ${about} expires in ${many(value, 'day', 'days')}`,

  'why.silent': ({ names }) => `No answer from ${names}.`,
  'why.electing': ({ names }) => `Members trying to elect a leader: ${names}.`,
  'why.clients': ({ n }) => `${many(n, 'client', 'clients')} cannot read or write.`,
  'why.unknown': 'Cannot tell whether clients can read and write.',
  'why.split': 'Each server has its own data.',
  'why.quorum': ({ n, all }) => `Quorum is held by ${voters(n, all)}.`,
  'why.fragile': 'If one more voter fails, nothing can be written.',
  'why.sentence': ({ text }) => `${text}.`,
  'why.no-leader': 'Nothing can be written.',
  'why.two-leaders': 'Clients may read different data.',
  'why.member-silent': '',
  'why.leader-changes': 'Each leader change interrupts all writes.',
  'why.outstanding': 'This member’s clients wait longer than usual.',
  'why.fsync': 'This member’s slow disk delays writes.',
  'why.open-files': 'When its file descriptors run out, the member accepts no more clients.',
  'why.lag': 'This member’s clients read stale data.',
  'why.znodes': 'With more znodes, restarts and snapshots take longer.',
  'why.certificate': 'Clients and members refuse TLS connections with an expired certificate.',
  'why.no-approval': 'A second person should have approved this write.',
  'why.audit': 'Vivarium refuses all writes until it can write its audit log again.',

  'short.noQuorum': ({ time }) => `no quorum for ${time}`,
  'short.unknown': ({ time }) => `no answer for ${time}`,
  'short.findings': ({ n }) => many(n, 'problem', 'problems'),
  'short.split': 'not one ensemble',
  'short.silent': ({ n }) => `${many(n, 'member', 'members')} not answering`,
  'short.no-leader': 'no leader',
  'short.two-leaders': 'two leaders',
  'short.member-silent': 'member not answering',
  'short.leader-changes': 'frequent elections',
  'short.outstanding': 'request backlog',
  'short.fsync': 'slow disk',
  'short.open-files': 'many open files',
  'short.lag': 'follower behind',
  'short.znodes': 'fast znode growth',
  'short.certificate': ({ value }) =>
    Number(value) < 0 ? 'certificate expired' : `cert expires in ${many(value, 'day', 'days')}`,
  'short.no-approval': 'unapproved write',
  'short.audit': 'audit log error',
  'short.standalone': 'standalone',
} satisfies Catalogue;

export const useEnsemblesTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type EnsemblesTranslate = TranslateArea<typeof en>;
