import type { Catalogue } from '../../../../shared/i18n/message.ts';
import { plural } from '../../../../shared/i18n/plural.ts';
import { createTexts } from '../../../../shared/i18n/texts.ts';

export const en = {
  none: 'Vivarium has no undo record for this znode.',
  kept: ({ max, used }) =>
    `Values that Vivarium replaced are kept until the undo records of this ensemble exceed ${max}. They take ${used} so far.`,
  noTap: 'Writes of other clients are listed one by one only with the tap.',
  'noTap@files': 'These files have no transaction log, so earlier versions are unknown.',
  from: ({ zxid }) => `Writes of all clients are recorded from zxid ${zxid}.`,
  others: ({ what }) =>
    `Somebody ${what}: another client, or Vivarium without an undo record, as in a very large job.`,
  'others.created': 'created the znode',
  'others.deleted': 'deleted the znode',
  'others.recreated': 'deleted and recreated the znode',
  'others.data': ({ n }) => `wrote the data ${Number(n) === 1 ? 'once' : plural(n, 'time', 'times')}`,
  'others.acl': ({ n }) => `wrote the ACL ${Number(n) === 1 ? 'once' : plural(n, 'time', 'times')}`,
  and: ', and ',
  isUndo: 'by an undo',
  isUndone: 'undone',
  isUnconfirmed: 'not confirmed',
  restoreBefore: 'Restore the value before…',
  current: 'The znode already has this value.',
} satisfies Catalogue;

export const useHistoryTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
