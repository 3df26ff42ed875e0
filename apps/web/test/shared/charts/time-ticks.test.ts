import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { fittingTicks, timeTicks } from '../../../src/shared/charts/time-ticks.ts';
import { formatTime } from '../../../src/shared/i18n/format.ts';

const ticks = (from: string, to: string, most: number) =>
  timeTicks({ fromMs: Date.parse(from), toMs: Date.parse(to) }, most);
const texts = (from: string, to: string, most: number): string[] =>
  ticks(from, to, most).map(({ text }) => text);

describe('ticks of the time axis', () => {
  beforeAll(() => void vi.stubEnv('TZ', 'Europe/Berlin'));
  afterAll(() => void vi.unstubAllEnvs());

  it('stay at round hours when daylight saving time begins', () => {
    expect(texts('2026-03-28T17:00+01:00', '2026-03-29T17:00+02:00', 4)).toEqual([
      '18:00',
      '00:00',
      '06:00',
      '12:00',
    ]);
  });

  it('stay at midnight and name each day once when daylight saving time ends', () => {
    const days = ticks('2026-10-23T12:00+02:00', '2026-10-27T12:00+01:00', 5);
    expect(days.map(({ atMs, text }) => `${text} ${formatTime(atMs, 'minutes')}`)).toEqual([
      '10-24 00:00',
      '10-25 00:00',
      '10-26 00:00',
      '10-27 00:00',
    ]);
  });

  it('label every range with different times that do not touch', () => {
    const startMs = Date.parse('2026-05-28T10:00:07+02:00');
    for (const widthPx of [270, 400, 700])
      for (let spanMs = 60_000; spanMs < 91 * 86_400_000; spanMs *= 1.2) {
        const shown = fittingTicks({ fromMs: startMs, toMs: startMs + spanMs }, widthPx);
        expect(shown.length, `${spanMs} ms on ${widthPx} px`).toBeGreaterThan(1);
        for (const [index, { atMs, text }] of shown.slice(1).entries()) {
          expect(text).not.toBe(shown[index]?.text);
          expect(((atMs - (shown[index]?.atMs ?? 0)) / spanMs) * widthPx).toBeGreaterThan(7 * text.length);
        }
      }
  });

  it('are never finer than their labels', () => {
    expect(texts('2026-06-01T10:00:10+02:00', '2026-06-01T10:02:10+02:00', 12)).toEqual(['10:01', '10:02']);
    expect(texts('2026-06-01T10:00+02:00', '2026-06-04T10:00+02:00', 12)).toEqual([
      '06-02',
      '06-03',
      '06-04',
    ]);
  });
});
