import { type Finding, type MemberView, stagesOf } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import type { Rule } from '../../../src/health/engine/rule.ts';
import { raiseMaxBuffer } from '../../../src/health/fixes/steps.ts';
import { filesMissing } from '../../../src/health/rules/files/files-missing.ts';
import { cannotLoad } from '../../../src/health/rules/logs/cannot-load.ts';
import { logWarnings } from '../../../src/health/rules/logs/log-warnings.ts';
import { memberFault } from '../../../src/health/rules/logs/member-fault.ts';
import { oversizedTransaction } from '../../../src/health/rules/logs/oversized-transaction.ts';
import { configDrift } from '../../../src/health/rules/members/config-drift.ts';
import { memberSilent } from '../../../src/health/rules/members/member-silent.ts';
import { notOneEnsemble } from '../../../src/health/rules/members/not-one-ensemble.ts';
import { twoLeaders } from '../../../src/health/rules/members/two-leaders.ts';
import { temporaryFolder } from '../../../src/health/rules/storage/temporary-folder.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import { answersOf, judge, member, statusOf } from '../rule-bench.ts';

const KEEPER = 'ClickHouse Keeper v25.8.1';
const AT = '2026-03-04T10:00:00.000Z';
const down = (id: number, more: Partial<MemberView> = {}) => member(id, { state: 'down', ...more });
const confOf = (id: number, lines: Record<string, string>) =>
  answersOf(id, { 0: new Map(Object.entries({ serverId: `${id}`, ...lines })) });
const listOf = (...ids: number[]) =>
  Object.fromEntries(ids.map((id) => [`server.${id}`, `zk${id}:2888:3888`]));

/** Returns the steps that change something, such as "stop 1,2". A member is named by the end of its address. */
const changes = ({ steps = [] }: Partial<Finding> = {}): string[] =>
  steps
    .filter(({ action }) => action.kind !== 'look')
    .map(({ action, members, isLossy }) =>
      [action.kind, members.map((each) => /(\d+):/.exec(each)?.[1]).join(), isLossy && 'lossy']
        .filter(Boolean)
        .join(' '),
    );
const copies = ({ steps = [] }: Partial<Finding> = {}): string =>
  steps.flatMap(({ copy }) => copy ?? []).join('\n');

/** Applies a rule to members of which some have logged a line. */
function logging(rule: Rule, members: MemberView[], lines: Record<number, string>): Finding | undefined {
  const serverLogs = members.map((each) => ({
    path: 'zk.log',
    member: each,
    problems: readLogText(`${AT} WARN ${lines[each.id] ?? ''}`)[0]?.problems ?? [],
  }));
  return judge(rule, { status: statusOf(members), serverLogs }, Date.parse(AT)).findings[0];
}

