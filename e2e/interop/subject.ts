import type { ServerKind } from '../harness/index.ts';

/** The server whose output is taken as correct. */
export const reference: ServerKind = 'apache';

/**
 * The server under test. With `--subject=apache`, Apache's server is compared with itself; any difference is then
 * caused by the suite, not by our server.
 */
export const subject: ServerKind = process.env.VIVARIUM_SUBJECT === 'apache' ? 'apache' : 'vivarium';

/** Both sides of every comparison, the reference first. */
export const sides = ['reference', 'subject'] as const;
export type Side = (typeof sides)[number];

export const kindOf: Readonly<Record<Side, ServerKind>> = { reference, subject };
