import { ZooKeeper } from '@vivarium/client';
import { Shell } from '@vivarium/shell';
import { expect, it } from 'vitest';
import { usesLostCharacters } from '../src/commands/cli/script-lines.ts';

const LOST = 'caf\ufffd';
const shell = new Shell({
  open: (connectString) => new ZooKeeper(connectString),
  connectString: 'localhost:2181',
  connectDeadlineMs: 1_000,
  print: () => undefined,
  version: 'test',
});
const stops = (line: string): boolean => usesLostCharacters(shell.plan(line));

it.each([
  'create -e /_ _ digest:_:hash:r',
  'set -v 1 /_ "a # _"',
  'set /a #_',
  'setAcl /_ sasl:_:r',
  'deleteall /_',
  'setquota -n 5 /_',
  'addauth digest ann:_',
  'connect zk1/_',
  'find / -name _',
])('stops a script at "%s" for a lost character in an argument, but not in a remark', (line) => {
  for (const { index } of line.matchAll(/_/g))
    expect(stops(line.slice(0, index) + LOST + line.slice(index + 1))).toBe(true);
  for (const sign of ['#', '//'])
    expect([`${line} ${sign} ${LOST}`, `${sign} ${LOST} ${line}`].filter(stops)).toEqual([]);
});
