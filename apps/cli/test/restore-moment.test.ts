import { describe, expect, it, vi } from 'vitest';
import { parseMoment } from '../src/flags/restore-moment.ts';

const NOW_MS = Date.parse('2026-12-26T14:00:00Z');

describe('the moment of vivarium restore', () => {
  it.each([
    ['2026-12-26T13:32:05Z', '2026-12-26T13:32:04.999Z'],
    ['2026-12-26 13:32:05,120 UTC', '2026-12-26T13:32:05.120Z'],
    ['2026/12/26 21:32 +08:00', '2026-12-26T13:31:59.999Z'],
    ['2026-12-26T08:32:05.5-0500', '2026-12-26T13:32:05.500Z'],
    ['21:32:05 GMT+8', '2026-12-26T13:32:04.999Z'],
    ['Yesterday 9:00 utc', '2026-12-25T08:59:59.999Z'],
    ['1h 30 min ago', '2026-12-26T12:30:00.000Z'],
    ['1day2hours 3 minutes4secs ago', '2026-12-25T11:56:56.000Z'],
    ['10Mago', '2026-12-26T13:50:00.000Z'],
    ['1798291925', '2026-12-26T13:32:04.999Z'],
    ['1798291925120', '2026-12-26T13:32:05.120Z'],
  ])('reads %s', (text, last) => {
    expect(parseMoment(text, NOW_MS)).toEqual({ timeMs: Date.parse(last) });
  });

  it('reads a time without a zone in that of the machine, and a zxid in either case', () => {
    expect(parseMoment('2026-07-01 12:00', NOW_MS)).toEqual({
      timeMs: new Date(2026, 6, 1, 12).getTime() - 1,
    });
    expect(parseMoment('0X1000000AB', NOW_MS)).toEqual({ zxid: 0x1000000ab });
  });

  it.each([
    ['15:00 UTC', 'future'],
    ['23:50:00 UTC', 'or use "yesterday 23:50:00 UTC"'],
    ['4294967301', 'a zxid must start with 0x'],
    ['2026-02-30 10:00', 'invalid date'],
    ['25:00', 'must be a zxid'],
    ['14:00 CET', 'must be a zxid'],
    ['', 'must be a zxid'],
    ['ago', 'must be a zxid'],
    ['10 ago', 'must be a zxid'],
    ['0xffffffffffffffff', 'must be a zxid'],
  ])('refuses "%s"', (text, why) => {
    expect(() => parseMoment(text, NOW_MS)).toThrow(why);
  });

  it('asks for an offset if the local time occurred twice', () => {
    const changeMs = Date.parse('2026-10-25T01:00:00Z');
    const berlin = vi.spyOn(Date.prototype, 'getTimezoneOffset').mockImplementation(function (this: Date) {
      return this.getTime() < changeMs ? -120 : -60;
    });
    try {
      expect(() => parseMoment('2026-10-25 02:30', NOW_MS)).toThrow('Add an offset');
      expect(parseMoment('2026-10-25 03:30', NOW_MS)).toEqual({
        timeMs: Date.parse('2026-10-25T02:30:00Z') - 1,
      });
    } finally {
      berlin.mockRestore();
    }
  });
});
