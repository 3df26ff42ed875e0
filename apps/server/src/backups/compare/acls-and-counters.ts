import { OPEN_ACL } from '@vivarium/client';
import { type AclView, isMaskedAcl, isSameAcl } from '@vivarium/contract';
import type { StoredZnode } from '@vivarium/host';

/** `changed` if a later ACL has replaced the copy's; `unchecked` if the ACL or the counter could not be compared in full. */
export type MetadataOutcome = 'acl' | 'counter' | 'changed' | 'unchecked';

/** The ACL and the sequence counter of the znode that a copy is compared with. Each is undefined if it is unknown. */
interface Metadata extends Pick<StoredZnode, 'ctime' | 'aversion'> {
  readonly acl: readonly AclView[] | undefined;
  /** ClickHouse Keeper reveals only the bounds of a counter. */
  readonly counter: { readonly least: number; readonly most: number } | undefined;
}

/**
 * Finds a differing ACL, and a counter that is lower than the copy's. A higher counter repeats no sequence number.
 * `isExact` says that no client has written since the copy was made.
 */
export function compareMetadata(stored: StoredZnode, other: Metadata, isExact: boolean): MetadataOutcome[] {
  const outcomes = new Set([
    judgeAcl(stored, other, isExact),
    compareCounters(stored.counter, other.counter),
  ]);
  return [...outcomes].filter((outcome) => outcome !== null);
}

/** The ACL version shows which ACL is the later one, and that a hidden ACL has been replaced. */
function judgeAcl(stored: StoredZnode, other: Metadata, isExact: boolean): MetadataOutcome | null {
  const outcome = compareAcls(stored.acl, other.acl);
  const { aversion } = stored;
  // The versions of a znode that was created anew are unrelated to the copy's.
  if (outcome === null || stored.ctime !== other.ctime) return outcome;
  if (aversion === undefined || other.aversion === undefined || other.aversion === aversion) return outcome;
  return other.aversion > aversion && !isExact ? 'changed' : 'acl';
}

function compareAcls(stored: Metadata['acl'], other: Metadata['acl']): MetadataOutcome | null {
  if (stored === undefined || other === undefined) return 'unchecked';
  if (!isSameAcl(orOpen(stored), orOpen(other))) return 'acl';
  return isMaskedAcl(stored) || isMaskedAcl(other) ? 'unchecked' : null;
}

function compareCounters(stored: number | undefined, other: Metadata['counter']): MetadataOutcome | null {
  if (stored === undefined || other === undefined) return 'unchecked';
  if (other.most < stored) return 'counter';
  return other.least < stored ? 'unchecked' : null;
}

/** ClickHouse Keeper returns an empty ACL for an open znode. */
function orOpen(acl: readonly AclView[]): readonly AclView[] {
  return acl.length === 0 ? OPEN_ACL : acl;
}
