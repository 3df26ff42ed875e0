import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  copies: ({ name, n }) => `${name}: one of ${formatInteger(n)} copies. Choose another`,
  readOnly: 'Read-only',
  'readOnly.why': 'Vivarium never writes to these files',
  region: 'State shown',
  last: ({ name, time }) => `${name} at its last transaction, ${time}`,
  'last.good': ({ name, time }) => `${name} at its last valid transaction, ${time}`,
  'last.snapshot': ({ name, zxid }) => `${name} as of its snapshot, zxid ${zxid}`,
  damage: ({ file, byte }) =>
    `${file} is unreadable from byte ${formatInteger(byte)} onward, or its history has a gap there. Later transactions are not included in this tree.`,
  skipped: ({ file }) => `${file} is newer but cannot be loaded, and the logs end before that snapshot.`,
  fuzzy:
    'Not a point-in-time state: the tree may have been changing during the snapshot, and no log is available to complete it. This tree may include some later changes but not others.',
  seeFiles: 'Show the verdict',
  goTo: 'Go to a time or zxid',
  'goTo.wrong': 'Enter a zxid such as 0x1a2 or a time such as 2025-03-01 14:05:00',
  'reading.tree': ({ name }) => `Reading the tree from ${name}…`,
  'reading.activity': ({ name }) => `Reading the logs from ${name}…`,
  bytes: ({ done, total }) => `${done} of about ${total}`,
  txns: ({ n }) => plural(n, 'transaction', 'transactions'),
  failed: ({ name, why }) =>
    `Could not read the files in ${name}: ${why}. Check the disk, then open the files again.`,
  noTree: ({ name }) => `${name} has no tree`,
  'noTree.why':
    'No snapshot can be loaded, and the logs do not start at the first transaction. The Activity page lists the readable transactions.',
  seeActivity: 'Open Activity',
  'timeline.zxid': ({ name }) => `last zxid of ${name}`,
  'timeline.each': ({ span }) => `from the logs · ${span} per bar`,
  'timeline.none': 'No readable transactions in the logs',
  'timeline.last': 'last record',
  'timeline.pick': 'Show the tree at an earlier time',
} satisfies Catalogue;

export const useFilesFrameTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
