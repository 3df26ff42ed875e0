import type { TreeChangeKind } from '@vivarium/contract';
import { isSameEnsemble, type Manifest, treeTimeOf } from '../files/manifest.ts';
import type { StoredBackup } from '../store/backup-store.ts';
import { isVerified, stateOf } from './problems.ts';

/** A tree has shrunk if it has less than this share of the znodes of one of the last good backups. */
const SHRUNK_SHARE = 0.5;
/** A marked tree must grow back to this share, so that the mark does not end with the next few creates. */
const RECOVERED_SHARE = 0.9;
const LOST_ZNODES_MIN = 10;
const COMPARED = 3;

/** The mark of a backup whose tree is not the one that the backups before it hold. */
export interface TreeChangeMark {
  readonly kind: TreeChangeKind;
  /** The first backup in the run of marked ones. */
  readonly since: StoredBackup;
  /** The newest usable backup before `since`, a verified one if possible; null if all are damaged. */
  readonly lastGood: StoredBackup | null;
  /** Numbers of znodes before the change and in the marked backup. */
  readonly znodesBefore: number;
  readonly znodes: number;
}

type Size = Pick<NonNullable<Manifest['loaded']>, 'znodes' | 'ephemerals'>;

/**
 * Returns the marks of the backups whose tree was lost, replaced, or has shrunk a lot. The following backups get the
 * mark too, until the earlier tree is back or an operator accepts one of them.
 *
 * @param backups newest first, of any number of ensembles
 */
export function treeChangesOf(backups: readonly StoredBackup[]): Map<StoredBackup, TreeChangeMark> {
  return new Map(byEnsemble(backups).flatMap((each) => [...changesOfEnsemble(each)]));
}

/**
 * A backup that was dated too early can make the new tree seem to be the old one, which has come back. The leader's
 * clock corrects that. It can be wrong too, so its order counts only if it adds a mark to the newest backup.
 */
function changesOfEnsemble(newestFirst: readonly StoredBackup[]): Map<StoredBackup, TreeChangeMark> {
  const newest = newestFirst.find(({ manifest }) => manifest.loaded !== null);
  const listed = changesIn(newestFirst.toReversed());
  if (newest === undefined || listed.has(newest)) return listed;
  // No backup may pass an accepted one, or the accepted change would be marked again.
  const acceptedAt = newestFirst.findIndex(({ isAccepted }) => isAccepted === true);
  const since = acceptedAt < 0 ? newestFirst : newestFirst.slice(0, acceptedAt);
  const corrected = changesIn([...byTreeTime(since), ...newestFirst.slice(since.length)].toReversed());
  return corrected.has(newest) ? corrected : listed;
}

/** Returns the marks that follow from the given order alone, which is newest first. */
export function changesInOrder(backups: readonly StoredBackup[]): Map<StoredBackup, TreeChangeMark> {
  return new Map(byEnsemble(backups).flatMap((each) => [...changesIn(each.toReversed())]));
}

/** Sorts backups by `treeTimeOf`, newest first. */
export function byTreeTime(backups: readonly StoredBackup[]): StoredBackup[] {
  return backups.toSorted((a, b) => treeTimeOf(b.manifest) - treeTimeOf(a.manifest));
}

/** Splits a list into one for each ensemble, in the same order. */
export function byEnsemble(backups: readonly StoredBackup[]): StoredBackup[][] {
  const groups: StoredBackup[][] = [];
  for (const backup of backups) {
    const isRelated = ({ manifest }: StoredBackup) =>
      isSameEnsemble(manifest.ensemble, backup.manifest.ensemble);
    const group = groups.find((each) => each.some(isRelated));
    if (group === undefined) groups.push([backup]);
    else group.push(backup);
  }
  return groups;
}

