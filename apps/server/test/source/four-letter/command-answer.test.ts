import { expect, it } from 'vitest';
import { withoutAdminIds, withoutIds } from '../../../src/source/four-letter/command-answer.ts';

const alias = (id: bigint) => `s-${id.toString(16)}`;

it('replaces session ids in command output by aliases, and leaves zxids and paths unchanged', () => {
  const cons = ' /127.0.0.1:5[1](queued=0,sid=0x100000407a90001,lcxid=0x5,lzxid=0x100000062)';
  expect(withoutIds(cons, 'cons', alias)).toBe(cons.replace('0x100000407a90001', 's-100000407a90001'));
  expect(withoutIds('Zxid: 0x100000062\n', 'srvr', alias)).toBe('Zxid: 0x100000062\n');
  const dump = '\t0x100000407a90001\n0x2\t6000ms\n0x100000407a90001:\n\t/e/0x100000407a90001/a\n';
  expect(withoutIds(dump, 'dump', alias)).toBe(
    '\ts-100000407a90001\ns-2\t6000ms\ns-100000407a90001:\n\t/e/0x100000407a90001/a\n',
  );
  expect(withoutIds('/a\n\t0x100000407a90001\n', 'wchp', alias)).toBe('/a\n\ts-100000407a90001\n');
});

it('replaces session ids in the JSON of an AdminServer by aliases', () => {
  const json = '{ "298000" : [ 72057611540758529, -72057611540758529 ], "72057611540758529" : [ "/e" ] }';
  const shown = withoutAdminIds(json, 'dump', alias);
  const negative = alias(BigInt.asUintN(64, -72057611540758529n));
  expect(shown).toBe(`{ "298000" : [ s-100000413400001, ${negative} ], "s-100000413400001" : [ "/e" ] }`);
  expect(withoutAdminIds(json, 'mntr', alias)).toBe(json);
});
