import { expect, it } from 'vitest';
import { dominantClient, formatRate, lastRise, restOf, runsOf } from '../../../src/pages/load/rates.ts';

it('names a client from half of all requests and 100 a second', () => {
  const stands = (perSecond: number, total: number): boolean => {
    const row = {
      alias: 's-1',
      id: null,
      own: false,
      address: null,
      member: 1,
      requests: { perSecond, curve: [] },
    };
    const requests = { perSecond: total, curve: [] };
    return dominantClient({ readAtMs: 0, overMs: 0, count: 1, unmeasured: 0, requests, rows: [row] }) === row;
  };
  expect([stands(100, 200), stands(99, 100), stands(500, 1_001)]).toEqual([true, false, false]);
});

it('reports a rise only if it was measured', () => {
  const rise = (...curve: (number | null)[]) => lastRise({ perSecond: 900, curve }, { fromMs: 0, toMs: 400 });
  expect(rise(12, 300, 900, 900)).toEqual({ from: 12, atMs: 200 });
  expect([rise(null, null, 900, 900), rise(12, null, 900, 900)]).toEqual([null, null]);
});

it('keeps gaps in a curve, and in the sum of the other rows', () => {
  const rest = restOf({ perSecond: 10, curve: [5, null, 10] }, [{ perSecond: 7, curve: [null, null, 7] }]);
  expect(rest).toEqual({ perSecond: 3, curve: [5, null, 3] });
  expect(runsOf(rest.curve)).toEqual([[[0, 5]], [[2, 3]]]);
});

it('never formats a rate above zero as 0', () => {
  expect([0, 0.02, 0.33, 7_484.4].map(formatRate)).toEqual(['0', '<0.1', '0.3', '7,484']);
});
