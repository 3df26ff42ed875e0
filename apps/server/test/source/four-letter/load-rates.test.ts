import { parseMntr } from '@vivarium/observe';
import { describe, expect, it } from 'vitest';
import {
  connectionRates,
  countsNamespaces,
  ensembleRates,
  namespaceRates,
} from '../../../src/source/four-letter/load-rates.ts';
import { parseCons } from '../../../src/source/four-letter/parse-cons.ts';

const cons = (atMs: number, received: number, { port = 59455, est = 1798282198488 } = {}) => ({
  atMs,
  value: parseCons(
    ` /127.0.0.66:${port}[1](queued=0,recved=${received},sent=${received},sid=0x10000c36cc20014,lop=GETD,est=${est},to=30000)\n`,
  ),
});
const mntr = (atMs: number, metrics: Record<string, number>) => ({
  atMs,
  value: parseMntr(
    Object.entries(metrics)
      .map(([name, value]) => `zk_${name}\t${value}\n`)
      .join(''),
  ),
});

describe('connectionRates', () => {
  it('divides the rise of recved by the time between two answers', () => {
    expect(connectionRates(cons(0, 1_834), cons(15_000, 16_834))[0]?.perSecond).toBe(1_000);
  });

  it.each([
    ['a reconnect', cons(15_000, 900, { port: 40000 })],
    ['crst', cons(15_000, 900, { est: 1798282200000 })],
    ['a counter that fell', cons(15_000, 3)],
    ['the same answer', cons(0, 100)],
  ])('gives no rate after %s', (_, after) => {
    expect(connectionRates(cons(0, 100), after).map(({ perSecond }) => perSecond)).toEqual([null]);
  });
});

describe('namespaceRates', () => {
  it('counts a namespace from zero when its metric appears', () => {
    const after = { cnt_readlatency: 9, cnt_my_app_read_per_namespace: 50, sum_my_app_read_per_namespace: 7 };
    expect(namespaceRates(mntr(0, { cnt_readlatency: 0 }), mntr(10_000, after))).toEqual(
      new Map([['/my_app', { reads: 5, writes: 0 }]]),
    );
  });

  it('reads the names of the Prometheus provider', () => {
    const name = 'write_per_namespace_count{key="shop"}';
    expect(namespaceRates(mntr(0, { [name]: 10 }), mntr(2_000, { [name]: 30 }))?.get('/shop')?.writes).toBe(
      10,
    );
  });

  it('gives no rates across a restart, or for ZooKeeper 3.4', () => {
    const name = 'cnt_shop_read_per_namespace';
    expect(namespaceRates(mntr(0, { [name]: 9 }), mntr(1_000, { [name]: 2 }))).toBeNull();
    expect(
      namespaceRates(mntr(0, { [name]: 1, uptime: 9 }), mntr(1_000, { [name]: 2, uptime: 1 })),
    ).toBeNull();
    const old = { packets_received: 5 };
    expect(countsNamespaces(mntr(0, old).value)).toBe(false);
    expect(namespaceRates(mntr(0, old), mntr(1_000, old))).toBeNull();
  });

  it('adds up the reads of members, but not their writes', () => {
    const members = [10, 10, 90].map((writes) => new Map([['/shop', { reads: 4, writes }]]));
    expect(ensembleRates(members).get('/shop')).toEqual({ reads: 12, writes: 10 });
  });
});
