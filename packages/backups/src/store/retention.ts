import type { BackupRetention, BackupView } from '@vivarium/contract';
import { DAY_MS } from '@vivarium/timeline';
import { isUsable, isVerified, stateOf } from '../verify/problems.ts';
import { changeFrom, treeChangesOf } from '../verify/tree-changes.ts';
import type { StoredBackup } from './backup-store.ts';

/** 1 January 1970 was a Thursday; weeks begin on Monday. */
const WEEK_OFFSET_MS = 3 * DAY_MS;

type RetentionStatus = Pick<BackupView, 'tier' | 'keptUntilMs'>;

export const dayOf = (atMs: number): number => Math.floor(atMs / DAY_MS);
export const weekOf = (atMs: number): number => Math.floor((atMs + WEEK_OFFSET_MS) / (7 * DAY_MS));

/**
 * Returns how long each backup is kept. Never due are: a pinned one, the last verified one, the last one that loads,
 * and those from before a change of the tree that nobody has accepted, so that backups of a wiped ensemble cannot push
 * out the good ones.
 *
 * @param backups newest first
 */
export function planRetention(
  backups: readonly StoredBackup[],
  keep: BackupRetention | null,
  nowMs: number,
): Map<StoredBackup, RetentionStatus> {
  if (keep === null) return new Map(backups.map((each) => [each, { tier: 'all', keptUntilMs: null }]));
  const changes = treeChangesOf(backups);
  const intact = backups.filter((each) => stateOf(each).state !== 'damaged');
  // Marked backups have days and weeks of their own. An unavailable one keeps its place, and the next one joins it.
  const groups = [true, false]
    .map((isMarked) => intact.filter((each) => changes.has(each) === isMarked))
    .flatMap((group) => [group, group.filter(isUsable)]);
  const daily = new Set(groups.flatMap((group) => [...firstOfEach(group, dayOf)]));
  const weekly = new Set(groups.flatMap((group) => [...firstOfEach(group, weekOf)]));
  const spared = new Set(lastResorts(backups, nowMs));
  const newest = intact.find(({ manifest }) => manifest.atMs <= nowMs);
  const isChanged = [newest, intact[0]].some((each) => each !== undefined && changes.has(each));
  const plan = new Map<StoredBackup, { readonly tier: RetentionStatus['tier']; untilMs: number }>();
  for (const backup of backups) {
    const { atMs } = backup.manifest;
    // Its transactions cannot be restored without it, so the first period counts from their end.
    const lastMs = (backup.records ?? []).reduce((ms, { timeMs }) => Math.max(ms, timeMs), atMs);
    const ends = [
      { tier: 'all', untilMs: lastMs + keep.allMs },
      ...(daily.has(backup) ? [{ tier: 'daily', untilMs: atMs + keep.dailyMs } as const] : []),
      ...(weekly.has(backup) ? [{ tier: 'weekly', untilMs: atMs + keep.weeklyMs } as const] : []),
    ] as const;
    const isBeforeChange = isChanged && !changes.has(backup) && intact.includes(backup);
    const isForGood = backup.isPinned || backup === newest || spared.has(backup) || isBeforeChange;
    plan.set(backup, {
      tier: ends.find(({ untilMs }) => untilMs > nowMs)?.tier ?? 'older',
      untilMs: isForGood ? Infinity : Math.max(...ends.map(({ untilMs }) => untilMs)),
    });
  }
  const outlive = (backup: StoredBackup | null, other: StoredBackup): void => {
    const retained = backup === null ? undefined : plan.get(backup);
    if (retained !== undefined) retained.untilMs = Math.max(retained.untilMs, plan.get(other)?.untilMs ?? 0);
  };
  // Marks are computed from the list, so the backups that they follow from must stay as long as they matter.
  for (const [marked, { lastGood }] of changes) outlive(lastGood, marked);
  for (const [at, backup] of backups.entries())
    if (backup.isAccepted === true) for (const older of backups.slice(at + 1)) outlive(backup, older);
  return new Map(
    [...plan].map(([backup, { tier, untilMs }]) => [
      backup,
      { tier, keptUntilMs: untilMs === Infinity ? null : untilMs },
    ]),
  );
}

/**
 * Returns the backups on which a restore would rely: the last usable and the last verified one, and after changes of
 * the tree that nobody has accepted, the last one of each earlier tree.
 *
 * @param backups newest first
 */
export function lastResorts(backups: readonly StoredBackup[], nowMs: number): StoredBackup[] {
  const changes = treeChangesOf(backups);
  const usable = backups.filter(isUsable);
  // A backup from a machine whose clock is ahead must not stand in for the last one.
  const past = usable.filter(({ manifest }) => manifest.atMs <= nowMs);
  const found = [past[0], past.find(isVerified), usable.find(isVerified)];
  for (const [at, later] of past.entries()) {
    const earlier = past[at + 1];
    const change = changes.get(later);
    if (change === undefined) break;
    found.push(change.lastGood ?? undefined);
    if (earlier !== undefined && changeFrom([earlier], later) !== null) found.push(earlier);
  }
  return [...new Set(found)].filter((each) => each !== undefined);
}

/** Returns the first complete backup of each period, or its first one if none is complete. */
function firstOfEach(newestFirst: readonly StoredBackup[], periodOf: (atMs: number) => number) {
  const isWhole = (backup: StoredBackup) => stateOf(backup).state !== 'incomplete';
  const chosen = new Map<number, StoredBackup>();
  for (const backup of newestFirst) {
    const period = periodOf(backup.manifest.atMs);
    const later = chosen.get(period);
    if (later === undefined || isWhole(backup) || !isWhole(later)) chosen.set(period, backup);
  }
  return new Set(chosen.values());
}
