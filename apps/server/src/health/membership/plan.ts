import type { FixStep, LocalText, MembershipPlan } from '@vivarium/contract';
import { isInDoubt } from '@vivarium/timeline';
import { type MemberIdentity, namesOf } from '../engine/subjects.ts';
import { localize } from './localize.ts';
import { isAlone, isHead, isWorking, type MembershipContext, votes } from './membership-context.ts';
import {
  byHand,
  compareFiles,
  compareSaved,
  diagnosticStep,
  expectGone,
  restart,
  retire,
  save,
  start,
  stop,
  waitUntilServing,
} from './steps.ts';
import { hasPlainLines, type MembershipChange, type Turnover, turnoverOf } from './turnover.ts';

const BEFORE = diagnosticStep(localize((t) => t.before));
const AGAIN = diagnosticStep(localize((t) => t.again));
const STOP_CLIENTS = byHand(
  'stopClients',
  localize((t) => t.stopClients),
);
const START_CLIENTS = byHand(
  'startClients',
  localize((t) => t.startClients),
);

/** Returns the steps that add, remove or replace a member by restarts, or the step that says why that must wait. */
export function planMembership(wish: MembershipChange, context: MembershipContext): MembershipPlan {
  const { members } = context;
  if (!hasPlainLines(members)) return blocked(localize((t) => t.unknownLines));
  const heads = members.filter(isHead);
  if (heads.length > 1 || (heads.some(isAlone) && members.length > 1))
    return blocked(localize((t) => t.postponed.split));

  const turnover = turnoverOf(wish, context);
  const missing = turnover.staying.filter((each) => votes(each) && !isWorking(each));
  if (heads.length === 0 || missing.some(isInDoubt))
    return blocked(
      localize((t) => t.postponed.unseen),
      'vivarium doctor --connect HOST1:PORT,HOST2:PORT,HOST3:PORT',
    );
  if (missing.length > 0)
    return blocked(
      localize((t) => t.postponed.missing(namesOf(missing))),
      '--server-log FILE',
    );

  const gone = turnover.leaving.filter((each) => !isWorking(each));
  const unsafe = members.filter((each) => context.unsafe.includes(each.address) && !gone.includes(each));
  if (unsafe.length > 0) return blocked(localize((t) => t.postponed.unsafe(namesOf(unsafe))));
  const witness = turnover.staying.findLast(votes);
  if (witness === undefined) return blocked(localize((t) => t.lastVoter));
  return { steps: changeMembers(turnover, witness), isBlocked: false, margins: turnover.margins };
}

function blocked(reason: LocalText, copy: string | null = null): MembershipPlan {
  return { steps: [diagnosticStep(reason, copy)], isBlocked: true, margins: null };
}

/** Gives the members that stay another server list. They must all serve, and `witness` is one of them. */
function changeMembers(
  { staying, leaving, joining, edits, leavesLast, margins }: Turnover,
  witness: MemberIdentity,
): FixStep[] {
  const all = [...staying, ...joining];
  const keepsQuorum = margins.during >= 0;
  const retirement = leaving.length > 0 ? [waitUntilServing(staying), retire(leaving)] : [];
  const isGone = !leaving.every(isWorking);
  const preparation = [
    BEFORE,
    ...(isGone ? [expectGone(leaving)] : []),
    ...(keepsQuorum ? [] : [STOP_CLIENTS]),
    save(witness),
    ...(isGone ? [compareFiles(leaving, witness)] : []),
    ...edits,
  ];
  const inTurn = [
    ...(leavesLast ? [] : retirement),
    ...(joining.length > 0 ? [start(joining)] : []),
    waitUntilServing(all),
    restart(staying),
    ...(leavesLast ? retirement : []),
  ];
  // Without a quorum of its own list, a restarted member would not serve before the next one restarts.
  const together = [...retirement, stop(staying), start(all)];
  return [
    ...preparation,
    ...(keepsQuorum ? inTurn : together),
    compareSaved(witness, !keepsQuorum),
    ...(keepsQuorum ? [] : [START_CLIENTS]),
    AGAIN,
  ];
}
