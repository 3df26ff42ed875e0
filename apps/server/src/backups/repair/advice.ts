import { basename } from 'node:path';
import type { AdviceStep, FilesAdvice } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import type { FileTexts } from '../examine/en.ts';
import type { Copy, Examined } from '../examine/examine.ts';
import { say } from '../examine/say.ts';
import {
  fitCopies,
  isEnsembleMember,
  isHeavy,
  isLossy,
  isSessionEnd,
  mayHaveMore,
  newestOf,
  outliersOf,
  stopsOf,
} from '../examine/standing.ts';
import { countOf, hex } from '../examine/wording.ts';
import type { RepairCommand } from './repair-command.ts';
import { asideSteps, installSteps, START, STATUS, STOP, step } from './steps.ts';

type Text<Part extends keyof FileTexts> = (t: FileTexts[Part]) => string;

interface Route {
  readonly loss: Text<'loss'>;
  readonly title: Text<'advice'>;
  readonly reason: Text<'advice'>;
  readonly steps: readonly AdviceStep[];
  readonly needsRepair?: true;
}

interface Situation {
  readonly copies: readonly Copy[];
  readonly fit: readonly Copy[];
  readonly unfit: readonly Copy[];
  readonly isEnsemble: boolean;
  readonly hasQuorum: boolean;
  readonly areAllOpen: boolean;
  /** Whether members whose folders were not opened could be a quorum together with the intact copies. */
  readonly mayOthersServe: boolean;
}

const MIB = 1024 * 1024;
/** If the files do not say how many members there are, fewer folders than this are taken for a part of them. */
const USUAL_VOTERS = 3;

/** Apache's default of `globalOutstandingLimit`, which bounds the proposals that are logged but not committed. */
const UNCOMMITTED_MAX = 1_000;

const namesOf = (copies: readonly Copy[]): string[] => copies.map(({ name }) => name);

/** Chooses the way back to a serving ensemble that risks the least. */
export function adviceOf(examined: Examined, commandOf: RepairCommand): FilesAdvice {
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
    areAllOpen: copies.length >= voters,
    mayOthersServe: copies.length < voters && (fit.length > 0 || voters - copies.length > voters / 2),
  };
  const isUndecided = outliers.length === 0 && copies.some(({ comparison }) => comparison?.isSame === false);
  const damaged =
    situation.isEnsemble && !situation.mayOthersServe && !situation.hasQuorum ? [source] : situation.unfit;
  const repaired = newestOf(
    damaged.filter((copy) => copy !== null).filter((copy) => !fit.includes(copy)),
    [],
  );
  const route = isUndecided ? choosing() : routeOf(situation, source, repaired, commandOf);
  const isAdvised = route.needsRepair === true;
  return {
    loss: say((t) => route.loss(t.loss)),
    title: say((t) => route.title(t.advice)),
    reason: say((t) => route.reason(t.advice)),
    steps: [...route.steps],
    repair: repaired && {
      copy: repaired.name,
      without: withoutOf(repaired),
      text: say((t) => (isAdvised ? t.advice.advised : t.advice.lastResort(repaired.name))),
      isAdvised,
    },
  };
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
  if (copies.every(({ scan }) => scan.isLoneLog)) {
    const steps = [step((t) => t.open, 'vivarium open DATA_DIR')];
    return { loss: (t) => t.unknown, title: (t) => t.whole, reason: (t) => t.wholeWhy, steps };
  }
  if (unfit.length === 0) return starting(copies);
  const stopOnlyFor = (kinds: RegExp): boolean =>
    unfit.every(
      (copy) =>
        !(copy.start.starts || isLossy(copy) || isHeavy(copy)) &&
        stopsOf(copy).every((problem) => kinds.test(problem.kind) && !isSessionEnd(problem)),
    );
  if (stopOnlyFor(/^(myid|misplaced)$/)) return correcting(unfit);
  if (stopOnlyFor(/oversized$/)) return raising(unfit);
  const hasHoarded = unfit.some((copy) => isHeavy(copy) || stopsOf(copy).some(isSessionEnd));
  if (isEnsemble && (hasQuorum || (mayOthersServe && !hasHoarded))) return syncing(situation);
  if (isEnsemble && source !== null && fit.includes(source)) return seeding(situation, source);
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

function starting(copies: readonly Copy[]): Route {
  const problems = copies.flatMap(({ name, start }) =>
    start.problems.map((problem) => ({ name, ...problem })),
  );
  const isInDoubt =
    problems.some(({ effect }) => effect === 'risks') ||
    copies.some(({ tree }) => tree?.fitsDigest === false);
  const strays = problems.filter(({ kind }) => kind === 'stray-file');
  const mayDrop = problems.some(({ effect }) => effect === 'drops');
  return {
    loss: (t) => (isInDoubt ? t.unknown : mayDrop ? t.acknowledged : t.none),
    title: (t) => (isInDoubt ? t.doubt : t.nothing),
    reason: (t) => (isInDoubt ? t.doubtWhy : t.nothingWhy),
    steps: [
      ...strays.map(({ name, file }) => step((t) => t.stray(name, basename(file)))),
      ...(isInDoubt ? [step((t) => t.look)] : []),
      step((t) => t.start(namesOf(copies)), START),
    ],
  };
}

