import { expect, it } from 'vitest';
import { translate } from '../../../src/shared/i18n/message.ts';
import { en } from '../../../src/shared/jobs/en.ts';
import { reasonText } from '../../../src/shared/jobs/reason-text.ts';
import { en as transfer } from '../../../src/shared/transfer/en.ts';

it.each([
  ['failed', 'INVALIDACL', 'the ACL lacks a password hash, or the server does not accept it (INVALIDACL)'],
  ['failed', 'TOO_LARGE DATA_BYTES', 'The value exceeds jute.maxbuffer or 32 MiB'],
  ['failed', 'BAD_UPLOAD 7 PATH', 'Line 7: not a valid path'],
  ['conflict', null, 'the existing znode is ephemeral or of a different type'],
  ['skipped', 's-1', 'ephemeral; belongs to session s-1'],
  ['failed', 'UNHEARD_OF', null],
  ['data', 'NOAUTH', null],
])('words the reason of a %s item with the detail %s as: %s', (what, detail, expected) => {
  expect(reasonText({ what, path: '/a', detail }, translate(en), translate(transfer))).toBe(expected);
});
