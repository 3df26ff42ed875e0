import type { ReactNode } from 'react';

/** Something that the connection cannot see, and the one change that would help. */
export interface VisibilityGap {
  readonly kind: 'members' | 'commands' | 'observer-tap' | 'election-probe' | 'checks' | 'coverage';
  /** Tells gaps of one kind apart. */
  readonly key?: string;
  readonly detail: ReactNode;
  readonly change: ReactNode;
}
