import type { Stat } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { compareMembers, type MemberTree } from '../../../src/health/facts/compare-members.ts';
import { CountWatch, compareDigests, mismatchSign } from '../../../src/health/facts/data-signs.ts';
import { dataDiffers } from '../../../src/health/rules/storage/data-differs.ts';
import { dataLost } from '../../../src/health/rules/storage/data-lost.ts';
import { noPurge } from '../../../src/health/rules/storage/no-purge.ts';
import { smallHeap } from '../../../src/health/rules/storage/small-heap.ts';
import { temporaryFolder } from '../../../src/health/rules/storage/temporary-folder.ts';
import { zxidRollover } from '../../../src/health/rules/storage/zxid-rollover.ts';
import { answersOf, judge, member, metricsOf, statusOf } from '../rule-bench.ts';

const MIB = 2 ** 20;
const status = statusOf();

describe('data-differs', () => {
  /** Returns a member with znodes below the root. It shows the next of its states after each sync. */
  function treeOf(id: number, ...states: Record<string, string>[]): MemberTree {
    let syncs = 0;
    const nodes = () => states[Math.min(syncs, states.length) - 1]!;
    const statOf = (path: string) =>
      ({ numChildren: path === '/' ? Object.keys(nodes()).length : 0, dataLength: 4 }) as Stat;
    const data = async (path: string) => {
      const text = path === '/' ? '' : nodes()[path.slice(1)];
      return text === undefined ? 'NONODE' : { data: Buffer.from(text), stat: statOf(path) };
    };
    const children = async (path: string) => ({ children: Object.keys(nodes()), stat: statOf(path) });
    const sync = async () => void syncs++;
    return { member: member(id), tree: { data, children } as unknown as MemberTree['tree'], sync };
  }
  const judged = (facts: object) =>
    judge(dataDiffers, {
      status,
      differences: { signs: [], agreeing: [], comparison: null, isComparing: false, error: null, ...facts },
    });
  const digests = (...values: string[]) =>
    compareDigests(
      values.map((value, index) => answersOf(index + 1, { 0: new Map([['200000180', value]]) })),
    );

  it('names the member and its znodes, but no value', async () => {
    const good = { primary: 'db-b', lock: '' };
    const trees = [treeOf(1, { primary: 'db-a' }), treeOf(2, good), treeOf(3, good)];
    const { findings } = judged({ comparison: await compareMembers(trees, 100) });
    expect(findings).toMatchObject([{ level: 'now', subject: { member: 1 } }]);
    expect(findings[0]?.evidence.en).toContain(
      '/lock (exists only on some members), /primary (different data)',
    );
    expect(JSON.stringify(findings)).not.toContain('db-');
  });

  it('believes neither a lagging member nor a short-lived znode', async () => {
    const lagging = [treeOf(1, { a: 'old' }, { a: 'new' }), treeOf(2, { a: 'new' })];
    const passing = [treeOf(1, {}), treeOf(2, { lock: '' }, { lock: '' }, {})];
    for (const trees of [lagging, passing])
      expect(await compareMembers(trees, 100)).toMatchObject({ differences: [], isWhole: true });
  });

  it('keeps to its budget, and does not pass on a part of the tree', async () => {
    const trees = [1, 2, 3].map((id) => treeOf(id, { a: '', b: '', c: '' }));
    const comparison = await compareMembers(trees, 3);
    expect(comparison).toMatchObject({ znodes: 3, isWhole: false });
    expect(judged({ comparison }).unchecked).toHaveLength(1);
  });

  it('compares digests at a shared zxid', () => {
    const { sign } = digests('64940982562', '66644393685', '66644393685');
    expect(judged({ signs: [sign] }).findings).toMatchObject([{ level: 'now', subject: { member: 1 } }]);
    expect(judged({ agreeing: digests('7', '7', '7').names }).passed).toHaveLength(1);
    expect(digests('7', '8').sign?.odd).toEqual([]);
  });

  it('blames the leader if all followers count mismatches, and ignores a single one', () => {
    const counted = (...counts: number[]) =>
      counts.map((n, index) =>
        answersOf(index + 1, {
          0: metricsOf({ digest_mismatches_count: 0 }),
          15000: metricsOf({ digest_mismatches_count: n }),
        }),
      );
    const serving = [member(1), member(2), member(3)];
    expect(mismatchSign(counted(0, 297, 297), serving)?.odd).toMatchObject([{ id: 1 }]);
    expect(mismatchSign(counted(0, 1, 1), serving)).toBeNull();
  });

  it('believes different znode counts only after a second poll', () => {
    const watch = new CountWatch();
    const polled = (polledAtMs: number) =>
      [32, 32, 31].map((nodeCount, index) =>
        member(index + 1, { zxid: '0x20', version: '3.4.14', nodeCount, polledAtMs }),
      );
    expect([watch.sign(polled(1)), watch.sign(polled(1))]).toEqual([null, null]);
    expect(watch.sign(polled(2))?.odd).toMatchObject([{ id: 3 }]);
  });
});

