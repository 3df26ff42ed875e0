import { basename } from 'node:path';
import {
  type Copy,
  countOf,
  type Examined,
  type FileTexts,
  fitCopies,
  hex,
  isEnsembleMember,
  isHeavy,
  isLossy,
  isSessionEnd,
  mayHaveMore,
  newestOf,
  outliersOf,
  type RepairCommand,
  say,
  stopsOf,
} from '@vivarium/backups';
import type { FilesAdvice, FixStep } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import type { MemberName } from '../engine/subjects.ts';
import type { FilesGoal, Replace } from '../fixes/goal.ts';
import { look, OPEN_FILES } from '../fixes/look.ts';
import { EVERY_MEMBER } from '../fixes/say.ts';
import { byHand, MAX_BUFFER_END, raiseMaxBuffer, run } from '../fixes/steps.ts';

type Text<Part extends keyof FileTexts> = (t: FileTexts[Part]) => string;

type Advice = Omit<FilesAdvice, 'steps'> & Pick<Route, 'goal'>;

interface Route {
  readonly loss: Text<'loss'>;
  readonly title: Text<'advice'>;
  readonly reason: Text<'advice'>;
  /** Null if only single logs were opened. */
  readonly goal: FilesGoal | null;
  readonly needsRepair?: true;
}

interface Situation {
  readonly copies: readonly Copy[];
  readonly fit: readonly Copy[];
  readonly unfit: readonly Copy[];
  readonly isEnsemble: boolean;
  readonly hasQuorum: boolean;
  readonly hasUnopened: boolean;
  /** Whether members whose folders were not opened could be a quorum together with the intact copies. */
  readonly mayOthersServe: boolean;
}

const MIB = 1024 * 1024;
/** If the files do not say how many members there are, fewer folders than this are taken for a part of them. */
const USUAL_VOTERS = 3;

/** Apache's default of `globalOutstandingLimit`, which bounds the proposals that are logged but not committed. */
const UNCOMMITTED_MAX = 1_000;

const NEW_FOLDER = '/var/tmp/restored';

const hasHoarded = (copy: Copy): boolean => isHeavy(copy) || stopsOf(copy).some(isSessionEnd);
const namesOf = (copies: readonly Copy[]): string[] => copies.map(({ name }) => name);

/** Judges which copies should stay and which should go. The planner writes the steps. */
export function adviceOf(examined: Examined, commandOf: RepairCommand): Advice {
  const { copies } = examined;
  const fit = fitCopies(examined);
  const outliers = outliersOf(examined);
  const source = newestOf(
    copies.filter((copy) => !outliers.includes(copy)),
    fit,
  );
  const voters = source?.tree?.voters ?? Math.max(USUAL_VOTERS, copies.length);
  const situation: Situation = {
    copies,
    fit,
    unfit: copies.filter((copy) => !fit.includes(copy)),
    isEnsemble: copies.some(isEnsembleMember),
    hasQuorum: fit.length > voters / 2 && !lackCommitted(fit, source),
    hasUnopened: copies.some(isEnsembleMember) && copies.length < voters,
    mayOthersServe: copies.length < voters && (fit.length > 0 || voters - copies.length > voters / 2),
  };
  const isUndecided = outliers.length === 0 && copies.some(({ comparison }) => comparison?.isSame === false);
  const damaged =
    situation.isEnsemble && !situation.mayOthersServe && !situation.hasQuorum ? [source] : situation.unfit;
  const repaired = newestOf(
    damaged.filter((copy) => copy !== null).filter((copy) => !fit.includes(copy)),
    [],
  );
  const route = isUndecided ? choosing(situation) : routeOf(situation, source, repaired, commandOf);
  const isAdvised = route.needsRepair === true;
  return {
    loss: say((t) => route.loss(t.loss)),
    title: say((t) => route.title(t.advice)),
    reason: say((t) => route.reason(t.advice)),
    goal: route.goal,
    repair: repaired && {
      copy: repaired.name,
      without: withoutOf(repaired),
      text: say((t) => (isAdvised ? t.advice.advised : t.advice.lastResort(repaired.name))),
      isAdvised,
    },
  };
}

/** Returns the goal that puts a repaired folder to use. The operator has chosen its source. */
export function goalAfterRepair(source: Copy, folder: string): FilesGoal {
  const situation = { copies: [source], isEnsemble: isEnsembleMember(source), hasUnopened: false };
  const isNewest = look(
    say((t) => t.steps.newest(source.name)),
    OPEN_FILES,
  );
  return replacing(situation, [source], folder, situation.isEnsemble ? [isNewest] : []);
}

