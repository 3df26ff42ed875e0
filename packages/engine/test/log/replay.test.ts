import { ByteWriter, makeZxid, OpCode, type SessionId, txnHeader, type Zxid } from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import { Replay, type SyncedPart } from '../../src/log/replay.ts';
import { OPEN_ACL } from '../../src/tree/acl.ts';
import { DataTree } from '../../src/tree/data-tree.ts';
import { type TxnBody, writeTxn } from '../../src/tree/txn.ts';

const alice = 0x100000000000001n as SessionId;

function entry(zxid: number, body: TxnBody, sessionId: SessionId = alice): Uint8Array {
  const writer = new ByteWriter();
  txnHeader.write(writer, { sessionId, cxid: 0, zxid: zxid as Zxid, timeMs: 1000 + zxid, type: body.type });
  writeTxn(writer, body);
  return writer.copy();
}

function create(path: string, ephemeral = false): TxnBody {
  return { type: OpCode.create, path, data: null, acl: [...OPEN_ACL], ephemeral, parentCVersion: 1 };
}

function replayOf(from: Zxid | null): { tree: DataTree; sessions: Map<SessionId, number>; replay: Replay } {
  const tree = new DataTree();
  const sessions = new Map<SessionId, number>();
  return { tree, sessions, replay: new Replay(tree, sessions, from) };
}

describe('log replay', () => {
  test('LO10 rebuilds the tree and the sessions from transactions', () => {
    const { tree, sessions, replay } = replayOf(0 as Zxid);
    const bodies: TxnBody[] = [
      { type: OpCode.createSession, timeoutMs: 4000 },
      create('/a'),
      create('/a/e', true),
      { type: OpCode.error, err: -101 },
      { type: OpCode.closeSession, paths2Delete: ['/a/e'] },
    ];
    for (const [i, body] of bodies.entries()) {
      replay.accept(entry(i + 1, body), 'log.1', i);
      if (i === 2) expect([...sessions]).toEqual([[alice, 4000]]);
    }
    expect(tree.children(tree.find('/a'))).toEqual([]);
    expect(sessions.size).toBe(0);
    expect(replay).toMatchObject({ replayed: 5, lastZxid: 5 });
    expect(tree.lastProcessedZxid).toBe(5);
  });

  test('LO10 skips what the snapshot already contains', () => {
    const { tree, replay } = replayOf(3 as Zxid);
    for (const zxid of [1, 2, 3, 4]) replay.accept(entry(zxid, create(`/n${zxid}`)), 'log.1', zxid);
    expect(tree.children(tree.find('/')).sort()).toEqual(['n4', 'zookeeper']);
    expect(replay).toMatchObject({ replayed: 1, lastZxid: 4 });
  });

  test('LO7 reports a snapshot whose zxid does not occur in the log', () => {
    const { replay } = replayOf(0 as Zxid);
    const received = makeZxid(2, 9);
    for (const zxid of [2 as Zxid, received]) replay.missed.add(zxid);
    for (const zxid of [1, 2, makeZxid(3, 1)]) replay.accept(entry(zxid, create(`/n${zxid}`)), 'log.1', 0);
    expect([...replay.missed]).toEqual([received]);
  });

  test('LO8 names a missing transaction and both files', () => {
    const { replay } = replayOf(0 as Zxid);
    replay.accept(entry(1, create('/a')), 'log.1', 16);
    expect(() => replay.accept(entry(3, create('/b')), 'log.3', 16)).toThrow(
      'log.3, offset 16: transactions are missing: after 0x1 (end of log.1) comes 0x3',
    );
  });

  test('LO8 reports a gap if the logs begin after the snapshot', () => {
    const { replay } = replayOf(makeZxid(1, 5));
    expect(() => replay.accept(entry(makeZxid(1, 7), create('/a')), 'log.100000007', 16)).toThrow(/missing/);
    expect(() => replay.accept(entry(makeZxid(2, 2), create('/a')), 'log.200000002', 16)).toThrow(/missing/);
  });

  test('LO8 refuses a transaction that follows a later one', () => {
    const { replay } = replayOf(0 as Zxid);
    replay.accept(entry(1, create('/a')), 'log.1', 16);
    expect(() => replay.accept(entry(1, create('/a')), 'log.1', 99)).toThrow(
      /offset 99: zxid 0x1 comes after 0x1/,
    );
  });

  test('LO8 skips an error record without a zxid of its own, as Apache 3.9 writes it', () => {
    const { replay } = replayOf(0 as Zxid);
    const error: TxnBody = { type: OpCode.error, err: -5 };
    replay.accept(entry(1, create('/a')), 'log.1', 16);
    replay.accept(entry(1, error), 'log.1', 99);
    replay.accept(entry(makeZxid(1, 0), error), 'log.100000000', 16);
    replay.accept(entry(makeZxid(1, 1), create('/b')), 'log.100000000', 99);
    expect(replay).toMatchObject({ replayed: 2, lastZxid: makeZxid(1, 1) });
    expect(() => replay.accept(entry(1, error), 'log.100000000', 200)).toThrow(/comes after/);
    expect(() => replay.accept(entry(makeZxid(1, 3), error), 'log.100000000', 300)).toThrow(/missing/);
  });

  describe('LO11 without a snapshot', () => {
    const missing = /do not begin with the first transaction: 0x/;

    test('accepts a first transaction that opens any epoch', () => {
      const { replay } = replayOf(null);
      const first = makeZxid(3, 1);
      replay.accept(entry(first, create('/a')), 'log.300000001', 16);
      replay.accept(entry(first + 1, create('/a/b')), 'log.300000001', 99);
      expect(replay.lastZxid).toBe(first + 1);
    });

    test('refuses logs that begin later', () => {
      expect(() => replayOf(null).replay.accept(entry(7, create('/a')), 'log.7', 16)).toThrow(missing);
    });

    test.each<[string, TxnBody]>([
      ['a create below a missing parent', create('/gone/a')],
      ['a create that is not the first of its parent', { ...create('/a'), parentCVersion: 5 } as TxnBody],
      ['a change of missing data', { type: OpCode.setData, path: '/gone', data: null, version: 4 }],
      ['the same inside a multi', { type: OpCode.multi, ops: [create('/gone/a') as never] }],
    ])('recognises by %s that an earlier epoch was deleted', (_, body) => {
      const { replay } = replayOf(null);
      const first = makeZxid(2, 1);
      replay.accept(entry(first, { type: OpCode.createSession, timeoutMs: 1 }), 'log.200000001', 16);
      expect(() => replay.accept(entry(first + 1, body), 'log.200000001', 99)).toThrow(missing);
      // A replay from a snapshot accepts the same entry, because the snapshot may already contain later transactions.
      const above = replayOf(makeZxid(1, 9)).replay;
      above.accept(entry(first, body), 'log.200000001', 16);
      expect(above.replayed).toBe(1);
    });
  });

  test('LO10 refuses a record that is no transaction, with its position', () => {
    const { replay } = replayOf(0 as Zxid);
    const cut = entry(1, create('/abcdef')).slice(0, 38);
    expect(() => replay.accept(cut, 'log.1', 16)).toThrow(/^log.1, offset 16: this is no transaction/);
    const unknown = entry(1, create('/a'));
    unknown[31] = 99;
    expect(() => replay.accept(unknown, 'log.1', 16)).toThrow(/transaction type 99/);
  });
});

