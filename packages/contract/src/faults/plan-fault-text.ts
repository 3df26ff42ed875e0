/** The error codes of jobs that are refused because their result would be incomplete or unintended. */
export const PLAN_FAULT_TEXTS = {
  MOVE_LOSES: {
    meaning: 'The move would lose a sequence counter or a quota.',
    next: 'Check its plan to see which ones, and confirm the loss. In scripts, send “guard.acceptLoss”.',
  },
  MOVE_EPHEMERAL: {
    meaning: 'The ephemeral znode {about} belongs to a live session, so it cannot be moved.',
    next: 'Stop its client or delete that znode first, or copy the subtree instead.',
  },
  MOVE_INCOMPLETE: {
    meaning: 'Nothing was moved because some znodes cannot be copied.',
    next: 'Preview the move to see which ones. Fix the cause, or leave them out of the selection.',
  },
  EXPORT_TRUNCATED: {
    meaning: 'The export is truncated: its last line is missing, so it may lack znodes.',
    next: 'Download or create the export again. If you shortened it on purpose, add {"end":true} as its last line.',
  },
  SEARCH_TRUNCATED: {
    meaning: 'The search found more results than it can list, so the replacement would miss some values.',
    next: 'Search a smaller subtree, or select only listed results that have no children, and repeat for the rest.',
  },
  INSIDE_WORD: {
    meaning: 'The text also occurs inside a longer number or name.',
    next: 'Send “wholeWords”: true to skip those matches, or false to replace them too.',
  },
  TARGET_BUSY: {
    meaning: 'Another job is writing to the same subtree.',
    next: 'This job will start when that job ends. You can also cancel either of them under Jobs in the top bar.',
  },
  TARGET_CHANGED: {
    meaning: 'The import was rejected because another job has changed its target since the preview.',
    next: 'Check that your source is still the one that you want there, and start the import again.',
  },
  PRUNE_ROOT: {
    meaning: 'The root of the tree cannot be pruned.',
    next: 'Choose a path below /, or do not prune.',
  },
  PRUNE_EMPTY: {
    meaning: 'The source is empty, so pruning would delete the whole subtree.',
    next: 'Check that you chose the right source. To delete a subtree, use Delete.',
  },
  PRUNE_PARTIAL: {
    meaning: 'The source contains only part of its subtree, so it does not show which znodes to delete.',
    next: 'Use a complete export or backup, or do not prune.',
  },
  BAD_EXCLUDE: {
    meaning: 'The pattern “{about}” cannot exclude a subtree below the exported znode.',
    next: 'Use a full path below that znode, or a path or name without a leading slash.',
  },
  PRUNE_ERRORS: {
    meaning: 'The source has errors, so it does not show which znodes to delete.',
    next: 'Preview it without pruning to see the errors, and fix them.',
  },
  PRUNE_NO_UNDO: {
    meaning: 'Pruning requires an undo, but this plan could not be undone completely.',
    next: 'Prune smaller subtrees, or preview the plan without pruning to see its warnings.',
  },
  ROOT_GUESSED: {
    meaning:
      'The root of the source was guessed, and with the wrong root, the import would prune or override other znodes.',
    next: 'Check the root, and confirm it. In scripts, send the upload’s “guessedRoot” as “confirmRoot”.',
  },
} as const;
