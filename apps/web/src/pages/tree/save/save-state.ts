import { createStore } from '../../../shared/store.ts';
import { type Draft, type DraftMap, editedPaths } from '../../../shared/stores/drafts.ts';

/** The save that the user has asked for. A `direct` one skips the review unless something needs attention. */
export const saveRequest = createStore<'direct' | 'review' | null>(null);

let staged: { readonly path: string; readonly undo: () => void } | null = null;
saveRequest.subscribe(() => {
  if (saveRequest.get() === null) staged = null;
});

/** Opens the review for a draft that was staged only to be reviewed. Canceling this review calls `undo`. */
export function reviewStagedDraft(path: string, undo: () => void): void {
  staged = { path, undo };
  saveRequest.set('review');
}

/** Returns the drafts that a review deselects at first, because it was opened for another one. */
export function unrelatedDrafts(): string[] {
  return staged === null ? [] : [...editedPaths.get()].filter((path) => path !== staged?.path);
}

export function cancelReview(): void {
  staged?.undo();
  saveRequest.set(null);
}

/** The drafts that have been sent, and whose outcome is not known yet. */
export const savingDrafts = createStore<DraftMap>(new Map());

/** The drafts that made the last save fail. Editing one replaces it, which clears its mark. */
export const rejectedDrafts = createStore<ReadonlySet<Draft>>(new Set());
