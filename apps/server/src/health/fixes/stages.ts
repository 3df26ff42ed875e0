import type { FixStep, MemberView } from '@vivarium/contract';
import { namesOf } from '../engine/subjects.ts';
import type { Change } from './goal.ts';
import { look, OPEN_FILES } from './look.ts';
import { installRestored, moveAside, moveFolders, restart, restoreSaved, start, stop } from './operations.ts';
import {
  compareCopies,
  compareFiles,
  compareSaved,
  copyFiles,
  expectLogs,
  START_CLIENTS,
  STOP_CLIENTS,
  save,
  waitUntilServing,
} from './safeguards.ts';
import { say } from './say.ts';
import {
  among,
  canSpare,
  except,
  inRestartOrder,
  isStopped,
  membersThatShould,
  type Situation,
  votes,
} from './situation.ts';

// The stages among which the planner chooses. Each leads to a serving ensemble, and ends with a new diagnosis.

/** Members that do not serve, and should. */
interface Comeback {
  readonly members: readonly MemberView[];
  /** Members whose files do not load. */
  readonly damaged: readonly MemberView[];
  readonly changes: readonly Change[];
}

const AGAIN = look(say((t) => t.again));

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
  const steps = [
    save([first]),
    ...edits,
    ...(others.length > 0 ? [waitUntilServing(others)] : []),
    ...(moves === undefined
      ? [restart(members)]
      : [stop([first]), ...moveFolders(first, moves, situation.confs), start([first])]),
    ...afterwards,
    compareSaved([first], first, { isExact: isOutage }),
  ];
  return isOutage ? [STOP_CLIENTS, ...steps, START_CLIENTS, AGAIN] : [...steps, AGAIN];
}

/** Empties a serving member, so that it copies the tree that `other` has. The others must be a quorum. */
export function resync(member: MemberView, other: MemberView, { members, confs }: Situation): FixStep[] {
  return [
    save([member, other]),
    compareSaved([member], other),
    stop([member]),
    waitUntilServing(except(members, [member]).filter(votes)),
    ...moveAside([member], confs, true),
    start([member]),
    compareSaved([other], member),
    AGAIN,
  ];
}

/**
 * Starts all members from the saved tree of `source`, or from the one that the operator chooses. All get the same
 * files with a higher epoch, so no election decides about data. All members must serve.
 */
export function rebuild(
  source: MemberView | null,
  edits: readonly FixStep[],
  { members, confs }: Situation,
): FixStep[] {
  const [first] = members;
  if (first === undefined) return [];
  return [
    STOP_CLIENTS,
    save(members),
    restoreSaved(source),
    stop(members),
    ...moveAside(members, confs, true),
    installRestored(members),
    ...edits,
    start(members),
    compareSaved(members, first, { isExact: true }),
    START_CLIENTS,
    AGAIN,
  ];
}

/** Lets members join the quorum in which `working` serves. The damaged ones copy its tree. */
export function rejoin(
  { members, damaged, changes }: Comeback,
  working: MemberView,
  { confs }: Situation,
): FixStep[] {
  const [emptied] = damaged;
  const kept = except(members, damaged);
  const isIntact = emptied === undefined && changes.length === 0 && members.every(isStopped);
  const steps = [
    isIntact ? whyStopped(members) : stop(members),
    // The comparison can take a lost write for one that was deleted since.
    ...(kept.length === 0 ? [] : [copyFiles(kept)]),
    compareFiles(members, working),
    ...changes.flatMap(({ edits }) => edits),
    ...(emptied === undefined ? [] : moveAside(damaged, confs)),
    start(members),
    ...changes.flatMap(({ afterwards = [] }) => afterwards),
  ];
  if (emptied === undefined) return [...steps, AGAIN];
  const damage = say((t) => t.seeDamage(namesOf(damaged)));
  return [look(damage, OPEN_FILES), save([working]), ...steps, compareSaved([working], emptied), AGAIN];
}

/** Starts members while nobody serves. An election can drop writes if a voter has ever lost its files. */
export function coldStart({ members, damaged, changes }: Comeback, situation: Situation): FixStep[] {
  const changed = among(
    members,
    changes.flatMap((each) => each.members),
  );
  // A member that votes but cannot sync makes the others lead in turn, and neither gets a quorum.
  const disruptive = membersThatShould(situation, 'read').filter((each) => !isStopped(each));
  const stopped = among(situation.members, [...changed, ...disruptive]);
  const voters = except(situation.members, damaged).filter(votes);
  const [first] = members;
  if (first === undefined) return [];
  return [
    ...(changed.length === 0 ? [whyStopped(members)] : []),
    expectLogs(voters),
    copyFiles(voters),
    ...changes.flatMap(({ edits }) => edits),
    ...(stopped.length === 0 ? [] : [stop(stopped)]),
    start(members),
    ...changes.flatMap(({ afterwards = [] }) => afterwards),
    compareCopies(voters, first),
    AGAIN,
  ];
}

function whyStopped(members: readonly MemberView[]): FixStep {
  return look(
    say((t) => t.whyStopped(namesOf(members))),
    'tail -n 50 zookeeper*.log',
  );
}
