import type { Reason } from '@vivarium/timeline';

/** Returns an input's structured `reason`; if it has none, wraps the plain text `cause` in a Reason. */
export function reasonOf({ cause, reason }: { readonly cause: string; readonly reason?: Reason }): Reason {
  return reason ?? { code: 'quoted', text: cause };
}
