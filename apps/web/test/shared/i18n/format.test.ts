import { formatElapsed } from '@vivarium/base';
import { describe, expect, it } from 'vitest';
import { timeOf } from '../../../src/pages/failover/mark-list.tsx';
import { formatShortStamp, formatTime } from '../../../src/shared/i18n/format.ts';
import { english } from '../../english.ts';

describe('duration', () => {
  it.each([
    [412.4, '412 ms'],
    [999.4, '999 ms'],
    [999.5, '1.0 s'],
    [4_595, '4.6 s'],
    [59_949, '59.9 s'],
    [59_950, '1 min 0 s'],
    [421_534, '7 min 2 s'],
    [599_499, '9 min 59 s'],
    [1_968_000, '33 min'],
    [3_569_499, '59 min'],
    [3_599_499, '1 h 0 min'],
    [3_599_500, '1 h 0 min'],
    [3_780_000, '1 h 3 min'],
  ])('of %d ms is formatted as %s', (ms, text) => {
    expect(formatElapsed(ms, english)).toBe(text);
  });
});

describe('time of day', () => {
  const atMs = new Date(2026, 0, 1, 0, 0, 13).getTime();

  it('begins with 00 after midnight', () => {
    expect([formatTime(atMs), formatTime(atMs, 'minutes')]).toEqual(['00:00:13', '00:00']);
  });

  it('has a date only if it is on another day', () => {
    expect(formatShortStamp(atMs, atMs - 13_000)).toBe('00:00');
    expect(formatShortStamp(atMs, atMs - 13_001)).toBe('2026-01-01 00:00');
  });
});

describe('time in a failover', () => {
  it.each([
    [0, '+0 ms'],
    [-3, '−3 ms'],
    [9_999, '+9,999 ms'],
    [10_000, '+0:10'],
    [421_534, '+7:01.534'],
    [3_661_000, '+1:01:01'],
  ])('of %d ms is formatted as %s', (ms, text) => {
    expect(timeOf(ms)).toBe(text);
  });
});
