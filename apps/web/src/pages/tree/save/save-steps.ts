// The steps of one save. A save is `queued` until its checks have ended. It is then sent if they found nothing that the
// user has not seen, and otherwise waits in the review. A failed save returns to the review.

import type { SaveFailure } from './use-send-changes.ts';

export type SaveState = { readonly failure: SaveFailure | null } & (
  | { readonly step: 'review' | 'sending' }
  /** `accepted` lists the warnings that the user has seen; null if any remark needs the review. */
  | { readonly step: 'queued'; readonly accepted: readonly string[] | null }
);

export interface CheckResult {
  readonly canSave: boolean;
  /** Whether the save may skip the review. */
  readonly isClean: boolean;
  readonly warnings: readonly string[];
}

export type SaveAction =
  | { readonly type: 'queue'; readonly accepted: readonly string[] | null }
  | ({ readonly type: 'checked' } & CheckResult)
  | { readonly type: 'send' }
  | { readonly type: 'selectionChanged' }
  /** `failure` is null if nothing was sent. */
  | { readonly type: 'notSaved'; readonly failure: SaveFailure | null };

export function startSave(showsReview: boolean): SaveState {
  return showsReview ? { step: 'review', failure: null } : { step: 'queued', accepted: null, failure: null };
}

export function reduceSave(state: SaveState, action: SaveAction): SaveState {
  if (action.type === 'notSaved') return { step: 'review', failure: action.failure };
  // Nothing starts a second write, or takes back the first.
  if (state.step === 'sending') return state;
  const { failure } = state;
  switch (action.type) {
    case 'queue':
      return { step: 'queued', accepted: action.accepted, failure };
    case 'send':
      return { step: 'sending', failure: null };
    case 'selectionChanged':
      return { step: 'review', failure };
    case 'checked': {
      if (state.step !== 'queued') return state;
      const { accepted } = state;
      const isSeen =
        accepted === null ? action.isClean : action.warnings.every((each) => accepted.includes(each));
      return action.canSave && isSeen ? { step: 'sending', failure: null } : { step: 'review', failure };
    }
  }
}
