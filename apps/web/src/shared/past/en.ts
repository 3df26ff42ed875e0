import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  region: 'Point in time shown',
  asOf: ({ time }) => `As it was at ${time}`,
  asOfZxid: ({ zxid }) => `As it was after ${zxid}`,
  facts: ({ day, age }) => `${day}, ${age}, read-only`,
  readOnly: 'read-only',
  before: 'Previous change',
  after: 'Next change',
  'before.none': 'No earlier change is recorded here',
  'after.none': 'No later change is recorded here',
  'members.epoch': ({ epoch }) => `epoch ${epoch} at that time`,
  'members.unknown': 'Not known: Vivarium has no record of the leader at that time.',
  'members.down': 'no answer',
  live: 'Go live',
  reading: 'Reading the past state…',
  'early.title': ({ day, time }) => `The recorded history starts on ${day} at ${time}`,
  'early.none': 'Vivarium has no record of this ensemble yet',
  'early.go': 'Show the earliest state',
  'gap.title': 'Vivarium was not observing at that moment',
  'gap.why': 'The transactions of that time are missing from Vivarium’s history.',
  'noTap.title': 'Earlier states are not known',
  'noTap.why':
    'Recording them needs the observer tap (--tap), so this is the live tree. Audit lists the changes made through Vivarium.',
  'noTap.audit': 'Open Audit',
} satisfies Catalogue;

export const usePastTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
