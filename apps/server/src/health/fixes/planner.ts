import { type FixStep, keeperReleaseOf, type MembershipPlan, type MemberView } from '@vivarium/contract';
import { type MemberName, namesOf } from '../engine/subjects.ts';
import { trustLogs } from './data-folders.ts';
import type { Side } from './en.ts';
import type { Change, FilesGoal, Goal, Membership } from './goal.ts';
import { look, OPEN_FILES } from './look.ts';
import { largerBuffer } from './max-buffer.ts';
import { hasPlainLines, turnoverOf } from './membership.ts';
import { mergerEdits } from './merger.ts';
import { EXPECT_OUTAGE, expectLogs, expectOthers, STOP_CLIENTS, save, savedFolderOf } from './safeguards.ts';
import { EVERY_MEMBER, SERVING, say } from './say.ts';
import {
  among,
  canSpare,
  except,
  hasZooCfg,
  inRestartOrder,
  isAlone,
  isHead,
  isStopped,
  isWorking,
  membersThatShould,
  type Situation,
  votes,
} from './situation.ts';
import {
  changeMembers,
  coldRebuild,
  coldStart,
  rebuild,
  rejoin,
  resync,
  rollBack,
  rollOut,
} from './stages.ts';

const UNSEEN = look(
  say((t) => t.postponed.unseen),
  'vivarium doctor --connect HOST1:PORT,HOST2:PORT,HOST3:PORT',
);
const UNOPENED = look(
  say((t) => t.files.unopened),
  OPEN_FILES,
);

/**
 * Returns the next stage on the way to a goal, or the step that says why it must wait. Faults are treated in this
 * order: a split, missing members, trees that differ, trees that are only in memory, settings.
 */
export function plan(goal: Goal, situation: Situation): FixStep[] {
  const { members } = situation;
  if (goal.kind === 'unite') return unite(situation);
  // Without steps, this finding keeps its own advice to make a backup at once.
  const isBlocked = !members.some(isWorking) || membersThatShould(situation, 'unite', 'agree').length > 0;
  if (goal.kind === 'persist' && isBlocked) return [];
  // Only a refused connection shows that a member needs a start.
  const own = among(members, goal.members).filter((each) => goal.kind !== 'run' || isStopped(each));
  if (!hasZooCfg(members) || own.length === 0) return [];
  const split = splitIn(situation);
  if (split !== null) return membersThatShould(situation, 'unite').length > 0 ? [split] : unite(situation);
  const missing = own.filter((each) => !isWorking(each));
  if (missing.length === 0) return changeWorking(goal, own, situation);
  // A member that is out of reach may be serving, whatever its log once said.
  const faulty = membersThatShould(situation, 'load', 'snapshot', 'read', 'change');
  if (faulty.some(({ state }) => state === 'unknown')) return [UNSEEN];
  const working = members.find(isHead) ?? members.find(isWorking);
  return working === undefined ? regainQuorum(situation) : bringBack(missing, working, situation);
}

/** Returns the steps to a goal if only files are known. Before a member stops, a check finds out who serves. */
export function planForFiles(goal: FilesGoal): FixStep[] {
  if (goal.kind === 'restore') return rollBack(goal.folder);
  const needsAll = goal.kind === 'replace' || goal.kind === 'restart';
  if (needsAll && goal.hasUnopened) return [UNOPENED];
  if (goal.kind === 'replace') return coldRebuild(goal);
  const { members } = goal;
  const comeback = { members, running: members, changes: [goal] };
  switch (goal.kind) {
    case 'start':
      return coldStart({ ...comeback, checks: [], running: [] }, goal.hasUnopened ? EVERY_MEMBER : members);
    case 'restart':
      return coldStart({ ...comeback, checks: [EXPECT_OUTAGE] }, members);
    case 'follow':
      return rejoin({ ...comeback, checks: [expectOthers(members)] }, members, SERVING, []);
  }
}