describe('a split brain', () => {
  const sides = [1, 2, 3, 4, 5].map((id) =>
    member(id, { mode: id === 2 || id === 5 ? 'leader' : 'follower' }),
  );
  const lists = (ofOld: Record<string, string>, more = {}) =>
    sides.map(({ id }) => confOf(id, { ...(id < 3 ? ofOld : listOf(1, 2, 3, 4, 5)), ...more }));
  const found = (conf: unknown, members = sides) =>
    judge(twoLeaders, { status: statusOf(members), conf }).findings[0];
  const SAVING = ['byHand', 'export 1,2,3,4,5'];

  it('stops the writers and saves every tree before it empties a member, and edits only the old lists', () => {
    expect(changes(found(lists(listOf(1, 2, 3))))).toEqual([
      ...SAVING,
      ...[
        'run',
        'configure 1,2',
        'stop 1,2,3,4,5',
        'run 1,2,3,4,5 lossy',
        'run 1,2,3,4,5 lossy',
        'run 1,2,3,4,5',
      ],
      ...['start 1,2,3,4,5', 'run', 'byHand'],
    ]);
  });

  it.each([
    ['no member prints its list', []],
    ['both sides have the same list', lists(listOf(1, 2, 3, 4, 5))],
    ['the lists come from reconfig', lists(listOf(1, 2, 3), { version: '200000004' })],
    ['the sides use the same ids', sides.map(({ id }) => confOf(id, { ...listOf(1, 2, id), serverId: '1' }))],
  ])('only saves the trees if %s', (_, conf) => {
    expect(changes(found(conf))).toEqual(SAVING);
  });

  it('saves, edits and restarts in three stages that each end with doctor', () => {
    const stages = stagesOf(found(lists(listOf(1, 2, 3)))?.steps ?? []);
    expect(stages.map((steps) => changes({ steps })[0])).toEqual([
      'byHand',
      'configure 1,2',
      'stop 1,2,3,4,5',
    ]);
    for (const steps of stages) expect(steps.at(-1)?.text.en).toContain('Run "vivarium doctor" again');
  });

  it('never copies a line with 0.0.0.0 to another member', () => {
    const conf = lists(listOf(1, 2, 3));
    for (const {
      member: { id },
      value,
    } of conf)
      value.set(`server.${id}`, '0.0.0.0:2888:3888');
    expect(copies(found(conf))).toContain('server.5=zk5:2888:3888');
    expect(copies(found(conf))).not.toContain('0.0.0.0');
  });

  it.each([
    [[5, 90, 5], 'saved/10.0.0.2-2181'],
    [[5, 90, 7], 'CHOSEN'],
    [[5, 90, null], 'CHOSEN'],
  ])('of standalone trees with %j znodes, keeps %s', (counts, kept) => {
    const members = counts.map((nodeCount, at) => member(at + 1, { mode: 'standalone', nodeCount }));
    const standing = { verdict: { kind: 'split', standalone: [1, 2, 3], leaders: [] }, reasons: [] };
    const [finding] = judge(notOneEnsemble, { status: statusOf(members, { standing }) }).findings;
    expect(copies(finding)).toContain(`vivarium restore ${kept} `);
    expect(copies(finding)).toContain('server.1=10.0.0.1:2888:3888');
  });
});

describe('a record above jute.maxbuffer', () => {
  const tooLong = (bytes: number) => `java.io.IOException: Unreasonable length = ${bytes}`;

  it('touches only the broken member while the others serve, and prints no value', () => {
    const finding = logging(oversizedTransaction, [member(1), member(2), member(3, { mode: 'looking' })], {
      3: tooLong(3_000_141),
    });
    expect(changes(finding)).toEqual(['export 1', 'stop 3', 'run 3', 'run 3', 'raise 3', 'start 3', 'run']);
    expect(copies(finding)).not.toMatch(/maxbuffer=\d/);
  });

  it('prints a value only if two members have read the same length', () => {
    const members = [down(1), down(2), down(3)];
    const same = logging(oversizedTransaction, members, { 1: tooLong(3_000_141), 2: tooLong(3_000_141) });
    expect(copies(same)).toContain('-Djute.maxbuffer=4194304');
    const alone = logging(oversizedTransaction, members, { 1: tooLong(3_000_141) });
    expect([changes(alone), alone?.copy]).toEqual([[], 'vivarium open DATA_DIR,DATA_LOG_DIR']);
  });

  it('never prints a value of 2^30 or more', () => {
    const line = tooLong(2 ** 30 - 1_000);
    expect(changes(logging(oversizedTransaction, [down(1), down(2)], { 1: line, 2: line }))).toEqual([]);
    expect(() => raiseMaxBuffer([], 2 ** 30)).toThrow(RangeError);
  });
});

