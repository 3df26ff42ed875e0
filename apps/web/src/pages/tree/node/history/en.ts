import type { Catalogue } from '../../../../shared/i18n/message.ts';
import { plural } from '../../../../shared/i18n/plural.ts';
import { createTexts } from '../../../../shared/i18n/texts.ts';

export const en = {
  none: 'Vivarium has no undo record for this znode.',
  noTap: 'Listing individual writes by other clients requires the tap.',
  'noTap@files': 'These files do not include a transaction log, so earlier versions are unknown.',
  from: ({ zxid }) => `Writes by all clients are recorded starting at zxid ${zxid}.`,
  others: ({ what }) =>
    `Another client ${what}, or Vivarium did so without an undo record (for example, in a very large job).`,
  'others.created': 'created the znode',
  'others.deleted': 'deleted the znode',
  'others.recreated': 'deleted and recreated the znode',
  'others.data': ({ n }) => `wrote the data ${Number(n) === 1 ? 'once' : plural(n, 'time', 'times')}`,
  'others.acl': ({ n }) => `wrote the ACL ${Number(n) === 1 ? 'once' : plural(n, 'time', 'times')}`,
  and: ', and ',
  session: ({ id }) => `session ${id}`,
  isUndo: 'written by an undo',
  isUndone: 'undone',
  isUnconfirmed: 'not confirmed',
  restoreBefore: 'Restore previous value…',
  current: 'The znode already has this value.',
  backups: 'Values in backups',
  'backups.unlisted': 'Could not list backups, which may hold earlier values.',
  'backups.more': ({ n }) => `Show older backups (${n})`,
  backup: 'Value in backup',
  'backup.loading': 'Loading the backup…',
  'backup.missing': 'The backup does not contain this znode.',
  'backup.masked': 'The value is masked. To reveal or restore it, open the tree in this backup.',
  'backup.then': ({ version }) => `In the backup (v${version})`,
  'backup.now': 'Now',
} satisfies Catalogue;

export const useHistoryTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
