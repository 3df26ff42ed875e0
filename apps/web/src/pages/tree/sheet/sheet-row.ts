import type { ListingRow, Match, StatView } from '@vivarium/contract';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { wholeText } from '../../../shared/stores/znodes.ts';
import type { StoredValue } from '../save/conflicts.ts';

type RowFacts = Omit<NonNullable<ListingRow['facts']>, 'changedFromMs' | 'changedToMs'>;

/** A child of a folder, or a result of a search. */
export interface SheetRow
  extends Omit<ListingRow, 'name' | 'facts'>,
    Partial<Pick<Match, 'what' | 'detail' | 'line' | 'times'>> {
  readonly path: string;
  readonly facts: RowFacts | null;
  readonly isDeleted?: true;
  /** Set while the current value has yet to be read. */
  readonly isUnread?: boolean;
  /** Set once the value has changed in view, and different after each change. */
  readonly flash?: string | undefined;
}

export function factsOf({ czxid, version, pzxid, ...stat }: StatView): RowFacts {
  return {
    bytes: stat.dataLength,
    children: stat.numChildren,
    createdMs: stat.ctimeMs,
    modifiedMs: stat.mtimeMs,
    owner: ownerKind(stat.ephemeralOwner) === 'session' ? stat.ephemeralOwner : null,
    revision: { czxid, version, pzxid },
  };
}

export function storedOf({ text, facts, isDeleted }: SheetRow): StoredValue | null {
  return facts?.revision && !isDeleted ? { ...facts.revision, text: wholeText(text, facts.bytes) } : null;
}