function correcting(unfit: readonly Copy[]): Route {
  const fixes = unfit.flatMap((copy) =>
    stopsOf(copy).map(({ kind }) => step((t) => (kind === 'myid' ? t.myid : t.misplaced)(copy.name))),
  );
  return {
    loss: (t) => t.none,
    title: (t) => t.settings(namesOf(unfit)),
    reason: (t) => t.settingsWhy,
    steps: [...fixes, step((t) => t.start(namesOf(unfit)), START), step((t) => t.check, STATUS)],
  };
}

function raising(unfit: readonly Copy[]): Route {
  const line = `SERVER_JVMFLAGS="$SERVER_JVMFLAGS -Djute.maxbuffer=${bufferFor(unfit)}"`;
  return {
    loss: (t) => t.none,
    title: (t) => t.limit,
    reason: (t) => t.limitWhy,
    steps: [
      step((t) => t.limit, line),
      step((t) => t.stopAll, STOP),
      step((t) => t.startAll, START),
      step((t) => t.check, STATUS),
    ],
  };
}

function syncing({ copies, fit, unfit, hasQuorum }: Situation): Route {
  const names = namesOf(unfit);
  const sizes = copies.flatMap(({ scan }) => scan.snapshots.slice(-1).map(({ bytes }) => bytes));
  const lastOf = (these: readonly Copy[]): number => Math.max(...these.map(({ start }) => start.lastZxid));
  // A transaction that no member of a quorum has was never committed.
  const isAhead = lastOf(unfit) > lastOf(fit);
  return {
    loss: (t) => (hasQuorum ? (isAhead ? t.acknowledged : t.none) : t.ifServing),
    title: (t) => t.sync(names),
    reason: (t) => (hasQuorum ? t.syncWhy(namesOf(fit)) : t.syncIfWhy),
    steps: [
      step((t) => (hasQuorum ? t.serving(namesOf(fit)) : t.othersServing), STATUS),
      // The member stores the leader's snapshot, and sets aside 64 MiB for its first log.
      step((t) => t.room(names, (64 + Math.ceil(Math.max(0, ...sizes) / MIB)) * MIB), 'df -h .'),
      step((t) => t.stop(names), STOP),
      step((t) => t.onlyHere(names), 'vivarium compare DATA_DIR,DATA_LOG_DIR --connect HOST:PORT'),
      ...asideSteps((t) => t.aside(names)),
      step((t) => t.startSync(names), START),
      step((t) => t.check, STATUS),
    ],
  };
}

function seeding({ copies, fit, unfit }: Situation, source: Copy): Route {
  const last = source.tree?.lastZxid ?? 0;
  return {
    loss: (t) => (copies.some((copy) => mayHaveMore(copy.start, last)) ? t.after(last) : t.none),
    title: (t) => t.seed(source.name),
    reason: (t) => t.seedWhy(source.name),
    steps: [
      step((t) => t.stopAll, STOP),
      ...asideSteps((t) => t.aside(namesOf(unfit))),
      step((t) => t.start(namesOf([source, ...fit.filter((copy) => copy !== source)])), START),
      step((t) => t.startInTurn(namesOf(unfit)), START),
      step((t) => t.check, STATUS),
    ],
  };
}

function repairing(
  { copies, isEnsemble, areAllOpen }: Situation,
  source: Copy,
  commandOf: RepairCommand,
): Route {
  const without = withoutOf(source);
  const { command, to } = commandOf(source, without);
  const last = source.tree?.lastZxid ?? 0;
  const hasHoarded = isHeavy(source) || stopsOf(source).some(isSessionEnd);
  const hasLoss = (isEnsemble ? copies : [source]).some((copy) => mayHaveMore(copy.start, last));
  return {
    needsRepair: true,
    loss: (t) => (hasLoss ? t.after(last) : hasHoarded ? t.session : without.length > 0 ? t.unknown : t.none),
    title: (t) => t.repair(source.name),
    reason: (t) => (hasHoarded ? t.sessionWhy(bufferFor(copies)) : t.repairWhy(source.name)),
    steps: [
      ...(isEnsemble && !areAllOpen ? [step((t) => t.openAll)] : []),
      // Stop first: a member that still runs could log more than the copy gets.
      ...installSteps(source, to, isEnsemble).toSpliced(
        1,
        0,
        step((t) => t.repair, command),
      ),
    ],
  };
}

function restoring({ unfit, isEnsemble }: Situation): Route {
  return {
    loss: (t) => t.unknown,
    title: (t) => t.restore,
    reason: (t) => t.restoreWhy,
    steps: [
      step((t) => t.restore, 'vivarium restore BACKUP --to /var/tmp/restored'),
      ...installSteps(unfit[0] as Copy, '/var/tmp/restored', isEnsemble),
    ],
  };
}

function choosing(): Route {
  return {
    loss: (t) => t.unknown,
    title: (t) => t.choose,
    reason: (t) => t.chooseWhy,
    steps: [
      step((t) => t.sameEnsemble),
      step((t) => t.compare),
      step((t) => t.stopAll, STOP),
      ...asideSteps((t) => t.asideWrong),
      step((t) => t.startRight, START),
      step((t) => t.startLater, START),
      step((t) => t.check, STATUS),
    ],
  };
}
