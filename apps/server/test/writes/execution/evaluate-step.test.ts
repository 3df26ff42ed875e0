import type { ZooKeeper } from '@vivarium/client';
import type { Stat, Zxid } from '@vivarium/jute';
import { expect, it, vi } from 'vitest';
import { sha256 } from '../../../src/storage/audit/audit-log.ts';
import { nodeKind } from '../../../src/tree/node-kind.ts';
import { seenAcl, seenValue } from '../../../src/tree/seen.ts';
import { evaluateStep } from '../../../src/writes/execution/evaluate-step.ts';
import {
  aclWrite,
  createWrite,
  dataWrite,
  isIrreversible,
  recreationOf,
} from '../../../src/writes/execution/step-writes.ts';
import { NO_STAT } from '../../../src/writes/jobs/read-subtree.ts';
import { stepOf } from '../../../src/writes/operations/undo-plan.ts';
import type { CurrentNode } from '../../../src/writes/plans/current-node.ts';
import type { CreateStep } from '../../../src/writes/plans/step.ts';
import { type NodeUndoStep, unheardCreate } from '../../../src/writes/undo/undo-step.ts';
import { entriesOf, OPEN, RESTRICTED } from '../plans/trees.ts';

const US = { identities: [], digestIds: [] };
const [OLD_ACL, MY_ACL, THEIR_ACL] = [entriesOf(OPEN), entriesOf(RESTRICTED), entriesOf('world:anyone:ra')];
const [OLD, MINE, THEIRS] = [Buffer.from('old'), Buffer.from('mine'), Buffer.from('theirs')];
const [path, czxid, data] = ['/a', '0x8', OLD.toString('base64')];

type Facts = Partial<Pick<CurrentNode, 'made'>> & { data?: Buffer | null | undefined; acl?: typeof MY_ACL };

/** Returns the znode as a job has left it, with later changes. */
function node(stat: Partial<Stat> = {}, facts: Facts = {}): CurrentNode {
  const { made, data, acl } = { made: nodeKind(0n), data: MINE, acl: MY_ACL, ...facts };
  return {
    stat: { ...NO_STAT, czxid: 8 as Zxid, version: 3, aversion: 2, ...stat },
    made,
    value: data === undefined ? { is: 'denied' } : seenValue(path, data, () => false),
    acl: seenAcl(acl),
    isUnfinished: false,
  };
}

const set = { op: 'setData', path, data, version: 3, czxid } as const;
const setAcl = { op: 'setACL', path, acl: OLD_ACL, version: 2, czxid } as const;
const create = { op: 'create', path, data, acl: OLD_ACL, kind: 'persistent', ttlMs: null } as const;
const UNDOS = {
  set,
  'unconfirmed set': { ...set, sentSha256: sha256(MINE) },
  'ACL change': setAcl,
  'unconfirmed ACL change': { ...setAcl, sentAcl: MY_ACL },
  delete: create,
  'unconfirmed delete': { ...create, write: { isUnconfirmed: true, czxid } },
  'unconfirmed create': { ...unheardCreate(path, MINE, 7), aversion: 0 },
} satisfies Record<string, NodeUndoStep>;
const [RESTORED, ANEW] = [{ data: OLD, acl: OLD_ACL }, { czxid: 9 as Zxid }];

it.each<[keyof typeof UNDOS, string, string, CurrentNode | null]>([
  ['set', 'is unchanged', 'due', node()],
  ['set', 'was deleted', 'NONODE', null],
  ['set', 'was created again', 'RECREATED', node(ANEW)],
  ['set', 'was written again', 'BADVERSION', node({ version: 4 })],
  ['set', 'has the old value again', 'same', node({ version: 4 }, RESTORED)],
  ['set', 'cannot be read', 'NOAUTH', node({}, { data: undefined })],
  ['unconfirmed set', 'got that write', 'due', node()],
  ['unconfirmed set', 'has an earlier version', 'same', node({ version: 2 })],
  ['unconfirmed set', 'got another client’s write', 'same', node({}, { data: THEIRS })],
  ['ACL change', 'was created again', 'RECREATED', node(ANEW)],
  ['ACL change', 'has the old ACL again', 'same', node({ aversion: 3 }, RESTORED)],
  ['unconfirmed ACL change', 'got that write', 'due', node()],
  ['unconfirmed ACL change', 'got another client’s ACL', 'BADVERSION', node({}, { acl: THEIR_ACL })],
  ['delete', 'was created again with its old data and ACL', 'same', node(ANEW, RESTORED)],
  ['delete', 'is back with another ACL', 'NODEEXISTS', node(ANEW, { data: OLD })],
  ['delete', 'is back as an ephemeral node', 'NODEEXISTS', node(ANEW, { ...RESTORED, made: nodeKind(1n) })],
  ['unconfirmed delete', 'was never deleted', 'same', node()],
  ['unconfirmed create', 'was made by it', 'due', node({ version: 0, aversion: 0 })],
  ['unconfirmed create', 'is another client’s', 'same', node({ version: 0, aversion: 0 }, { data: THEIRS })],
  ['unconfirmed create', 'has got another ACL', 'BADVERSION', node({ version: 0, aversion: 1 })],
])('judges the undo of the %s of a znode that %s as %s', (write, _, expected, now) => {
  const verdict = evaluateStep(stepOf(UNDOS[write], new Set()), now, true, US);
  expect('code' in verdict ? verdict.code : verdict.is).toBe(expected);
});

it('does not confirm a guess of a masked value', () => {
  expect(evaluateStep(create, node(ANEW, RESTORED), false, US)).toEqual({
    is: 'changed',
    code: 'NODEEXISTS',
  });
});

it('creates a deleted znode again with its kind, its TTL and no data', async () => {
  const made = { ...nodeKind(0n), kind: 'ttl', ttlMs: 60_000, isKnown: true } as const;
  const undoStep = recreationOf(path, node({}, { made, data: null })) as NodeUndoStep;
  const step = stepOf(undoStep, new Set()) as CreateStep;
  const sent = vi.fn(async () => ({ path, stat: NO_STAT }));
  await createWrite(step, step.acl).write({ create: sent } as unknown as ZooKeeper);
  expect(sent).toHaveBeenCalledWith(path, null, { mode: 'persistentWithTTL', ttlMs: 60_000, acl: MY_ACL });
});

it('stores the sequence counter of a znode that a job deletes', () => {
  expect(recreationOf(path, node({ cversion: 6 }))).toMatchObject({ counter: 3 });
});

it('warns that an undo widens an ACL that a job has narrowed', () => {
  const undoStep = aclWrite({ ...node().stat, path, before: OLD_ACL }, MY_ACL, US).back(0) as NodeUndoStep;
  expect(stepOf(undoStep, new Set()).warnings).toEqual(['wider']);
});

it('stores that a znode had no data before a job set it', () => {
  const change = { op: 'change', path, expects: {}, data: { before: null, after: data } } as const;
  expect(dataWrite(change, node({}, { data: null })).back(0)).toMatchObject({ data: null, version: 4 });
});

it('has no undo for the delete or the ACL change of a znode whose ACL has a hidden hash', () => {
  const now = node({}, { acl: [{ scheme: 'digest', id: 'ada:x', perms: 31 }] });
  expect(recreationOf(path, now)).toBeNull();
  expect(aclWrite({ ...now.stat, path, before: now.acl.entries }, MY_ACL, US).back(0)).toBeNull();
  expect(isIrreversible({ op: 'delete', path, expects: {} }, now)).toBe(true);
});