describe('a temporary folder', () => {
  const found = (lines: Record<string, string>, more: Partial<MemberView> = {}) =>
    judge(temporaryFolder, {
      status: statusOf([member(1, { mode: 'standalone', ...more })]),
      conf: [confOf(1, lines)],
    }).findings[0];

  it('stays one folder, although conf prints dataLogDir', () => {
    const finding = found({ dataDir: '/tmp/zookeeper/version-2', dataLogDir: '/tmp/zookeeper/version-2' });
    expect(finding?.evidence.en).toBe('dataDir=/tmp/zookeeper.');
    expect(finding?.steps?.map(({ action }) => action)).toContainEqual({
      ...{ kind: 'configure', add: {}, remove: ['dataLogDir'] },
      set: { dataDir: '/var/lib/zookeeper/data-2181' },
    });
  });

  it('leaves a permanent folder where it is, and quotes the other', () => {
    const finding = found({ dataDir: '/data/version-2', dataLogDir: "/tmp/it's; x/version-2" });
    expect(copies(finding)).toContain("cp -a '/tmp/it'\\''s; x/version-2' ");
    expect(copies(finding)).not.toContain('dataDir=');
  });

  it.each([
    ['Keeper', { log_storage_path: '/tmp/keeper/log' }, { version: KEEPER }],
    ['Windows', { dataDir: 'C:\\tmp\\zk\\version-2' }, {}],
  ])('prints no lines for %s', (_, lines, more) => {
    expect(found(lines, more)).toMatchObject({ copy: null });
  });
});

describe('old files', () => {
  it('saves the tree before it turns on a purge of 3.5, and leaves snapRetainCount alone', () => {
    const stepsOn = (version: string) =>
      logging(
        logWarnings,
        [1, 2, 3].map((id) => member(id, { version })),
        {
          1: 'Purge task is not scheduled.',
          2: 'Purge task is not scheduled.',
        },
      );
    expect(changes(stepsOn('3.5.10-x'))).toEqual([
      'export 2',
      'configure 1,2 lossy',
      'wait 3',
      'restart 2,1',
      'run',
    ]);
    expect(changes(stepsOn('3.6.4-x'))).toEqual([
      'export 2',
      'configure 1,2',
      'wait 3',
      'restart 2,1',
      'run',
    ]);
    expect(copies(stepsOn('3.6.4-x'))).not.toContain('snapRetainCount');
  });

  it('warns against a purge of a full disk before 3.6, and if the version is unknown', () => {
    const fixOn = (version: string | null) =>
      logging(memberFault, [down(1, { version })], { 1: 'No space left on device' })?.fix.en;
    for (const version of ['3.4.14-x', null]) expect(fixOn(version)).toContain('Do not run zkCleanup.sh');
    expect(fixOn('3.9.6-x')).not.toContain('zkCleanup.sh');
  });
});

it('empties a damaged member only while one ensemble serves without it', () => {
  const damaged = (...others: MemberView[]) =>
    changes(logging(cannotLoad, [...others, down(3)], { 3: 'java.io.IOException: CRC check failed' }));
  expect(damaged(member(1), member(2))).toEqual([
    'export 1',
    'stop 3',
    'run 3',
    'run 3',
    'run 3',
    'start 3',
    'run',
  ]);
  expect(damaged(member(1, { mode: 'looking' }), down(2))).toEqual([]);
  expect(damaged(member(1), member(2, { mode: 'leader' }))).toEqual(['byHand', 'export 1,2']);
  expect(damaged(member(1, { mode: 'standalone' }), member(2, { mode: 'read-only' }))).toEqual([
    'byHand',
    'export 1',
  ]);
});

it.each([
  ['20', ['export 3', 'configure 3', 'wait 1,2', 'restart 3', 'run']],
  ['500', []],
  ['0', []],
])('raises maxClientCnxns=%s to the others’ 60, but never lowers it', (own, expected) => {
  const conf = [1, 2, 3].map((id) => confOf(id, { maxClientCnxns: id === 3 ? own : '60' }));
  const { findings } = judge(configDrift, { status: statusOf(), conf });
  expect(findings.map(changes)).toEqual([expected]);
});

it('offers the controls for a member that Vivarium started', () => {
  const members = [member(1), member(2), down(3, { embedded: true, thread: 'killed' })];
  const standing = {
    ...statusOf().standing,
    cuts: [
      { a: 1, b: 2 },
      { a: 1, b: 3 },
    ],
  };
  const [finding] = judge(memberSilent, { status: statusOf(members, { standing }) }).findings;
  expect(finding?.steps?.map(({ action }) => action)).toEqual([
    { kind: 'control', controls: [{ action: 'restart', member: 3 }] },
    { kind: 'control', controls: [{ action: 'heal', a: 1, b: 3 }] },
  ]);
});

