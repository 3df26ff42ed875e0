import type { SessionId, Stat, Zxid } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { checkCycles } from '../../src/checkers/cycles/cycles.ts';
import { InvariantChecker } from '../../src/checkers/invariant-checker.ts';
import { bare, statOf } from '../../src/checkers/reference/reference-tree.ts';
import { NONE, type OneCall, type Result, type SimCall } from '../../src/history/call.ts';
import type { Operation } from '../../src/history/history.ts';

const path = '/a';
const CREATED = 7 as Zxid;
const stat = (version: number): Stat => ({ ...statOf({ ...bare(), czxid: CREATED }), version });

function operation(id: number, zxid: Zxid, call: SimCall, result: Result): Operation {
  const times = { invokedUs: 10 * id, returnedUs: 10 * id + 5 };
  const reply = { zxid, err: 0, result };
  return { id, client: 1, session: 1n as SessionId, xid: id, call, member: 1, ...times, reply };
}

it('treats a version as new if its znode was created again within one multi', () => {
  const fields = { type: 'create', path, ephemeral: false, sequential: false, access: 'open' } as const;
  const ops: OneCall[] = [
    { ...fields, value: 'first' },
    { type: 'setData', path, value: 'second', version: -1 },
    { type: 'delete', path, version: -1 },
    { ...fields, value: 'third' },
  ];
  const created: Result = { type: 'created', path, stat: stat(0) };
  const results = [created, { type: 'stat', stat: stat(1) } as const, NONE, created];
  const outcomes = results.map((result) => ({ err: 0, result }));
  const set: SimCall = { type: 'setData', path, value: 'fourth', version: -1 };
  const reports: string[] = [];
  const checker = new InvariantChecker((_, text) => reports.push(text));
  checkCycles(
    [
      operation(1, CREATED, { type: 'multi', ops }, { type: 'multi', results: outcomes }),
      operation(2, (CREATED + 1) as Zxid, set, { type: 'stat', stat: stat(1) }),
    ],
    true,
    checker,
  );
  expect(reports).toEqual([]);
});
