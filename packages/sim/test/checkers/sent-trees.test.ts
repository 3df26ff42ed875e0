import { DataTree, type DiskOrder, type DiskReport, Outbox, SnapshotWriter } from '@vivarium/engine';
import {
  ByteWriter,
  createTxn,
  makeZxid,
  OpCode,
  type SessionId,
  txnHeader,
  ZERO_ZXID,
  type Zxid,
} from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import { InvariantChecker } from '../../src/checkers/invariant-checker.ts';
import { SentTrees } from '../../src/checkers/sent-trees.ts';
import { EventQueue } from '../../src/clock/event-queue.ts';
import { DiskFaults } from '../../src/disk/disk-faults.ts';
import { type RecoveredDisk, recover } from '../../src/disk/recover.ts';
import { settle } from '../../src/disk/settle.ts';
import { SimDirectory } from '../../src/disk/sim-directory.ts';
import { SimDisk } from '../../src/disk/sim-disk.ts';
import { SimPrng } from '../../src/prng/prng.ts';

const HELD = makeZxid(3, 6);
const TREE = makeZxid(2, 1);
/** Simulated time after which all disk operations are complete. */
const OVER_US = 40_000;
const STEP_US = 500;

function entry(zxid: Zxid): Uint8Array {
  const writer = new ByteWriter();
  const header = { sessionId: 1n as SessionId, cxid: 0, zxid, timeMs: 0, type: OpCode.create };
  txnHeader.write(writer, header);
  const acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];
  createTxn.write(writer, { path: `/own-${zxid}`, data: null, acl, ephemeral: false, parentCVersion: -1 });
  return writer.copy();
}

/** A member on a simulated disk with six logged transactions of epoch 3 in two files. */
class Machine {
  readonly directory = new SimDirectory();
  readonly schedule = new EventQueue();
  private readonly prng: SimPrng;
  private readonly disk: SimDisk;

  constructor(seed: number) {
    const { directory, schedule } = this;
    this.prng = new SimPrng(seed);
    settle(directory, recover(directory));
    const faults = new DiskFaults(this.prng, { sectorBytes: 512, preAllocBytes: 0, syncUs: 1000 });
    const report = (done: DiskReport): void => {
      // Truncate the log after storing the snapshot, like a real member (see HistoryChange).
      if (done.type === 'snapshotStored') this.disk.execute({ type: 'truncate', ticket: 1, zxid: done.zxid });
    };
    this.disk = new SimDisk({
      ...{ directory, faults, schedule, report, lastZxid: ZERO_ZXID, epoch: 3 },
      configuration: new SimDirectory(),
    });
    const outbox = new Outbox();
    for (let counter = 1; counter <= 6; counter++) {
      if (counter === 4) outbox.diskOrders.push({ type: 'roll' });
      outbox.append(makeZxid(3, counter), entry(makeZxid(3, counter)));
    }
    for (const order of outbox.diskOrders) this.disk.execute(order);
    schedule.run(OVER_US);
  }

  /** Stores a leader's snapshot and cuts the power `lostAfterUs` later. Returns the state recovered from disk. */
  take(isNoted: boolean, lostAfterUs: number): RecoveredDisk {
    const tree = new DataTree();
    tree.create('/sent', null, [], 0n, 1, TREE, 0);
    const { bytes } = new SnapshotWriter(tree, [], TREE).next(1 << 20);
    const chunk: DiskOrder = { type: 'snapshotChunk', zxid: TREE, bytes, first: true, last: true };
    this.disk.execute(isNoted ? { ...chunk, inPlaceOf: HELD } : chunk);
    this.schedule.run(OVER_US + lostAfterUs);
    this.disk.stop();
    this.directory.losePower(this.prng, 512);
    return recover(this.directory);
  }
}

/**
 * Stores a leader's snapshot many times, cutting the power `STEP_US` later each time. Returns the number of invariant
 * violations and the distinct states that were recovered.
 */
function runs(isNoted: boolean): { readonly complaints: number; readonly states: ReadonlySet<string> } {
  let complaints = 0;
  const states = new Set<string>();
  for (let lostAfterUs = 0; lostAfterUs <= OVER_US; lostAfterUs += STEP_US) {
    const machine = new Machine(lostAfterUs);
    const { directory } = machine;
    const trees = new SentTrees(new InvariantChecker(() => complaints++));
    trees.storing(1, TREE, HELD, directory);
    const recovered = machine.take(isNoted, lostAfterUs);
    const { tree, lastZxid } = recovered;
    const isReplaced = trees.recovered(1, recovered, directory);
    if (isNoted) expect(isReplaced).toBe(lastZxid < HELD);
    states.add(`${tree.find('/sent') >= 0 ? 'sent' : 'own'} ${lastZxid.toString(16)}`);
    settle(directory, recovered);
    expect(recover(directory).lastZxid).toBe(lastZxid);
  }
  return { complaints, states };
}

describe('a member that receives a tree older than its log', () => {
  test('has either that tree or its own history after a crash at any moment', () => {
    const { complaints, states } = runs(true);
    expect(complaints).toBe(0);
    expect([...states]).toEqual(['own 300000006', 'sent 200000001']);
  });

  test('is reported if it does not record that the tree replaces its log', () => {
    const { complaints, states } = runs(false);
    expect(complaints).toBeGreaterThan(0);
    expect([...states]).toContain('sent 300000006');
  });
});