/** Returns the steps that add, remove or replace a member by restarts, or the step that says why that must wait. */
export function planMembership(goal: Membership, situation: Situation): MembershipPlan {
  if (!hasPlainLines(situation.members)) return blockedBy(look(say((t) => t.membership.unknownLines)));
  const turnover = turnoverOf(goal, situation);
  const gone = turnover.leaving.filter((each) => !isWorking(each));
  const needed = canSpare(situation, gone) ? turnover.staying : situation.members;
  const obstacle = splitIn(situation) ?? absenceIn(situation, needed);
  if (obstacle !== null) return blockedBy(obstacle);
  const unsafe = except(membersThatShould(situation, 'agree', 'persist'), gone);
  if (unsafe.length > 0) return blockedBy(look(say((t) => t.postponed.unsafe(namesOf(unsafe)))));
  const witness = turnover.staying.findLast(votes);
  if (witness === undefined) return blockedBy(look(say((t) => t.membership.lastVoter)));
  return { steps: changeMembers(turnover, witness), isBlocked: false, margins: turnover.margins };
}

function blockedBy(obstacle: FixStep): MembershipPlan {
  return { steps: [obstacle], isBlocked: true, margins: null };
}

/** Plans for members that serve. */
function changeWorking(goal: Goal, own: readonly MemberView[], situation: Situation): FixStep[] {
  const obstacle = absenceIn(situation);
  if (obstacle !== null) return goal.kind === 'persist' ? [save(own), obstacle] : [obstacle];
  // Only an observer can be stopped here. It cannot become the leader, and has no tree in memory to lose.
  const unsafe = (kind: Goal['kind']): MemberView[] =>
    membersThatShould(situation, kind).filter((each) => !isStopped(each));
  const urgent = (['agree', 'persist'] as const).find((kind) => unsafe(kind).length > 0);
  if (urgent !== undefined && urgent !== goal.kind)
    return [look(say((t) => t.postponed.unsafe(namesOf(unsafe(urgent)))))];
  const [change] = changesFor([goal], situation);
  if (change !== undefined) return rollOut(change, situation);
  const [member] = inRestartOrder(own);
  if (member === undefined || urgent === undefined) return [];
  if (isAlone(member)) return rebuild(member, { checks: [], edits: [] }, situation);
  const [other] = except(situation.members, [member, ...membersThatShould(situation, 'agree')]).filter(votes);
  if (other === undefined || !canSpare(situation, [member]))
    return [
      save([member]),
      look(
        say((t) => t.postponed.noSpare),
        `vivarium open ${savedFolderOf(member)}`,
      ),
    ];
  const choice = say((t) => t.othersRight(member.name, [member, other].map(figuresOf).map(t.side)));
  return resync(member, other, goal.kind === 'agree' ? [look(choice)] : [], situation);
}

/** Returns the step that says to wait for the end of a split; null if there is none. */
function splitIn({ members }: Situation): FixStep | null {
  const heads = members.filter(isHead);
  if (heads.length > 1 || (heads.some(isAlone) && members.length > 1))
    return look(say((t) => t.postponed.split));
  return null;
}

/** Returns the step that asks about voters that are not seen to serve; null if all do. */
function absenceIn({ members }: Situation, needed = members): FixStep | null {
  const missing = needed.filter((each) => votes(each) && !isWorking(each));
  if (!members.some(isHead) || missing.some(({ state }) => state === 'unknown')) return UNSEEN;
  if (missing.length > 0)
    return look(
      say((t) => t.postponed.missing(namesOf(missing))),
      '--server-log FILE',
    );
  return null;
}

/** Plans for members that are missing while others serve. It treats all that is known to be wrong with them. */
function bringBack(missing: readonly MemberView[], working: MemberView, situation: Situation): FixStep[] {
  const kept = among(missing, membersThatShould(situation, 'keep'));
  if (kept.length > 0) return [openAll(kept)];
  const goals = situation.goals.filter(({ members }) => among(missing, members).length > 0);
  const suspects = goals.flatMap((goal) =>
    goal.kind === 'read' ? goal.members.filter(({ isOnDisk }) => isOnDisk) : [],
  );
  const damaged = among(missing, [...membersThatShould(situation, 'load', 'snapshot'), ...suspects]);
  const changes = changesFor(goals, situation);
  const isUnexplained = damaged.length + changes.length === 0 && missing.every(isStopped);
  const checks = [
    ...(isUnexplained ? [whyStopped(missing)] : []),
    ...(damaged.length > 0 ? [seeDamage(damaged)] : []),
  ];
  const running = isUnexplained ? [] : missing;
  return rejoin({ members: missing, checks, running, changes }, damaged, working, situation.confs);
}