describe('a tree that is only in memory', () => {
  const LOG = 2 ** 26;
  const found = (dataBytes: number, logBytes: number, hasLogged: boolean, ids = [1, 2, 3]) => {
    const status = statusOf(ids.map((id) => member(id, { version: '3.9.6' })));
    const storedFiles = [
      { member: member(2), dataBytes, logBytes, hasLogged, znodes: 5_000, treeBytes: 9e6 },
    ];
    return judge(filesMissing, { status, storedFiles }).findings[0];
  };

  it.each([
    ['all files are gone', 0, 0, false],
    ['the folder of the logs is empty', 900_000, 0, true],
    ['only the epoch files and the logs are left', 2, LOG, true],
    ['one folder has only an early snapshot', 5_000, 5_000, true],
  ])('is urgent if %s', (_, ...sizes) => {
    expect(found(...sizes)).toMatchObject({
      level: 'now',
      text: { en: expect.stringContaining('Do not restart zk-2') },
    });
  });

  it('is not reported for a young member, or for one that has just copied its tree', () => {
    expect([found(457, LOG, true), found(900_000, 0, false)]).toEqual([undefined, undefined]);
  });

  it.each([10_000, 8_999_999])('is suspected if one folder of %i bytes is smaller than the tree', (size) => {
    expect(found(size, size, true)).toMatchObject({ level: 'soon', copy: 'ls version-2/log.*' });
    expect([found(size + LOG, size + LOG, true), found(size, size, false)]).toEqual([undefined, undefined]);
  });

  const judgeFolder = (logSizes: readonly number[], treeBytes: number) => {
    const size = logSizes.at(-1) ?? 0;
    const sizes = { dataBytes: size, logBytes: size, treeBytes, logSizes };
    const storedFiles = [{ member: member(1), hasLogged: true, znodes: 5_000, ...sizes }];
    return judge(filesMissing, { status: statusOf([member(1, { version: '3.9.6' })]), storedFiles });
  };

  it.each([
    { logSizes: [3e6, 3e6 + 2 ** 20], listed: 'passed' },
    { logSizes: [3e6, 3e6 + 457], listed: 'unchecked' },
    { logSizes: [9e7, 3e6], listed: 'unchecked' },
    { logSizes: [3e6, 3e6 + 2 ** 20, 5e5], listed: 'findings' },
    { logSizes: [3e6, 3e6 + LOG, 3e6], listed: 'findings' },
    { logSizes: [3e6 + 3 * (LOG + 16), 3e6], listed: 'findings' },
  ] as const)('is listed under $listed after the folder sizes $logSizes', ({ logSizes, listed }) => {
    const health = judgeFolder(logSizes, 1e6);
    expect(health[listed]).toHaveLength(1);
    expect(health.verdict.state === 'healthy').toBe(listed === 'passed');
    expect([...health.passed, ...health.unchecked, ...health.findings]).toHaveLength(1);
  });

  it.each([8, 64, 512, 1_024, 16_384])('is not reported for intact files with preAllocSize=%i', (kib) => {
    for (let treeBytes = 50_000; treeBytes < LOG; treeBytes *= 3)
      for (const snapshots of [1, 3, 10]) {
        const size = snapshots * (treeBytes + 76 * 5_000 + kib * 1_024 + 16);
        expect(judgeFolder([size], treeBytes).findings).toEqual([]);
      }
  });

  it('is only saved if the other members are no quorum', () => {
    expect(changes(found(0, 0, true, [1, 2]))).toEqual(['export 2']);
  });
});

it('does not stop a member that is out of reach because of its log', () => {
  const unseen = member(3, { state: 'unknown', unreachableSinceMs: 0 });
  const finding = logging(cannotLoad, [member(1), down(2), unseen], {
    3: 'java.io.IOException: CRC check failed',
  });
  expect([changes(finding), finding?.copy]).toEqual([[], expect.stringContaining('vivarium doctor')]);
});
