import { describe, expect, it } from 'vitest';
import type { CollectorDeps, Follow } from '../../../src/health/engine/collector.ts';
import { emptyTxns } from '../../../src/health/facts/empty-txns.ts';
import { ownerChanges } from '../../../src/health/facts/owner-changes.ts';
import { sessionExpired } from '../../../src/health/rules/clients/session-expired.ts';
import { memberSetUp } from '../../../src/health/rules/members/member-set-up.ts';
import { noLeader } from '../../../src/health/rules/members/no-leader.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import { judge, member, readOnce, statusOf, UNREACHABLE } from '../rule-bench.ts';

const BLIND = {
  status: statusOf(),
  sessionEnds: { isObserved: false, expired: [], unknown: [], counts: [], own: 0 },
};
const NOTHING: Follow = () => () => ({});

/** A hub whose clock the test sets. */
class Changes {
  nowMs = Date.UTC(2026, 0);
  #listener: (change: object) => void = () => undefined;

  followEach(listener: (change: object) => void): () => void {
    this.#listener = listener;
    return () => undefined;
  }

  publish(change: string): void {
    this.#listener({ kind: 'znode', change, path: '/a' });
  }
}

describe('a client that comes back with an expired session', () => {
  const START_MS = Date.UTC(2026, 0);
  const levelsOf = (seconds: number[], timeoutMs: number | null, nowS: number) => {
    const log = (id: number, line: (session: string) => string) => {
      const lines = seconds.map(
        (s, index) => `${new Date(START_MS + 1_000 * s).toISOString()} INFO ${line(`0x1${index}`)}`,
      );
      return { path: `${id}.log`, member: member(id), problems: readLogText(lines.join('\n'))[0]?.problems };
    };
    const serverLogs = [
      log(1, (id) =>
        timeoutMs ? `Expiring session ${id}, timeout of ${timeoutMs}ms exceeded` : 'Snapshotting',
      ),
      log(2, (id) => `Invalid session ${id} for client /10.1.1.1:4711, probably expired`),
    ];
    const { findings } = judge(sessionExpired, { ...BLIND, serverLogs }, START_MS + 1_000 * nowS);
    return findings.map(({ level, subject, value }) => `${level} ${subject.name} ${value}`);
  };

  it.each([
    ['repeatedly', [0, 18, 36], 6_000, 40, ['soon 10.1.1.1 3']],
    ['after one pause', [0, 1], 6_000, 40, ['advice 10.1.1.1 2']],
    ['long ago', [0, 18, 36], 6_000, 700, []],
    ['as Vivarium', [0, 18, 36], 15_073, 40, []],
    ['without a logged expiry', [0, 18, 36], null, 40, []],
  ])('%s', (_, seconds, timeoutMs, nowS, expected) => {
    expect(levelsOf(seconds, timeoutMs, nowS)).toEqual(expected);
  });
});

it.each([
  ['a client that keeps pausing', {}, 1],
  ['three deployments', { rounds: 3 }, 0],
  ['a role with a standby', { vacantS: 0.1 }, 0],
  ['a lock among three sessions', { sessions: 3 }, 0],
  ['a short job', { heldS: 5, vacantS: 12 }, 0],
  ['a long cron job', { heldS: 50, vacantS: 10 }, 0],
  ['a persistent znode', { sessions: 0 }, 0],
])('judges the changing owners of %s', async (_, unusual, findings) => {
  const { rounds, heldS, vacantS, sessions } = { rounds: 7, heldS: 14, vacantS: 4, sessions: 99, ...unusual };
  const hub = new Changes();
  let round = 0;
  const tree = { stat: async () => ({ ephemeralOwner: BigInt(sessions && 1 + (round % sessions)) }) };
  const deps = { hub, index: { readsInBackground: true }, source: { writer: { tree } } };
  const reader = ownerChanges.open(deps as unknown as CollectorDeps, NOTHING);
  let most = 0;
  for (; round < rounds; round += 1) {
    hub.publish('deleted');
    hub.nowMs += 1_000 * vacantS;
    hub.publish('created');
    const { value } = await readOnce(reader, { nowMs: hub.nowMs, pace: 'rest' });
    most = Math.max(
      most,
      judge(sessionExpired, { ...BLIND, ownerChanges: value }, hub.nowMs).findings.length,
    );
    hub.nowMs += 1_000 * heldS;
  }
  expect(most).toBe(findings);
});