/** Whether the intact copies are so far behind the newest that they must have lost data, for example their disks. */
function lackCommitted(fit: readonly Copy[], newest: Copy | null): boolean {
  const after = Math.max(...fit.map(({ start }) => start.lastZxid));
  const upTo = newest?.tree?.lastZxid ?? 0;
  if (upTo <= after) return false;
  const isPrefix = fit.every(({ comparison }) => comparison?.isSame === true);
  return !isPrefix || (countOf({ after, upTo }) ?? Number.POSITIVE_INFINITY) > UNCOMMITTED_MAX;
}

function routeOf(
  situation: Situation,
  source: Copy | null,
  repaired: Copy | null,
  commandOf: RepairCommand,
): Route {
  const { copies, fit, unfit, isEnsemble, hasQuorum, mayOthersServe } = situation;
  if (copies.every(({ scan }) => scan.isLoneLog))
    return { loss: (t) => t.unknown, title: (t) => t.whole, reason: (t) => t.wholeWhy, goal: null };
  if (unfit.length === 0) return starting(situation);
  const stopOnlyFor = (kinds: RegExp): boolean =>
    unfit.every(
      (copy) =>
        !(copy.start.starts || isLossy(copy) || isHeavy(copy)) &&
        stopsOf(copy).every((problem) => kinds.test(problem.kind) && !isSessionEnd(problem)),
    );
  if (stopOnlyFor(/^(myid|misplaced)$/)) return correcting(situation);
  if (stopOnlyFor(/oversized$/) && bufferFor(unfit) < MAX_BUFFER_END) return raising(situation);
  if (isEnsemble && (hasQuorum || (mayOthersServe && !unfit.some(hasHoarded)))) return syncing(situation);
  if (isEnsemble && source !== null && fit.includes(source)) return seeding(situation, source, commandOf);
  return repaired === null ? restoring(situation) : repairing(situation, repaired, commandOf);
}

/** Returns the oversized transactions to leave out. A multi consists of small writes, so a snapshot can keep it. */
function withoutOf(copy: Copy): string[] {
  return stopsOf(copy).flatMap(({ kind, txn }) =>
    kind === 'log-oversized' && txn !== undefined && txn.type !== OpCode.multi ? hex(txn.zxid) : [],
  );
}

/** Returns a value of jute.maxbuffer with room for the largest transaction of these copies. */
function bufferFor(copies: readonly Copy[]): number {
  const sizes = copies.flatMap((copy) => [
    ...stopsOf(copy).map(({ kind, length = 0 }) => (kind.endsWith('oversized') ? length : 0)),
    ...[...(copy.tree?.heavy.values() ?? [])].map(({ bytes }) => bytes),
  ]);
  return Math.ceil(sizes.reduce((most, size) => Math.max(most, size), 1) / MIB) * MIB;
}

/** Returns the members of some copies, the newest first. Files hold no address, so each gets a placeholder. */
function membersOf(some: readonly Copy[], all = some): MemberName[] {
  return some
    .toSorted((a, b) => (b.tree?.lastZxid ?? 0) - (a.tree?.lastZxid ?? 0))
    .map((copy) => {
      const id = all.indexOf(copy) + 1;
      return { id, name: copy.name, address: `HOST${id}:PORT` };
    });
}

/** Returns the goal of a new folder for a whole ensemble, or else for the `standalone` servers. */
function replacing(
  { copies, isEnsemble, hasUnopened }: Pick<Situation, 'copies' | 'isEnsemble' | 'hasUnopened'>,
  standalone: readonly Copy[],
  folder: string,
  writing: readonly FixStep[],
): Replace {
  return {
    kind: 'replace',
    members: isEnsemble ? EVERY_MEMBER : membersOf(standalone, copies),
    folder,
    writing,
    hasUnopened,
    afterwards: copies.some(hasHoarded) ? [look(say((t) => t.steps.client))] : [],
  };
}

function replacingBy(source: Copy, situation: Situation, commandOf: RepairCommand): Replace {
  const { command, to } = commandOf(source, withoutOf(source));
  const text = say((t) => t.steps.repair);
  return replacing(situation, [source], to, [run([], text, command)]);
}

function starting({ copies, hasUnopened }: Situation): Route {
  const problems = copies.flatMap(({ name, start }) =>
    start.problems.map((problem) => ({ name, ...problem })),
  );
  const isInDoubt =
    problems.some(({ effect }) => effect === 'risks') ||
    copies.some(({ tree }) => tree?.fitsDigest === false);
  const strays = problems.filter(({ kind }) => kind === 'stray-file');
  const edits = [
    ...strays.map(({ name, file }) =>
      byHand(
        'moveStray',
        say((t) => t.steps.stray(name, basename(file))),
      ),
    ),
    ...(isInDoubt ? [look(say((t) => t.steps.look))] : []),
  ];
  const mayDrop = problems.some(({ effect }) => effect === 'drops');
  return {
    loss: (t) => (isInDoubt ? t.unknown : mayDrop ? t.acknowledged : t.none),
    title: (t) => (isInDoubt ? t.doubt : t.nothing),
    reason: (t) => (isInDoubt ? t.doubtWhy : t.nothingWhy),
    goal: { kind: 'start', members: membersOf(copies), hasUnopened, edits },
  };
}

