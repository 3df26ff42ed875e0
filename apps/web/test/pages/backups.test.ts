import type { BackupsView, BackupView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { groupByTier, headlineOf, isOnlyVerified } from '../../src/pages/backups/backup-state.ts';
import { restoreCommand, scheduleSetting } from '../../src/pages/backups/commands.ts';

const TEXT = { en: 'Disk is full', zh: '磁盘已满' };
const PROBLEM = { title: TEXT, text: TEXT };
const LOST = { treeChange: { kind: 'lost', lastGoodId: '800', problem: PROBLEM } } as const;
const backup = (atMs: number, more: Partial<BackupView> = {}) =>
  ({ id: `${atMs}`, atMs, state: 'verified', tier: 'all', ...more }) as BackupView;
const view = (backups: BackupView[], more: Partial<BackupsView> = {}) =>
  ({ backups, storeProblem: null, schedule: null, lastFailure: null, ...more }) as BackupsView;
const schedule = { everyMs: 100, at: null, timeZone: 'UTC', nextAtMs: 1_100, alertAfterMs: 250 };

describe('the headline of the backups', () => {
  it.each([
    ['no backup', view([]), { kind: 'none' }],
    ['a store that cannot be listed', view([], { storeProblem: PROBLEM }), { kind: 'unlisted' }],
    ['only an incomplete backup', view([backup(900, { state: 'incomplete' })]), { kind: 'unverified' }],
    ['a recent backup', view([backup(900)], { schedule }), { kind: 'verified', ageMs: 100 }],
    ['a lost tree', view([backup(900, LOST), backup(800)]), { kind: 'changed' }],
    ['a missed schedule', view([backup(700)], { schedule }), { kind: 'overdue', ageMs: 300 }],
    [
      'a damaged newest backup',
      view([backup(900, { state: 'damaged' }), backup(800)]),
      { kind: 'failed', ageMs: 200 },
    ],
    [
      'a failed attempt',
      view([backup(800)], { lastFailure: { atMs: 900, problem: PROBLEM } }),
      { kind: 'failed', ageMs: 200 },
    ],
    [
      'a backup after a failed attempt',
      view([backup(950)], { lastFailure: { atMs: 900, problem: PROBLEM } }),
      { kind: 'verified', ageMs: 50 },
    ],
  ])('is right for %s', (_, given, headline) => {
    expect(headlineOf(given, 1_000)).toEqual(headline);
  });
});

describe('the list of backups', () => {
  it('has a group for each tier that keeps a backup', () => {
    const groups = groupByTier([
      backup(4),
      backup(3, { tier: 'older' }),
      backup(2, { tier: 'weekly' }),
      backup(1),
    ]);
    expect(groups.map(({ tier, backups }) => `${tier} ${backups.map(({ id }) => id)}`)).toEqual([
      'all 4,1',
      'weekly 2',
      'older 3',
    ]);
  });

  it('knows the only verified backup', () => {
    const all = [backup(2, { state: 'damaged' }), backup(1)];
    expect(all.map((each) => isOnlyVerified(each, all))).toEqual([false, true]);
    expect(isOnlyVerified(backup(3), [backup(3), ...all])).toBe(false);
    expect(isOnlyVerified(backup(1), [backup(3, LOST), ...all])).toBe(true);
  });

  it.each([
    ['/var/backups/', '/var/backups/ID'],
    ["/home/o'hara/my $backups", String.raw`'/home/o'\''hara/my $backups/ID'`],
    ['s3://bucket/shop', 'ID.tar.gz'],
  ])('gives a restore command for the store %s', (store, word) => {
    expect(restoreCommand(store, 'ID')).toBe(`vivarium restore ${word} --to restored`);
  });
});

describe('the setting for a schedule', () => {
  it('adds a retention only if there is none', () => {
    const retention = { allMs: 1, dailyMs: 0, weeklyMs: 0 };
    expect(scheduleSetting({ configuredBy: 'flags', retention })).toBe('--backup-every 6h');
    expect(scheduleSetting({ configuredBy: 'file', retention: null })).toBe(
      'backups:\n  every: "6h"\n  keep: "2d,7d,4w"',
    );
  });
});
