import type { Catalogue } from '../i18n/message.ts';
import { formatInteger } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  region: 'Point in time shown',
  asOf: ({ time }) => `As it was at ${time}`,
  asOfZxid: ({ zxid }) => `As it was after zxid ${zxid}`,
  facts: ({ day, age }) => `${day}, ${age}, read-only`,
  'backup.title': ({ time }) => `Backup from ${time}`,
  'backup.inexact': ({ day, age }) => `${day}, ${age}, read-only, not a point-in-time snapshot`,
  'backup.comparing': ({ n }) => `${formatInteger(n)} live znodes read for the comparison`,
  'backup.gone': 'This backup does not exist; it may have been deleted',
  'backup.failed': 'This backup cannot be opened',
  readOnly: 'read-only',
  before: 'Previous change',
  after: 'Next change',
  'before.none': 'No earlier change is recorded at or below this path',
  'after.none': 'No later change is recorded at or below this path',
  'members.epoch': ({ epoch }) => `epoch ${epoch} at that time`,
  'members.unknown': 'Unknown: Vivarium has no record of the leader at that time.',
  live: 'Back to live',
  reading: 'Loading past state…',
  'early.title': ({ day, time }) => `The recorded history starts on ${day} at ${time}`,
  'early.none': 'Vivarium has no record of this ensemble yet',
  'early.go': 'Show the earliest state',
  'gap.title': 'Vivarium was not recording at that time',
  'gap.why': 'The transactions from that period are missing from Vivarium’s history.',
  'noTap.title': 'Past states are not recorded',
  'noTap.why':
    'You are viewing the live tree. Recording past states requires the tap. The Activity page lists the changes made through Vivarium.',
  'noTap.audit': 'Open Activity',
  fuzzy: 'not exact: a snapshot was being written, so the tree includes some later changes',
  'live@files': 'Back to the last state',
  'early.title@files': ({ day, time }) => `The files contain no data from before ${day} at ${time}`,
  'early.none@files': 'The files contain no earlier tree',
  'gap.title@files': 'The files do not cover that time',
  'gap.why@files': 'The transactions from that period are missing from the logs or corrupt.',
} satisfies Catalogue;

export const usePastTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
