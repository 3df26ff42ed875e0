import { basename } from 'node:path';
import {
  countOf,
  type Examination,
  type FileTexts,
  fitCopies,
  forkOf,
  hex,
  isEnsembleMember,
  isHeavy,
  isLossy,
  isSessionEnd,
  lackedOf,
  localize,
  type MemberData,
  mayHaveMore,
  newestOf,
  outliersOf,
  type RepairCommand,
  stopsOf,
} from '@vivarium/backups';
import type { AdviceStep, FilesAdvice, Procedure } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import { neededOf } from '@vivarium/timeline';
import { OPEN_FILES } from '../engine/diagnostic-command.ts';
import { localizeCommon } from '../engine/localize.ts';

type Text<Part extends keyof FileTexts> = (t: FileTexts[Part]) => string;

interface Route {
  readonly loss: Text<'loss'>;
  readonly title: Text<'advice'>;
  readonly reason: Text<'advice'>;
  readonly steps: readonly AdviceStep[];
  readonly needsRepair?: true;
}

interface RepairContext {
  readonly copies: readonly MemberData[];
  readonly fit: readonly MemberData[];
  readonly unfit: readonly MemberData[];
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

/** Before 3.8.5 and 3.9.3, Apache doubles `jute.maxbuffer` in 32 bits, and reads nothing from here on (ZOOKEEPER-4843). */
const MAX_BUFFER_END = 2 ** 30;

/** Files cannot show which of two histories was acknowledged, so the advice takes no side. */
const TWO_HISTORIES: Omit<Route, 'steps'> = {
  loss: (t) => t.compared,
  title: (t) => t.choose,
  reason: (t) => t.forkedWhy,
};

const note = (text: Text<'steps'>, command: string | null = null): AdviceStep => ({
  text: localize((t) => text(t.steps)),
  command,
});

const hasHoarded = (copy: MemberData): boolean => isHeavy(copy) || stopsOf(copy).some(isSessionEnd);
const namesOf = (copies: readonly MemberData[]): string[] => copies.map(({ name }) => name);

/** Judges which copies should stay and which should go. */
export function adviceOf(examined: Examination, commandOf: RepairCommand): FilesAdvice {
  const { copies } = examined;
  const fit = fitCopies(examined);
  const outliers = outliersOf(examined);
  const source = newestOf(
    copies.filter((copy) => !outliers.includes(copy)),
    fit,
  );
  const voters = source?.tree?.voters ?? Math.max(USUAL_VOTERS, copies.length);
  const context: RepairContext = {
    copies,
    fit,
    unfit: copies.filter((copy) => !fit.includes(copy)),
    isEnsemble: copies.some(isEnsembleMember),
    hasQuorum: fit.length >= neededOf(voters) && !lackCommitted(fit, source),
    hasUnopened: copies.some(isEnsembleMember) && copies.length < voters,
    mayOthersServe: copies.length < voters && (fit.length > 0 || voters - copies.length >= neededOf(voters)),
  };
  const isUndecided = outliers.length === 0 && copies.some(({ comparison }) => comparison?.isSame === false);
  const damaged =
    context.isEnsemble && !context.mayOthersServe && !context.hasQuorum ? [source] : context.unfit;
  const repaired = newestOf(
    damaged.filter((copy) => copy !== null).filter((copy) => !fit.includes(copy)),
    [],
  );
  const route = isUndecided ? choosing(context) : routeOf(context, source, repaired, commandOf);
  const isAdvised = route.needsRepair === true;
  const forks = forksIn(examined);
  // A copy that contradicts its own digest is merely damaged.
  const hasRival = forks.length > 0 || outliers.some(({ tree }) => tree?.fitsDigest !== false);
  const { loss, title, reason } = hasRival ? TWO_HISTORIES : route;
  return {
    loss: localize((t) => loss(t.loss)),
    title: localize((t) => title(t.advice)),
    reason: localize((t) => reason(t.advice)),
    steps: [...forks, ...route.steps],
    repair: repaired && {
      copy: repaired.name,
      without: withoutOf(repaired),
      text: localize((t) => (isAdvised ? t.advice.advised : t.advice.lastResort(repaired.name))),
      isAdvised,
    },
  };
}

/** Returns what to read before a repaired folder is put to use. */
export function adviceAfterRepair(source: MemberData): AdviceStep[] {
  const checks = isEnsembleMember(source) ? [note((t) => t.newest(source.name), OPEN_FILES)] : [];
  return [...checks, referenceTo('restore')];
}

function referenceTo(procedure: Procedure): AdviceStep {
  return { text: localizeCommon((t) => t.report.procedure(procedure)), command: null, procedure };
}

function forksIn({ copies, reference }: Examination): AdviceStep[] {
  return copies.flatMap((copy) => {
    const zxid = forkOf(copy, reference);
    return zxid === null ? [] : note((t) => t.forked(copy.name, zxid));
  });
}

/** Whether the intact copies are so far behind the newest that they must have lost data, for example their disks. */
function lackCommitted(fit: readonly MemberData[], newest: MemberData | null): boolean {
  const after = Math.max(...fit.map(({ start }) => start.lastZxid));
  const upTo = newest?.tree?.lastZxid ?? 0;
  if (upTo <= after) return false;
  const isPrefix = fit.every(({ comparison }) => comparison?.isSame === true);
  return !isPrefix || (countOf({ after, upTo }) ?? Number.POSITIVE_INFINITY) > UNCOMMITTED_MAX;
}

function routeOf(
  context: RepairContext,
  source: MemberData | null,
  repaired: MemberData | null,
  commandOf: RepairCommand,
): Route {
  const { copies, fit, unfit, isEnsemble, hasQuorum, mayOthersServe } = context;
  if (copies.every(({ scan }) => scan.isLoneLog))
    return {
      loss: (t) => t.unknown,
      title: (t) => t.whole,
      reason: (t) => t.wholeWhy,
      steps: [note((t) => t.open, 'vivarium open DATA_DIR')],
    };
  if (unfit.length === 0) return starting(context, commandOf);
  const stopOnlyFor = (kinds: RegExp): boolean =>
    unfit.every(
      (copy) =>
        !(copy.start.starts || isLossy(copy) || isHeavy(copy)) &&
        stopsOf(copy).every((problem) => kinds.test(problem.kind) && !isSessionEnd(problem)),
    );
  if (stopOnlyFor(/^(myid|misplaced)$/)) return correcting(context);
  if (stopOnlyFor(/oversized$/) && bufferFor(unfit) < MAX_BUFFER_END) return raising(context);
  if (isEnsemble && (hasQuorum || (mayOthersServe && !unfit.some(hasHoarded)))) return syncing(context);
  if (isEnsemble && source !== null && fit.includes(source)) return seeding(context, source, commandOf);
  return repaired === null ? restoring(context) : repairing(context, repaired, commandOf);
}

/** Returns the oversized transactions to leave out. A multi consists of small writes, so a snapshot can keep it. */
function withoutOf(copy: MemberData): string[] {
  return stopsOf(copy).flatMap(({ kind, txn }) =>
    kind === 'log-oversized' && txn !== undefined && txn.type !== OpCode.multi ? hex(txn.zxid) : [],
  );
}

/** Returns a value of jute.maxbuffer with room for the largest transaction of these copies. */
function bufferFor(copies: readonly MemberData[]): number {
  const sizes = copies.flatMap((copy) => [
    ...stopsOf(copy).map(({ kind, length = 0 }) => (kind.endsWith('oversized') ? length : 0)),
    ...[...(copy.tree?.heavy.values() ?? [])].map(({ bytes }) => bytes),
  ]);
  return Math.ceil(sizes.reduce((most, size) => Math.max(most, size), 1) / MIB) * MIB;
}

/** Advises a new data folder for all members, unless a member whose files were not opened may have newer data. */
function replacing({ copies, hasUnopened }: RepairContext, notes: readonly AdviceStep[]): AdviceStep[] {
  if (hasUnopened) return [note((t) => t.unopened, OPEN_FILES)];
  return [...notes, referenceTo('restore'), ...(copies.some(hasHoarded) ? [note((t) => t.client)] : [])];
}

function replacingBy(source: MemberData, context: RepairContext, commandOf: RepairCommand): AdviceStep[] {
  const { command } = commandOf(source, withoutOf(source));
  return replacing(context, [note((t) => t.repair, `${command} --dry-run`)]);
}

/** Files that load can still hold another history than those of the other members. */
function beforeStart({ hasUnopened }: RepairContext): AdviceStep[] {
  return hasUnopened ? [note((t) => t.history, OPEN_FILES)] : [];
}

function starting(context: RepairContext, commandOf: RepairCommand): Route {
  const { copies } = context;
  const problems = copies.flatMap(({ name, start }) =>
    start.problems.map((problem) => ({ name, ...problem })),
  );
  const isInDoubt =
    problems.some(({ effect }) => effect === 'risks') ||
    copies.some(({ tree, refusal }) => tree?.fitsDigest === false || refusal !== null);
  const strays = problems.filter(({ kind }) => kind === 'stray-file');
  const salvages = copies.flatMap((copy) =>
    lackedOf(copy).map(({ name }) =>
      note((t) => t.salvage(name), `${commandOf(copy, []).command} --salvage ${name} --dry-run`),
    ),
  );
  const steps = [
    ...salvages,
    ...strays.map(({ name, file }) => note((t) => t.stray(name, basename(file)))),
    ...(isInDoubt ? [note((t) => t.look)] : []),
    ...beforeStart(context),
  ];
  if (salvages.length > 0 && !isInDoubt)
    return { loss: (t) => t.unknown, title: (t) => t.setAside, reason: (t) => t.setAsideWhy, steps };
  const mayDrop = problems.some(({ effect }) => effect === 'drops');
  return {
    loss: (t) => (isInDoubt ? t.unknown : mayDrop ? t.acknowledged : t.none),
    title: (t) => (isInDoubt ? t.doubt : t.nothing),
    reason: (t) => (isInDoubt ? t.doubtWhy : t.nothingWhy),
    steps,
  };
}

function correcting(context: RepairContext): Route {
  const { unfit } = context;
  const faults = unfit.flatMap((copy) =>
    stopsOf(copy).map(({ kind }) => note((t) => (kind === 'myid' ? t.myid : t.misplaced)(copy.name))),
  );
  return {
    loss: (t) => t.none,
    title: (t) => t.settings(namesOf(unfit)),
    reason: (t) => t.settingsWhy,
    steps: [...faults, ...beforeStart(context)],
  };
}

function raising(context: RepairContext): Route {
  const limit = note((t) => t.limit(bufferFor(context.unfit)), 'grep -r jute.maxbuffer conf');
  return {
    loss: (t) => t.none,
    title: (t) => t.limit,
    reason: (t) => t.limitWhy,
    steps: [limit, ...beforeStart(context)],
  };
}

function syncing({ copies, fit, unfit, hasQuorum }: RepairContext): Route {
  const names = namesOf(unfit);
  const sizes = copies.flatMap(({ scan }) => scan.snapshots.slice(-1).map(({ bytes }) => bytes));
  // The member stores the leader's snapshot, and sets aside 64 MiB for its first log.
  const room = note((t) => t.room(names, (64 + Math.ceil(Math.max(0, ...sizes) / MIB)) * MIB), 'df -h .');
  const lastOf = (these: readonly MemberData[]): number =>
    Math.max(...these.map(({ start }) => start.lastZxid));
  // A transaction that a quorum lacks may still have been committed, if one of its members has lost a disk since.
  const isAhead = lastOf(unfit) > lastOf(fit);
  const differs = copies.some(({ comparison }) => comparison?.isSame === false);
  return {
    loss: (t) => (hasQuorum && !isAhead && !differs ? t.none : t.compared),
    title: (t) => t.sync(names),
    reason: (t) => (hasQuorum ? t.syncWhy(namesOf(fit)) : t.syncIfWhy),
    steps: [...(differs ? [note((t) => t.twoTrees(names))] : []), room, referenceTo('replace')],
  };
}

function seeding(context: RepairContext, source: MemberData, commandOf: RepairCommand): Route {
  const last = source.tree?.lastZxid ?? 0;
  return {
    loss: (t) => (context.copies.some((copy) => mayHaveMore(copy.start, last)) ? t.after(last) : t.none),
    title: (t) => t.seed(source.name),
    reason: (t) => t.seedWhy(source.name),
    steps: replacingBy(source, context, commandOf),
  };
}

function repairing(context: RepairContext, source: MemberData, commandOf: RepairCommand): Route {
  const { copies, isEnsemble } = context;
  const last = source.tree?.lastZxid ?? 0;
  const endsSession = hasHoarded(source);
  const leavesOut = withoutOf(source).length > 0 || (source.chain?.skipped ?? []).length > 0;
  const hasLoss = (isEnsemble ? copies : [source]).some((copy) => mayHaveMore(copy.start, last));
  return {
    needsRepair: true,
    loss: (t) => (hasLoss ? t.after(last) : endsSession ? t.session : leavesOut ? t.unknown : t.none),
    title: (t) => t.repair(source.name),
    reason: (t) => (endsSession ? t.sessionWhy(bufferFor(copies)) : t.repairWhy(source.name)),
    steps: replacingBy(source, context, commandOf),
  };
}

function restoring(context: RepairContext): Route {
  return {
    loss: (t) => t.unknown,
    title: (t) => t.restore,
    reason: (t) => t.restoreWhy,
    steps: replacing(context, []),
  };
}

function choosing(context: RepairContext): Route {
  const { copies } = context;
  const choice = note((steps) =>
    steps.choose(
      copies.flatMap(({ name, tree }) => (tree ? steps.side(name, tree.znodes, tree.lastZxid) : [])),
    ),
  );
  return {
    loss: (t) => t.unknown,
    title: (t) => t.choose,
    reason: (t) => t.chooseWhy,
    steps: replacing(context, [note((t) => t.sameEnsemble), choice]),
  };
}
