import { HOUR_MS } from '@vivarium/timeline';

/** Longest time for answering a request, ms. */
export const HANDLER_TIMEOUT_MS = 10_000;
/** Timeout for uploads and downloads, ms. It is long because their speed depends on the client. */
export const TRANSFER_TIMEOUT_MS = HOUR_MS;
/**
 * Timeouts for all HTTP connections. They must be long enough for uploads and downloads, the slowest routes. On other
 * routes, a request that arrives too slowly is ended earlier by the route's own timeout.
 */
export const CONNECTION_LIMITS = {
  connectionTimeout: TRANSFER_TIMEOUT_MS,
  requestTimeout: TRANSFER_TIMEOUT_MS,
  http: { headersTimeout: 15_000 },
} as const;
/**
 * Timeout of the HTTP request that runs a shell command, which may process a whole subtree. The command itself has a
 * separate, shorter timeout.
 */
export const SHELL_TIMEOUT_MS = 150_000;
/** Timeout for slow requests, such as long polls and those that wait for a member to recover its data directory. */
export const LONG_TIMEOUT_MS = 60_000;
