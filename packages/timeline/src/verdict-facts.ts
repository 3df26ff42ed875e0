import type { Verdict } from './verdict.ts';

/** The fields that these functions read. This package's `Verdict` and the API's `VerdictView` both have them. */
interface VerdictFacts {
  readonly kind: Verdict['kind'];
  readonly isUncertain?: boolean;
  readonly isPartial?: boolean;
  readonly inStep?: number;
  readonly needed?: number;
  readonly margin?: number | null;
}

/** Whether the ensemble has a leader, seen or not, or is one server that serves; null if that is unknown. */
export function hasQuorum({ kind, isUncertain }: VerdictFacts): boolean | null {
  if (kind === 'unknown' || isUncertain === true) return null;
  return kind === 'led' || kind === 'leaderUnseen' || kind === 'standalone';
}

/** Whether members that are not observed may serve, so that a text must speak only of the observed ones. */
export function isPartlySeen({ isUncertain, isPartial }: VerdictFacts): boolean {
  return isUncertain === true || isPartial === true;
}

/**
 * Returns how many voters may fail, whichever they are, before writes stop. Null without a leader, and if it depends
 * on voters that are not observed.
 */
export function marginOf({ inStep, needed, margin }: VerdictFacts): number | null {
  if (margin !== undefined) return margin;
  return inStep === undefined || needed === undefined ? null : Math.max(0, inStep - needed);
}
