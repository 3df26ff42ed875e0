/**
 * Capabilities of a running ensemble. They decide which pages and controls exist, so the page gets them with its
 * document, before its first request.
 * - `status`: members are observed, so there is a verdict, and there are events and metrics.
 * - `changes`: the tree changes while it is shown.
 * - `sessions`: clients are listed with their addresses and watches.
 * - `writes`: znodes can be changed, and each change is recorded with its author.
 * - `ensembles`: the server has a list of ensembles, and settings of its own.
 */
export const LIVE_CAPABILITIES = ['status', 'changes', 'sessions', 'writes', 'ensembles'] as const;

/** Capabilities of opened files. `files`: the snapshots and transaction logs themselves can be examined. */
export const FILES_CAPABILITIES = ['files'] as const;

/** A capability that a source has or lacks for as long as it is open. */
export type SourceCapability = (typeof LIVE_CAPABILITIES | typeof FILES_CAPABILITIES)[number];
