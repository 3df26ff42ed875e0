/** Longest time for answering a request, ms. */
export const HANDLER_TIMEOUT_MS = 10_000;
/** Timeout for uploads and downloads, ms. It is long because their speed depends on the client. */
export const TRANSFER_TIMEOUT_MS = 3_600_000;
/**
 * Timeouts of HTTP connections, long enough for the slowest route. On other routes, the route's own timeout ends a
 * request that arrives too slowly.
 */
export const CONNECTION_LIMITS = {
  connectionTimeout: TRANSFER_TIMEOUT_MS,
  requestTimeout: TRANSFER_TIMEOUT_MS,
  http: { headersTimeout: 15_000 },
} as const;
/** Limit for shell commands, which may process a whole subtree; each has a lower limit of its own. */
export const SHELL_TIMEOUT_MS = 150_000;
/** Limit for answers that wait for an event, or for a member that recovers its directory. */
export const PATIENT_TIMEOUT_MS = 60_000;