it.each([
  ['on an unchanged tree', {}, { perSecond: 34, isWhole: true }],
  ['on a tree that is only sampled', { isWhole: false }, { perSecond: 34, isWhole: false }],
  ['with as many changes', { changes: 34 }, null],
  ['among many clients', { connections: 40 }, null],
  ['below a chroot', { chroot: '/app' }, null],
  ['beside unreadable znodes', { refused: ['/private'] }, null],
  ['without a recursive watch', { watchKind: 'watches on what is open' }, null],
])('judges 34 transactions a second %s', async (_, unusual, expected) => {
  const usual = {
    changes: 0,
    connections: 4,
    chroot: '',
    watchKind: 'recursive watch',
    isWhole: true,
    refused: [],
  };
  const { changes, connections, chroot, watchKind, ...walk } = { ...usual, ...unusual };
  const hub = new Changes();
  let second = 0;
  const view = () => ({ ...statusOf([member(1, { connections, zxid: `${34 * second}` })]), watchKind });
  const walked = {
    invalidate() {},
    read: async () => ({ is: 'current', value: { ...walk, nodes: [], budget: 1 } }),
  };
  const deps = {
    hub,
    audit: { listen: () => undefined },
    index: { readsInBackground: true, view: () => walked },
    source: { status: { viewModel: { view } }, writer: { clients: { chroot } } },
  };
  const reader = emptyTxns.open(deps as unknown as CollectorDeps, NOTHING);
  let last: unknown;
  for (; second < 12; second += 1) {
    for (let index = 0; index < changes; index += 1) hub.publish('changed');
    last = (await readOnce(reader, { nowMs: 1_000 * second, pace: 'rest' })).value;
  }
  expect(last).toEqual(expected);
});

it.each([
  ['0', ['10.0.0.3:2181']],
  ['100000005', []],
])('compares the served server lists only within a version (%s)', (version, subjects) => {
  const lines = (n: number) =>
    Array.from({ length: n }, (_, index) => `server.${index + 1}=zk${index}:1:2\n`).join('');
  const servedSettings = [1, 2, 3].map((id) => ({
    member: member(id),
    config: id < 3 ? `${lines(3)}version=0` : `${lines(4)}version=${version}`,
  }));
  const { findings } = judge(memberSetUp, { status: statusOf(), servedSettings });
  expect(findings.map(({ subject }) => subject.name)).toEqual(subjects);
});

it.each([
  [null, true],
  [1, false],
])(
  'guesses the limit of connections only for a server that has never answered (%s)',
  (polledAtMs, isGuessed) => {
    const reason = { code: 'closedUnanswered', at: 'zk' } as const;
    const closing = member(1, { ...UNREACHABLE, reason, polledAtMs });
    const status = statusOf([closing], { standing: { verdict: { kind: 'unreachable' } } });
    const [found] = judge(noLeader, { status }).findings;
    expect(/forwarded port.*connection limit/.test(found?.text.en ?? '')).toBe(isGuessed);
    expect(found?.fix.en).toContain('that the servers are running');
  },
);

it.each([
  ['closed', true],
  ['other', true],
  ['wantsTls', false],
])('guesses the limit of connections unless the connection check knows better (%s)', (kind, isGuessed) => {
  const reason = { code: 'connectionFailed', at: 'zk', error: 'write EPIPE' } as const;
  const closing = member(1, { ...UNREACHABLE, reason, polledAtMs: null });
  const more = { standing: { verdict: { kind: 'unreachable' } }, client: { problem: { kind } } };
  const [found] = judge(noLeader, { status: statusOf([closing], more) }).findings;
  expect(found?.text.en.includes('connection limit')).toBe(isGuessed);
});