function changesIn(oldestFirst: readonly StoredBackup[]): Map<StoredBackup, TreeChangeMark> {
  const changes = new Map<StoredBackup, TreeChangeMark>();
  let good: StoredBackup[] = [];
  let run: StoredBackup[] = [];
  for (const backup of oldestFirst.filter(({ manifest }) => manifest.loaded !== null)) {
    if (backup.isAccepted === true) {
      const same = run.filter((each) => changeFrom([backup], each) === null && !isOtherTree(each, backup));
      for (const each of same) changes.delete(each);
      [good, run] = [[backup], []];
      continue;
    }
    const compared = good.slice(-COMPARED);
    const kind = changeFrom(compared, backup, run.length > 0 ? RECOVERED_SHARE : SHRUNK_SHARE);
    if (kind === null) {
      good.push(backup);
      run = [];
      continue;
    }
    // If more was unreadable than before, the backup looks smaller than its tree is, and starts no mark by its size.
    const isBlinder = unreadOf(backup) > Math.max(...compared.map(unreadOf));
    if (kind !== 'replaced' && run.length === 0 && isBlinder) continue;
    run.push(backup);
    const lastGood = good.findLast(isVerified) ?? good.findLast((each) => stateOf(each).state !== 'damaged');
    const [znodesBefore, znodes] = countsOf(compared, sizeOf(backup));
    changes.set(backup, { kind, since: run[0] ?? backup, lastGood: lastGood ?? null, znodesBefore, znodes });
  }
  return changes;
}

/** Returns how `later` differs from the backups before it, which are given oldest first; null if it continues them. */
export function changeFrom(
  before: readonly StoredBackup[],
  later: StoredBackup,
  share = SHRUNK_SHARE,
): TreeChangeKind | null {
  const last = before.at(-1);
  if (last === undefined) return null;
  if (isOtherTree(last, later))
    return marksOf(last.manifest, later.manifest)[1].length === 0 ? 'lost' : 'replaced';
  return hasShrunk(...countsOf(before, sizeOf(later)), share) ? 'shrunk' : null;
}

/**
 * Returns the number of znodes in the largest of some backups, and in a later tree. A restore drops ephemerals, so they
 * are left out, unless one side is of a release that did not count them.
 */
export function countsOf(before: readonly StoredBackup[], later: Size): [had: number, has: number] {
  const sizes = before.map(sizeOf);
  const counted = sizes.filter(({ ephemerals }) => ephemerals !== undefined);
  if (counted.length === 0 || later.ephemerals === undefined)
    return [Math.max(...sizes.map(({ znodes }) => znodes)), later.znodes];
  const lasting = ({ znodes, ephemerals = 0 }: Size): number => znodes - ephemerals;
  return [Math.max(...counted.map(lasting)), lasting(later)];
}

/** Whether a tree that had `had` znodes has lost so many that an operator should know. */
export function hasShrunk(had: number, has: number, share = SHRUNK_SHARE): boolean {
  return has < share * had && had - has >= LOST_ZNODES_MIN;
}

/** Whether none of the oldest top-level znodes of `earlier` is left in `later`. */
export function isOtherTree(earlier: StoredBackup, later: StoredBackup): boolean {
  const [had, has] = marksOf(earlier.manifest, later.manifest);
  return had.length > 0 && !had.some((each) => has.includes(each));
}

/** Returns the marks of the top-level znodes in a form that both manifests have; none if there is no such form. */
function marksOf(a: Manifest, b: Manifest): readonly [readonly unknown[], readonly unknown[]] {
  if (a.lineage !== undefined && b.lineage !== undefined) return [a.lineage, b.lineage];
  return a.origins !== undefined && b.origins !== undefined ? [a.origins, b.origins] : [[], []];
}

function sizeOf({ manifest }: StoredBackup): Size {
  return manifest.loaded ?? { znodes: 0 };
}

function unreadOf({ manifest: { unread } }: StoredBackup): number {
  return unread.lacks === 'acl' ? 0 : unread.count;
}
