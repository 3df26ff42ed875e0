import { cannotLoad } from './cannot-load.ts';
import { epochFiles } from './epoch-files.ts';
import { laterZxid } from './later-zxid.ts';
import { logWarnings } from './log-warnings.ts';
import { memberFault } from './member-fault.ts';
import { oversizedRequest } from './oversized-request.ts';
import { oversizedTransaction } from './oversized-transaction.ts';
import { peerUnreachable } from './peer-unreachable.ts';
import { repeatedElections } from './repeated-elections.ts';
import { restarts } from './restarts.ts';

/** Rules that read the members' logs. They name causes, so they precede the rules that see the consequences. */
export const LOG_RULES = [
  oversizedTransaction,
  cannotLoad,
  epochFiles,
  memberFault,
  peerUnreachable,
  laterZxid,
  oversizedRequest,
  restarts,
  repeatedElections,
  logWarnings,
] as const;
