import { audit } from './audit.ts';
import { badVersion } from './bad-version.ts';
import { certificate } from './certificate.ts';
import { configDrift } from './config-drift.ts';
import { evenVoters } from './even-voters.ts';
import { lag } from './lag.ts';
import { leaderChanges } from './leader-changes.ts';
import { memberPauses } from './member-pauses.ts';
import { memberSetUp } from './member-set-up.ts';
import { memberSilent } from './member-silent.ts';
import { noLeader } from './no-leader.ts';
import { noSession } from './no-session.ts';
import { notOneEnsemble } from './not-one-ensemble.ts';
import { notServing } from './not-serving.ts';
import { openFiles } from './open-files.ts';
import { outstanding } from './outstanding.ts';
import { proxyDown } from './proxy-down.ts';
import { sharedAddress } from './shared-address.ts';
import { slowDisk } from './slow-disk.ts';
import { slowRequests } from './slow-requests.ts';
import { twoLeaders } from './two-leaders.ts';

/** Most urgent first. */
export const MEMBER_RULES = [
  proxyDown,
  noLeader,
  twoLeaders,
  notOneEnsemble,
  memberSilent,
  notServing,
  noSession,
  leaderChanges,
  lag,
  slowDisk,
  memberPauses,
  slowRequests,
  outstanding,
  openFiles,
  certificate,
  memberSetUp,
  configDrift,
  badVersion,
  evenVoters,
  sharedAddress,
  audit,
] as const;
