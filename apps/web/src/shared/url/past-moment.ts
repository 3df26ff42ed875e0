import type { MomentView } from '@vivarium/contract';
import { createContext, useContext } from 'react';

/** The past point in time that the page shows. */
export interface PastMoment {
  /** Selects this tree in requests: its zxid, or `backup:ID`. */
  readonly at: string;
  readonly zxid: string;
  /** Time of that transaction by the leader's clock, ms; null if the log that contained it has been deleted. */
  readonly atMs: number | null;
  readonly backup?: MomentView['backup'];
}

export const PastContext = createContext<PastMoment | null>(null);

/** Returns the past point in time that the page shows; null for the live view. */
export function usePastMoment(): PastMoment | null {
  return useContext(PastContext);
}
