import type { FixStep, MemberView } from '@vivarium/contract';
import type { MemberName } from '../engine/subjects.ts';
import { BEFORE, inStages } from './checkpoints.ts';
import type { Change, Replace } from './goal.ts';
import type { Turnover } from './membership.ts';
import {
  installRestored,
  moveAside,
  moveFolders,
  restart,
  restoreSaved,
  retire,
  start,
  stop,
} from './operations.ts';
import {
  COMPARE_ANY_SAVED,
  compareCopies,
  compareFiles,
  compareSaved,
  copyFiles,
  EXPECT_OUTAGE,
  expectGone,
  previewRestore,
  SAVE_ANY_SERVING,
  START_CLIENTS,
  STOP_CLIENTS,
  save,
  waitUntilServing,
} from './safeguards.ts';
import { EVERY_MEMBER, SERVING } from './say.ts';
import {
  among,
  type Confs,
  canSpare,
  except,
  inRestartOrder,
  isWorking,
  type Situation,
  votes,
} from './situation.ts';

// The stages among which the planner chooses. Each leads to a serving ensemble, and ends with a new diagnosis.

type Members = readonly MemberName[];

/** Members that do not serve, and should. */
interface Comeback {
  readonly members: Members;
  /** Steps that change nothing, and come first. */
  readonly checks: readonly FixStep[];
  /** Members that may run, and must stop first. */
  readonly running: Members;
  readonly changes: readonly Pick<Change, 'edits' | 'afterwards'>[];
}

/** Restarts serving members with other settings, one at a time. All voters must serve. */
export function rollOut(
  { edits, moves, afterwards = [], ...change }: Change,
  situation: Situation,
): FixStep[] {
  const members = inRestartOrder(among(situation.members, change.members));
  const [first] = members;
  if (first === undefined) return [];
  const others = except(situation.members, members).filter(votes);
  // Nothing proves that files hold the tree, so without another serving copy the backup must have every write.
  const isOutage = members.some((each) => !canSpare(situation, [each]));
  return inStages(
    [
      ...(isOutage ? [STOP_CLIENTS] : []),
      save([first]),
      ...edits,
      ...(others.length > 0 ? [waitUntilServing(others)] : []),
    ],
    [
      ...(moves === undefined
        ? [restart(members)]
        : [stop([first]), ...moveFolders(first, moves, situation.confs), start([first])]),
      ...afterwards,
      compareSaved([first], first, { isExact: isOutage }),
      ...(isOutage ? [START_CLIENTS] : []),
    ],
  );
}

/** Gives the members that stay another server list. They must all serve, and `witness` is one of them. */
export function changeMembers(
  { staying, leaving, joining, edits, leavesLast, margins }: Turnover,
  witness: MemberName,
): FixStep[] {
  const all = [...staying, ...joining];
  const keepsQuorum = margins.during >= 0;
  const retirement = leaving.length > 0 ? [waitUntilServing(staying), retire(leaving)] : [];
  const isGone = !leaving.every(isWorking);
  const preparation = [
    BEFORE,
    ...(isGone ? [expectGone(leaving)] : []),
    ...(keepsQuorum ? [] : [STOP_CLIENTS]),
    save([witness]),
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
  return inStages(preparation, [
    ...(keepsQuorum ? inTurn : together),
    compareSaved([witness], witness, { isExact: !keepsQuorum }),
    ...(keepsQuorum ? [] : [START_CLIENTS]),
  ]);
}

/** Empties a serving member, so that it copies the tree that `other` has. The others must be a quorum. */
export function resync(
  member: MemberView,
  other: MemberView,
  checks: readonly FixStep[],
  { members, confs }: Situation,
): FixStep[] {
  return inStages(
    [...checks, save([member, other]), compareSaved([member], other)],
    [
      stop([member]),
      waitUntilServing(except(members, [member]).filter(votes)),
      ...moveAside([member], confs, true),
      start([member]),
      compareSaved([other], member),
    ],
  );
}

/**
 * Starts all members from the saved tree of `source`, or from the one that the operator chooses. All get the same
 * files with a higher epoch, so no election decides about data. All members must serve.
 */
export function rebuild(
  source: MemberView | null,
  { checks, edits }: Record<'checks' | 'edits', readonly FixStep[]>,
  { members, confs }: Situation,
): FixStep[] {
  const [first] = members;
  if (first === undefined) return [];
  return inStages([...checks, STOP_CLIENTS, save(members), restoreSaved(source)], edits, [
    stop(members),
    ...startFrom('restored', members, confs),
    compareSaved(members, first, { isExact: true }),
    START_CLIENTS,
  ]);
}

/** Like `rebuild`, while nobody serves. The stop comes first, because a member that runs could log more. */
export function coldRebuild({ members, folder, writing, afterwards }: Replace): FixStep[] {
  return inStages(
    [EXPECT_OUTAGE, stop(members), copyFiles(members), ...writing],
    [...startFrom(folder, members, []), ...afterwards, compareCopies(members, SERVING)],
  );
}

/** Starts all members from a restored backup. Any of them may still serve, and have newer writes. */
export function rollBack(folder: string): FixStep[] {
  const all = EVERY_MEMBER;
  return inStages(
    [STOP_CLIENTS, SAVE_ANY_SERVING, stop(all), copyFiles(all), previewRestore(all, folder)],
    [
      ...startFrom(folder, all, []),
      compareCopies(all, SERVING, { isExact: true }),
      COMPARE_ANY_SAVED,
      START_CLIENTS,
    ],
  );
}

function startFrom(folder: string, members: Members, confs: Confs): FixStep[] {
  return [...moveAside(members, confs, true), installRestored(members, folder), start(members)];
}

/** Lets members join the quorum in which `working` serves. The `damaged` ones copy its tree. */
export function rejoin(
  { members, checks, running, changes }: Comeback,
  damaged: Members,
  working: MemberName,
  confs: Confs,
): FixStep[] {
  const [first] = members;
  if (first === undefined) return [];
  const kept = except(members, damaged);
  return inStages(
    [
      ...checks,
      save([working]),
      ...(running.length > 0 ? [stop(running)] : []),
      // Joining cuts from the logs what the leader lacks, and the comparison cannot always tell whether it lacks any.
      ...(kept.length > 0 ? [copyFiles(kept)] : []),
      compareFiles(members, working),
      ...changes.flatMap(({ edits }) => edits),
    ],
    [
      ...(damaged.length > 0 ? moveAside(damaged, confs) : []),
      start(members),
      ...changes.flatMap(({ afterwards = [] }) => afterwards),
      compareSaved([working], first),
    ],
  );
}

/** Starts members while nobody serves. An election can drop writes if one of the `voters` has ever lost its files. */
export function coldStart({ members, checks, running, changes }: Comeback, voters: Members): FixStep[] {
  const [first] = members;
  if (first === undefined) return [];
  return inStages(
    [...checks, copyFiles(voters), ...changes.flatMap(({ edits }) => edits)],
    [
      ...(running.length > 0 ? [stop(running)] : []),
      start(members),
      ...changes.flatMap(({ afterwards = [] }) => afterwards),
      compareCopies(voters, first),
    ],
  );
}
