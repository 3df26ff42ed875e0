import { describe, expect, it } from 'vitest';
import { lineName } from '../src/line-name.ts';

const UUID = '0b5f3a52-6f1c-4d7e-9f0a-111111111111';
const number = (at: number) => String(at).padStart(10, '0');

describe('name of a sequential node', () => {
  it.each([
    [`_c_${UUID}-lock-${number(3)}`, 'lock-', 3, true],
    [`_c_${UUID}-__READ__${number(12)}`, '__READ__', 12, true],
    ['master-0000000007', 'master-', 7, false],
    [`${'a'.repeat(32)}__lock__${number(1)}`, '__lock__', 1, false],
    ['qn-0000000000', 'qn-', 0, false],
    ['0000000009', '', 9, false],
    ['lock-1700000000', 'lock-', 1_700_000_000, false],
    ['lock--2147483648', 'lock-', -2_147_483_648, false],
    ['lock--1000000000', 'lock-', -1_000_000_000, false],
    ['n_-000000001', 'n_', -1, false],
    ['-999999999', '', -999_999_999, false],
  ])('is parsed: %s', (name, prefix, at, isProtected) => {
    expect(lineName(name)).toEqual({ name, prefix, number: at, isProtected });
  });

  it('is not parsed without a number from a server', () => {
    for (const name of [
      'lock',
      'lock-1',
      'a-000000001',
      '',
      'host,16020,1700000000123',
      'dubbo%3A%2F%2F10.0.0.1%3Ftimestamp%3D1700000000123',
      'v20000000001',
      'x-9999999999',
      'x--2147483649',
    ])
      expect([name, lineName(name)]).toEqual([name, null]);
  });
});
