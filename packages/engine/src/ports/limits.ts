/** Limits that cannot be configured. The configurable ones are in `MemberConfig`. */

/**
 * Back-pressure limit: once a connection has this many unsent reply bytes, its remaining requests wait until those
 * bytes are sent. Otherwise one chunk of small requests could produce gigabytes of replies.
 */
export const STEP_REPLY_BYTES = 256 * 1024;
/** Largest reply to a multiRead. Without a limit, one request could read thirty thousand znodes of a megabyte each. */
export const MULTI_READ_REPLY_BYTES_MAX = 32 * 1024 * 1024;
/** Number of snapshot bytes that are serialised at a time. */
export const SNAPSHOT_CHUNK_BYTES = 256 * 1024;
