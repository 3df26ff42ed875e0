import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { SPAN_EN } from '../../shared/i18n/span-text.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

export const en = {
  applications: 'Applications',
  view: 'View',
  'view.drawing': 'Diagram',
  'view.list': 'List',
  drawing: 'Application diagram',
  denied: 'No permission to list children',
  failed: 'Failed to load. Retry',
  waiting: ({ n }) => `${formatInteger(n)} new (move the pointer away to show)`,
  dated: ({ time, sentence }) => `At ${time}: ${sentence}`,
  updating: ({ time }) => `as of ${time}, updating…`,
  reading: 'Reading the tree…',
  unreadable: 'Cannot read the tree because Vivarium has no session with this ensemble.',
  bare: 'Nothing is stored here yet.',
  'bare.then': 'Nothing was stored here at that time.',
  'bare.one': 'The server that Vivarium is reading from is empty. Other servers may have data.',
  'bare.create': 'Create a znode',
  frozen: ({ time }) => `Showing the tree as of ${time}.`,
  stale: ({ time }) =>
    `Showing the tree as of ${time}. Vivarium cannot tell whether it has changed since then.`,
  split:
    'This tree is from one server only. Each of the other servers may have a different tree and accept writes.',
  open: 'Open in the tree',
  'key.ephemeral': 'ephemeral',
  'key.fresh': 'just written',
  'key.trouble': 'needs attention',
  persistent: 'persistent',
  ephemeral: 'ephemeral',
  container: 'container',
  ttl: 'TTL',
  holds: 'first in line for the lock or election',
  'closed.open': 'No permission to read this znode. Open its ACL.',
  ephemerals: ({ n }) => `${plural(n, 'ephemeral znode', 'ephemeral znodes')}.`,
  others: ({ n }) => `${n} more`,
  size: ({ n }) => plural(n, 'znode', 'znodes'),
  'size.about': ({ size }) => `about ${size}`,
  'size.old': ({ size, time }) => `${size} at ${time}`,
  'pace.rate': ({ n }) => `${n} writes/s`,
  'pace.rare': ({ n }) => `${plural(n, 'write', 'writes')}/min`,
  'pace.idle': ({ span }) => `no writes for ${span}`,
  'pace.unknown': 'write rate unknown',
  ...SPAN_EN,
  'kind.lock': 'Lock',
  'kind.election': 'Election',
  'kind.queue': 'Queue',
  'kind.group': 'Group',
  'kind.configuration': 'Config',
  'does.lock': ({ holder, n }) =>
    Number(n) === 0 ? `${holder} holds the lock.` : `${holder} holds the lock, ${formatInteger(n)} waiting.`,
  'does.lock.free': 'The lock is not held.',
  'does.election': ({ leader, next }) => `${leader} is the leader, and ${next} is next in line.`,
  'does.election.alone': ({ leader }) => `${leader} is the leader, with no standby.`,
  'does.election.none': 'The application has no leader.',
  'does.queue': ({ n }) =>
    Number(n) === 0 ? 'The queue is empty.' : `${plural(n, 'item', 'items')} waiting.`,
  'does.queue.claimed': ({ n, claimed }) =>
    `${plural(n, 'item', 'items')} in the queue, ${formatInteger(claimed)} in progress.`,
  'does.group': ({ n }) => `${plural(n, 'group member is', 'group members are')} registered.`,
  'does.group.shared': ({ n, sessions }) =>
    `${formatInteger(n)} ephemeral znodes owned by ${plural(sessions, 'session', 'sessions')}.`,
  try: 'Try it',
  take: 'Take a lock',
  'take.will': ({ path }) =>
    `Creates ${path}/lock- as an ephemeral sequential znode in the dashboard’s own session and waits for the lock.`,
  'take.taken': ({ name }) => `Requested the lock by creating ${name}`,
  'take.waits': ({ n }) => `Stop waiting (${formatInteger(n)} ahead)`,
  'take.holds': 'Release the lock',
  'take.leave': ({ path }) => `Deletes ${path}. The next client in line moves up.`,
  'take.left': 'Deleted your lock znode. You are no longer holding or waiting for the lock',
  edit: 'Edit a config',
  'edit.will': ({ path }) => `Opens ${path}. Clients that watch it are notified when you save.`,
  startDemo: 'Start the demo',
  'app.probably': ({ name }) => `Probably ${name}`,
  'app.simulated': ({ name }) => `${name}, simulated`,
  'members.details': 'Details',
  'members.member': 'Member',
  'members.role': 'Mode',
  'column.application': 'Application',
  'column.znodes': 'Znodes',
  'column.writes': 'Writes',
} satisfies Catalogue;

export const useOverviewTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type OverviewTranslate = TranslateArea<typeof en>;
