import { type AclView, isMaskedAcl } from '@vivarium/contract';
import type { MaskPredicate } from './masked-tree.ts';

/** A value as a planner or a reader gets it. Like its size, it is no secret whether a masked value is null. */
export type SeenValue =
  | { readonly is: 'known'; readonly isNull: boolean; readonly data: Uint8Array | null }
  | { readonly is: 'masked'; readonly isNull: boolean }
  | { readonly is: 'denied' | 'unread' };

/** Only a known ACL can be written again: one with hidden hashes would lock out the users that it names. */
export type SeenAcl =
  | { readonly is: 'known' | 'hashesHidden'; readonly entries: readonly AclView[] }
  | { readonly is: 'denied' | 'unread'; readonly entries: null };

/** @param isMasked false if the value is not wanted */
export function seenValue(path: string, data: Uint8Array | null, isMasked: MaskPredicate | false): SeenValue {
  if (isMasked === false) return { is: 'unread' };
  const isNull = data === null;
  return isMasked(path) ? { is: 'masked', isNull } : { is: 'known', isNull, data };
}

/** @param entries null if the server has refused them */
export function seenAcl(entries: readonly AclView[] | null): SeenAcl {
  if (entries === null) return { is: 'denied', entries };
  return { is: isMaskedAcl(entries) ? 'hashesHidden' : 'known', entries };
}
