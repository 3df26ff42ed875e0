import { parseTimeOfDay } from '@vivarium/config';
import { HOUR_MS } from '@vivarium/timeline';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { scheduleOf } from '../../src/backups/schedule.ts';
import { backup as rule } from '../../src/health/rules/storage/backup.ts';
import { judge } from '../health/rule-bench.ts';

const NOW = Date.parse('2026-12-26T14:00Z');

describe('schedule of backups', () => {
  const around = (at: string, now: string) => {
    const { lastMs, nextMs } = scheduleOf({ everyMs: null, at: parseTimeOfDay(at) })!.around(Date.parse(now));
    return [lastMs, nextMs].map((ms) => new Date(ms).toISOString().slice(5, 16));
  };

  it('counts intervals from midnight in UTC', () => {
    const schedule = scheduleOf({ everyMs: 6 * HOUR_MS, at: null })!;
    expect(schedule.around(NOW)).toEqual({ lastMs: NOW - 2 * HOUR_MS, nextMs: NOW + 4 * HOUR_MS });
    expect(schedule.alertAfterMs).toBe(13 * HOUR_MS);
  });

  it('runs once a day at the local time, also on the days on which the clocks change', () => {
    expect(around('02:00 UTC', '2026-12-26T02:00Z')).toEqual(['12-26T02:00', '12-27T02:00']);
    expect(around('2:00 Asia/Kolkata', '2026-12-26T14:00Z')).toEqual(['12-25T20:30', '12-26T20:30']);
    expect(around('23:00 America/New_York', '2026-12-26T02:00Z')).toEqual(['12-25T04:00', '12-26T04:00']);
    expect(around('02:30 Europe/Berlin', '2026-03-29T12:00Z')).toEqual(['03-29T01:30', '03-30T00:30']);
    expect(around('02:30 Europe/Berlin', '2026-10-25T01:00Z')).toEqual(['10-25T00:30', '10-26T01:30']);
    expect(around('12:00 Europe/Berlin', '2026-03-29T12:00Z')).toEqual(['03-29T10:00', '03-30T10:00']);
  });
});

describe('the health rule about backups', () => {
  const failure = { atMs: NOW, problem: { text: { en: 'The disk is full.', zh: '磁盘已满。' } } };
  const found = (more: object) => {
    const standing = {
      alertAfterMs: 13 * HOUR_MS,
      store: '/b',
      failure: null,
      treeChange: null,
      damaged: [],
      damagedManifests: [],
      ...more,
    };
    return judge(rule, { backups: { standing } }, NOW).findings.map(
      ({ level, text }) => `${level}: ${text.en}`,
    );
  };

  it('is not listed without a schedule', () => {
    const { findings, passed, unchecked } = judge(rule, { backups: { standing: null } }, NOW);
    expect([findings, passed, unchecked]).toEqual([[], [], []]);
  });

  it('names a failed, an old and a missing backup', () => {
    const [fresh, old] = [NOW - 12 * HOUR_MS, NOW - 14 * HOUR_MS];
    expect(found({ lastVerifiedAtMs: fresh })).toEqual([]);
    expect(found({ lastVerifiedAtMs: fresh, failure })).toEqual(['soon: The last backup failed']);
    expect(found({ lastVerifiedAtMs: old })).toEqual(['now: The last verified backup is too old']);
    expect(found({ lastVerifiedAtMs: null, failure })).toEqual(['now: There is no verified backup']);
  });

  it('names a changed tree, damaged backups and late transactions, although the last backup is verified', () => {
    const problem = { title: { en: 'Tree was lost', zh: '' }, text: failure.problem.text };
    const more = {
      treeChange: { id: 'b', problem },
      damaged: ['a'],
      transactions: { copiedAtMs: NOW, isLate: true, problem },
    };
    expect(found({ lastVerifiedAtMs: NOW, ...more }).sort()).toEqual([
      'now: The latest backup does not contain the previous tree',
      'soon: 1 stored backup is corrupt',
      'soon: Copying transactions to backup storage has fallen behind',
    ]);
  });
});

it('is due at the local time in a time zone without a name', () => {
  vi.stubEnv('TZ', 'CST-8');
  onTestFinished(() => void vi.unstubAllEnvs());
  const schedule = scheduleOf({ everyMs: null, at: parseTimeOfDay('02:00') });
  expect(schedule?.around(Date.UTC(2027, 0, 5)).nextMs).toBe(Date.UTC(2027, 0, 5, 18));
});
