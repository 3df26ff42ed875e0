import type { Catalogue } from '../../../shared/i18n/message.ts';
import { count, many } from '../../../shared/i18n/plural.ts';
import { SPAN_EN } from '../../../shared/i18n/span-text.ts';
import { createTexts, type TranslateArea } from '../../../shared/i18n/texts.ts';

export const en = {
  ...SPAN_EN,
  none: 'Nothing important happened in the last 7 days.',
  waiting: 'Reading the events…',
  list: 'Important events',
  times: ({ n, span }) => `${count(n)} times in ${span}`,
  elected: ({ name }) => `${name} became leader`,
  'elected.epoch': ({ epoch }) => `epoch ${epoch}`,
  'elected.gap': ({ took }) => `no writes for ${took}`,
  quorumLost: 'Quorum lost',
  memberDown: ({ name }) => `${name} stopped answering`,
  memberBack: ({ name }) => `${name} is back`,
  'memberBack.away': ({ took }) => `did not answer for ${took}`,
  roleTaken: ({ name, path }) => `${name} won the election at ${path}`,
  'roleTaken.expired': 'the previous leader’s session expired',
  'roleTaken.closed': 'the previous leader closed its session',
  'roleTaken.deleted': 'the previous leader’s znode was deleted',
  joined: ({ name }) => `${name} came online`,
  left: ({ name }) => `${name} went offline`,
  configured: ({ name, version }) => `Config znode ${name} changed to version ${version}`,
  'written.create': ({ path }) => `${path} created via Vivarium`,
  'written.setData': ({ path }) => `${path} changed via Vivarium`,
  'written.delete': ({ path }) => `${path} deleted via Vivarium`,
  'written.setACL': ({ path }) => `Permissions of ${path} changed via Vivarium`,
  'written.other': ({ op, path }) => `${op} of ${path} via Vivarium`,
  'controlled.kill': ({ about }) => `${about} was stopped via Vivarium`,
  'controlled.restart': ({ about }) => `${about} was started via Vivarium`,
  'controlled.pause': ({ about }) => `${about} was paused via Vivarium`,
  'controlled.closeSession': ({ about }) => `Session ${about} was ended via Vivarium`,
  'controlled.other': ({ op, about }) => `${op} via Vivarium: ${about}`,
  routine: 'Writes in the last minute',
  'routine.created': ({ created, deleted }) => `${count(created)} created, ${count(deleted)} deleted`,
  'routine.changed': ({ n }) => many(n, 'write', 'writes'),
  'routine.others': ({ n }) => many(n, 'other path', 'other paths'),
} satisfies Catalogue;

export const useEventTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type EventTranslate = TranslateArea<typeof en>;