function correcting({ copies, unfit, hasUnopened }: Situation): Route {
  const edits = unfit.flatMap((copy) =>
    stopsOf(copy).map(({ kind }) =>
      byHand(
        kind,
        say(({ steps }) => (kind === 'myid' ? steps.myid : steps.misplaced)(copy.name)),
      ),
    ),
  );
  return {
    loss: (t) => t.none,
    title: (t) => t.settings(namesOf(unfit)),
    reason: (t) => t.settingsWhy,
    goal: { kind: 'start', members: membersOf(copies), hasUnopened, edits },
  };
}

function raising({ copies, unfit, hasUnopened }: Situation): Route {
  const members = membersOf(copies);
  const text = say((t) => t.steps.limit);
  const edits = [look(text, 'grep -r jute.maxbuffer conf'), raiseMaxBuffer(members, bufferFor(unfit))];
  return {
    loss: (t) => t.none,
    title: (t) => t.limit,
    reason: (t) => t.limitWhy,
    goal: { kind: 'restart', members, hasUnopened, edits },
  };
}

function syncing({ copies, fit, unfit, hasQuorum }: Situation): Route {
  const names = namesOf(unfit);
  const sizes = copies.flatMap(({ scan }) => scan.snapshots.slice(-1).map(({ bytes }) => bytes));
  // The member stores the leader's snapshot, and sets aside 64 MiB for its first log.
  const room = say((t) => t.steps.room(names, (64 + Math.ceil(Math.max(0, ...sizes) / MIB)) * MIB));
  const lastOf = (these: readonly Copy[]): number => Math.max(...these.map(({ start }) => start.lastZxid));
  // A transaction that a quorum lacks may still have been committed, if one of its members has lost a disk since.
  const isAhead = lastOf(unfit) > lastOf(fit);
  return {
    loss: (t) => (hasQuorum && !isAhead ? t.none : t.compared),
    title: (t) => t.sync(names),
    reason: (t) => (hasQuorum ? t.syncWhy(namesOf(fit)) : t.syncIfWhy),
    goal: { kind: 'follow', members: membersOf(unfit, copies), edits: [look(room, 'df -h .')] },
  };
}

function seeding(situation: Situation, source: Copy, commandOf: RepairCommand): Route {
  const last = source.tree?.lastZxid ?? 0;
  return {
    loss: (t) => (situation.copies.some((copy) => mayHaveMore(copy.start, last)) ? t.after(last) : t.none),
    title: (t) => t.seed(source.name),
    reason: (t) => t.seedWhy(source.name),
    goal: replacingBy(source, situation, commandOf),
  };
}

function repairing(situation: Situation, source: Copy, commandOf: RepairCommand): Route {
  const { copies, isEnsemble } = situation;
  const last = source.tree?.lastZxid ?? 0;
  const endsSession = hasHoarded(source);
  const leavesOut = withoutOf(source).length > 0;
  const hasLoss = (isEnsemble ? copies : [source]).some((copy) => mayHaveMore(copy.start, last));
  return {
    needsRepair: true,
    loss: (t) => (hasLoss ? t.after(last) : endsSession ? t.session : leavesOut ? t.unknown : t.none),
    title: (t) => t.repair(source.name),
    reason: (t) => (endsSession ? t.sessionWhy(bufferFor(copies)) : t.repairWhy(source.name)),
    goal: replacingBy(source, situation, commandOf),
  };
}

function restoring(situation: Situation): Route {
  const text = say((t) => t.steps.restore);
  const writing = [run([], text, `vivarium restore BACKUP --to ${NEW_FOLDER}`)];
  return {
    loss: (t) => t.unknown,
    title: (t) => t.restore,
    reason: (t) => t.restoreWhy,
    goal: replacing(situation, situation.unfit.slice(0, 1), NEW_FOLDER, writing),
  };
}

function choosing(situation: Situation): Route {
  const { copies } = situation;
  const choice = say(({ steps }) =>
    steps.choose(
      copies.flatMap(({ name, tree }) => (tree ? steps.side(name, tree.znodes, tree.lastZxid) : [])),
    ),
  );
  const writing = [
    look(say((t) => t.steps.sameEnsemble)),
    run([], choice, `vivarium repair CHOSEN --to ${NEW_FOLDER}`),
  ];
  return {
    loss: (t) => t.unknown,
    title: (t) => t.choose,
    reason: (t) => t.chooseWhy,
    goal: replacing(situation, copies, NEW_FOLDER, writing),
  };
}
