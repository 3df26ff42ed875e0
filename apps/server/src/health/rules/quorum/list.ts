import { joinLoop } from './join-loop.ts';
import { memberIdentity } from './member-identity.ts';
import { nextElection } from './next-election.ts';
import { stalledWrites } from './stalled-writes.ts';

/** Rules about what happens between the members. */
export const QUORUM_RULES = [memberIdentity, joinLoop, stalledWrites, nextElection] as const;
