import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  copies: ({ name, n }) => `${name}: one of ${formatInteger(n)} copies. Choose another`,
  readOnly: 'Read-only',
  'readOnly.why': 'Vivarium never writes to these files',
  region: 'State shown',
  last: ({ name, time }) => `${name} at its last transaction, ${time}`,
  'last.good': ({ name, time }) => `${name} at its last good transaction, ${time}`,
  'last.snapshot': ({ name, zxid }) => `${name} as of its snapshot, zxid ${zxid}`,
  damage: ({ file, byte }) =>
    `${file} cannot be read from byte ${formatInteger(byte)} on, or does not continue the history there. Later transactions are not in this tree.`,
  skipped: ({ file }) => `${file} is newer, but cannot be loaded, and the logs do not reach it.`,
  fuzzy:
    'Not of one moment: the snapshot was taken while the tree could change, and no log completes it. Some later changes may be in this tree, and others not.',
  seeFiles: 'Show the verdict',
  goTo: 'Go to a time or zxid',
  'goTo.wrong': 'Enter a zxid such as 0x1a2, or a time such as 2025-03-01 14:05:00',
  'reading.tree': ({ name }) => `Reading the tree of ${name}…`,
  'reading.activity': ({ name }) => `Reading the logs of ${name}…`,
  bytes: ({ done, total }) => `${done} of about ${total}`,
  txns: ({ n }) => plural(n, 'transaction', 'transactions'),
  failed: ({ name, why }) =>
    `The files of ${name} cannot be read: ${why}. Check the disk, and open them again.`,
  noTree: ({ name }) => `${name} has no tree`,
  'noTree.why':
    'No snapshot can be loaded, and the logs do not begin with the first transaction. Activity lists the transactions that can be read.',
  seeActivity: 'Open Activity',
  'timeline.zxid': ({ name }) => `last zxid of ${name}`,
  'timeline.each': ({ span }) => `from the logs · ${span} per bar`,
  'timeline.none': 'No transaction can be read from logs',
  'timeline.last': 'last record',
  'timeline.pick': 'Show the tree at an earlier time',
} satisfies Catalogue;

export const useFilesFrameTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
