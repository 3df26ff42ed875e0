/**
 * Texts of the faults that the page reports when it gets none from the server. They are a module of their own, so that
 * the first screen does not load the texts of all faults.
 */
export const CALL_FAULT_TEXTS = {
  UNREACHABLE: {
    meaning: 'The Vivarium server does not answer.',
    next: 'Check that `vivarium up` is still running; this page reconnects by itself.',
  },
  INTERNAL: {
    meaning: 'The Vivarium server had an internal error.',
    next: 'See its output for details. No write was confirmed.',
  },
} as const;