/** Plans for an ensemble in which nobody serves. No data are moved, because nothing shows which are the newest. */
function regainQuorum(situation: Situation): FixStep[] {
  const { members, goals } = situation;
  const faulty = membersThatShould(situation, 'load', 'snapshot', 'keep', 'read', 'change');
  const intact = except(members, faulty).filter(isStopped);
  const unusable = membersThatShould(situation, 'load', 'keep');
  if (intact.length > 0 && canSpare(situation, faulty)) return startQuorum(intact, unusable, [], situation);
  const unsnapped = membersThatShould(situation, 'snapshot');
  const changes = [...changesFor(goals, situation), ...(unsnapped.length > 0 ? [trustLogs(unsnapped)] : [])];
  const changed = except(
    among(
      members,
      changes.flatMap((each) => each.members),
    ),
    unusable,
  );
  const damaged = except(faulty, changed);
  if (changed.length === 0 || !canSpare(situation, damaged)) return [openAll(faulty)];
  return startQuorum([...intact, ...changed], damaged, changes, situation);
}

function startQuorum(
  members: readonly MemberView[],
  damaged: readonly MemberView[],
  changes: readonly Change[],
  situation: Situation,
): FixStep[] {
  const changed = among(
    members,
    changes.flatMap((each) => each.members),
  );
  // A member that votes but cannot sync makes the others lead in turn, and neither gets a quorum.
  const disruptive = membersThatShould(situation, 'read').filter((each) => !isStopped(each));
  const running = among(situation.members, [...changed, ...disruptive]);
  const voters = except(situation.members, damaged).filter(votes);
  const checks = [...(changed.length === 0 ? [whyStopped(members)] : []), expectLogs(voters)];
  return coldStart({ members, checks, running, changes }, voters);
}

/** Plans for several leaders or standalone servers. If the sides are not known exactly, it ends with their backups. */
function unite(situation: Situation): FixStep[] {
  const { members, confs } = situation;
  const heads = members.filter(isHead);
  const sides = look(say((t) => t.split.intended(heads.map(figuresOf).map(t.side))));
  const edits = mergerEdits(members, confs);
  if (edits === null || !hasZooCfg(members) || !members.every(isWorking)) {
    const lists = look(
      say((t) => t.split.compare),
      keeperReleaseOf(members) === null ? "grep '^server' zoo.cfg*" : null,
    );
    return [sides, STOP_CLIENTS, save(members.filter(isWorking)), lists];
  }
  const [only = null, ...more] = heads.filter(mayHaveData);
  const merger = { checks: [sides], edits };
  if (more.length > 0) return rebuild(null, merger, situation);
  return rebuild(only, merger, situation);
}

/** In a tree to which nobody has written, `srvr` counts 5 znodes, and 4 before there was `/zookeeper/config`. */
function mayHaveData({ nodeCount, version }: MemberView): boolean {
  return nodeCount === null || nodeCount > (version?.startsWith('3.4.') ? 4 : 5);
}

function changesFor(goals: readonly Goal[], situation: Situation): Change[] {
  return goals.flatMap((goal) => {
    if (goal.kind === 'read') return largerBuffer(goal, situation) ?? [];
    return goal.kind === 'change' ? goal : [];
  });
}

function openAll(members: readonly MemberName[]): FixStep {
  return look(
    say((t) => t.openAll(namesOf(members))),
    OPEN_FILES,
  );
}

function seeDamage(members: readonly MemberName[]): FixStep {
  return look(
    say((t) => t.seeDamage(namesOf(members))),
    OPEN_FILES,
  );
}

function whyStopped(members: readonly MemberName[]): FixStep {
  return look(
    say((t) => t.whyStopped(namesOf(members))),
    'tail -n 50 zookeeper*.log',
  );
}

function figuresOf({ name, nodeCount, zxid, connections }: MemberView): Side {
  return { name, znodes: nodeCount, zxid, clients: connections };
}