describe('complete records behind what looks like an interrupted write', () => {
  const SYNCED: SyncedPart = { zxid: makeZxid(1, 9), bytes: 900, isOriginal: true };

  function afterDamage(stranded: readonly number[], synced: SyncedPart | null = null): Replay {
    const { replay } = replayOf(makeZxid(1, 4));
    const end = { records: 4, validBytes: 400, sizeBytes: 4096, lostWrite: 'a sector was not written' };
    replay.endLog(
      'log.100000001',
      { ...end, stranded: stranded.map((counter) => makeZxid(1, counter)) },
      synced,
    );
    return replay;
  }

  test('LO13 are refused if a later log begins another epoch, which would hide the gap', () => {
    expect(() =>
      afterDamage([8, 9]).accept(entry(makeZxid(2, 1), create('/a')), 'log.200000001', 16),
    ).toThrow(/^log.100000001, offset 400: .* 2 complete records follow.* a later log exists$/);
  });

  test('LO13 are passed over if the snapshot has them, or if a later log goes on in their place', () => {
    const [covered, replaced] = [afterDamage([3, 4]), afterDamage([8, 9], SYNCED)];
    covered.accept(entry(makeZxid(2, 1), create('/a')), 'log.200000001', 16);
    replaced.accept(entry(makeZxid(1, 5), create('/a')), 'log.100000005', 16);
    replaced.finish();
    expect([covered.replayed, replaced.replayed]).toEqual([1, 1]);
  });

  test('LO13 are refused in the last log only if the damaged record had been synced', () => {
    expect(() => afterDamage([8, 9]).finish()).not.toThrow();
    expect(() => afterDamage([8, 9], { ...SYNCED, zxid: makeZxid(1, 4), bytes: 400 }).finish()).not.toThrow();
    expect(() => afterDamage([8, 9], SYNCED).finish()).toThrow(/had already synced it$/);
  });

  test('LO13 are refused if the snapshot has the synced record that is damaged, but not them', () => {
    const synced = { ...SYNCED, zxid: makeZxid(1, 4), bytes: 500 };
    expect(() => afterDamage([8, 9], synced).finish()).toThrow(/had already synced it$/);
  });
});