describe('zxid-rollover', () => {
  const judged = (...values: bigint[]) =>
    judge(zxidRollover, { status, zxids: values.map((value, index) => ({ atMs: 15_000 * index, value })) });

  it('reports a counter that is nearly used up at once, and a date once the rate is known', () => {
    expect(judged(0x1fffe7a03n).findings).toMatchObject([{ level: 'now', dueMs: null }]);
    expect(judged(0x1f0000000n).findings).toMatchObject([{ level: 'soon', dueMs: null }]);
    expect(judged(0x1fffe7a03n, 0x1fffe7c55n).findings[0]?.text.en).toContain('an estimated 42 min');
  });

  it('ignores a burst early in an epoch, and the zxids of an earlier epoch', () => {
    expect(judged(0x100000000n, 0x100100000n).passed).toHaveLength(1);
    expect(judged(0x1fffe7a03n, 0x200000001n).passed).toHaveLength(1);
  });
});

describe('no-purge', () => {
  type Round = readonly [dataBytes: number, logBytes: number, snapshots: number];
  function levels(version: string, ...rounds: Round[]): string[] {
    const over = <T>(pick: (round: Round) => T) => [
      answersOf(1, Object.fromEntries(rounds.map((round, index) => [15_000 * index, pick(round)]))),
    ];
    const dirs = over(([dataBytes, logBytes]) => ({ dataBytes, logBytes }));
    const mntr = over(([, , n]) =>
      metricsOf({ znode_count: 123, approximate_data_size: 496_405, cnt_snapshottime: n }),
    );
    const { findings } = judge(noPurge, { status: statusOf([member(1, { version })]), dirs, mntr });
    return findings.map(({ level }) => level);
  }

  it('reports a member that keeps all its snapshots, also beside its logs', () => {
    expect(levels('3.9.6', [17_205_183, 17_826_336, 34])).toEqual(['soon']);
    expect(levels('3.9.6', [35_031_519, 35_031_519, 34], [40_182_747, 40_182_747, 39])).toEqual(['soon']);
    expect(levels('3.9.6', [90 * MIB, 900 * MIB, 1])).toEqual(['advice']);
  });

  it('accepts preallocated logs, swapped sizes, and a busy member that purges', () => {
    expect(levels('3.9.6', [612, 67_108_880, 0])).toEqual([]);
    expect(levels('3.6.4', [67_108_880, 457, 1])).toEqual([]);
    expect(levels('3.9.6', [260 * MIB, 260 * MIB, 40])).toEqual([]);
    expect(levels('3.9.6', [25 * MIB, 3_200 * MIB, 5_000])).toEqual([]);
    expect(levels('3.9.6', [90 * MIB, 90 * MIB + 1, 34], [17 * MIB, 18 * MIB, 35])).toEqual([]);
  });
});

it('is not healthy while the servers hold another tree', () => {
  const otherTree = { sinceMs: 0, expectedZxid: '0x10000041e', foundZxid: '0x9' };
  const wiped = statusOf(undefined, { standing: { ...status.standing, otherTree } });
  expect(judge(dataLost, { status: wiped }).verdict.state).toBe('now');
  expect(judge(dataLost, { status }).passed).toHaveLength(1);
});

it('advises against data in /tmp and a heap that the tree fills', () => {
  const conf = ['/tmp/zookeeper/version-2', '/data/tmp/version-2'].map((folder, index) =>
    answersOf(index + 1, { 0: new Map([['dataDir', folder]]) }),
  );
  expect(judge(temporaryFolder, { status, conf }).findings).toMatchObject([{ subject: { member: 1 } }]);
  const envi = [
    answersOf(1, { 0: new Map(Object.entries({ 'zookeeper.version': '3.9.6', 'os.memory.max': '247MB' })) }),
  ];
  const mntr = [answersOf(1, { 0: metricsOf({ znode_count: 100_000, approximate_data_size: 150 * MIB }) })];
  expect(judge(smallHeap, { envi, mntr }).findings).toMatchObject([{ level: 'advice', value: 72 }]);
});
