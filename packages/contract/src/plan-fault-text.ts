/** The error codes of jobs that are refused because their result would be incomplete or unintended. */
export const PLAN_FAULT_TEXTS = {
  MOVE_LOSES: {
    meaning: 'The move would lose a sequence counter or a quota.',
    next: 'Check its plan to see which ones, and confirm the loss. In scripts, send “guard.acceptLoss”.',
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
} as const;
