// Values that the examples of several routes share.
import type { AclView, StatView, UndoOffer } from '@vivarium/contract';

export const NOW_MS = 1_797_564_677_588;
export const PATH = '/app/config';
export const CZXID = '0x100000002';
/** `{"debug":true}` in base64. */
export const DATA = 'eyJkZWJ1ZyI6dHJ1ZX0=';
export const ACL: AclView[] = [{ scheme: 'sasl', id: 'app', perms: 31 }];
export const GUARD = { reviewed: true };
export const UNDO: UndoOffer = { id: 'mjb0c1x4-9d41', writes: 1, untilMs: NOW_MS + 86_400_000 };

export const STAT: StatView = {
  czxid: CZXID,
  mzxid: '0x10000002a',
  pzxid: CZXID,
  ctimeMs: NOW_MS - 3_600_000,
  mtimeMs: NOW_MS,
  version: 3,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: '0x0',
  dataLength: 14,
  numChildren: 0,
};
