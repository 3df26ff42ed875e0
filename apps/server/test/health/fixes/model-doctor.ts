import type { Finding, MemberView } from '@vivarium/contract';
import type { Collector, Reading } from '../../../src/health/engine/collector.ts';
import { Evaluator } from '../../../src/health/engine/evaluator.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import { conf } from '../../../src/health/facts/commands.ts';
import { differences } from '../../../src/health/facts/differences.ts';
import { serverLogs } from '../../../src/health/facts/server-logs.ts';
import { status } from '../../../src/health/facts/status.ts';
import { storedFiles } from '../../../src/health/facts/stored-files.ts';
import { RULES } from '../../../src/health/rules/all-rules.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import { member, settingOf, statusOf } from '../rule-bench.ts';
import type { ModelEnsemble, ModelServer } from './model-ensemble.ts';

/** `counts` are the znodes of `srvr`, and `peers` are all members but the first. */
export type Withheld = 'logs' | 'conf' | 'dirs' | 'counts' | 'peers';

const AT = '2026-03-04T10:00:00.000Z';
const IDS = [
  ...['files-missing', 'cannot-load', 'epoch-files', 'member-fault', 'oversized-transaction', 'no-leader'],
  ...['member-silent', 'not-serving', 'not-one-ensemble', 'config-drift', 'data-differs', 'temporary-folder'],
];
const SETTINGS = RULES.filter(({ id }) => IDS.includes(id)).map((rule) => settingOf(rule));
const parsed = new Map<string, unknown>();

/** Applies the real rules and the planner to what can be seen of a model from outside. */
export function diagnose(ensemble: ModelEnsemble, withheld: readonly Withheld[]): Finding[] {
  const unless = <T>(fact: Withheld, value: T): T | undefined =>
    withheld.includes(fact) ? undefined : value;
  const servers = unless('peers', ensemble.servers) ?? ensemble.servers.slice(0, 1);
  const seen = servers.map((server) => ({ server, member: viewOf(server, !withheld.includes('counts')) }));
  const serving = seen.filter(({ server }) => server.isReachable && server.head !== null);
  const members = seen.map((each) => each.member);
  const logs = seen.map(({ server, member }) => ({
    path: 'zk.log',
    member,
    problems: problemsIn(server.lastError),
  }));
  const confs = serving.map(({ server, member }) => ({ member, value: confOf(server, ensemble) }));
  const sizes = serving.map(({ server, member }) => {
    const bytes = server.isUnlinked ? 0 : 2 ** 26;
    return { member, dataBytes: bytes, logBytes: bytes, hasLogged: true, znodes: 5 };
  });
  const odd = serving.filter(({ server }) => server.memory?.size !== server.head?.memory?.size);
  const found = odd.map((each) => ({ path: '/odd', what: 'existence', odd: [each.member] }));
  const comparison = { members, differences: found, znodes: 5, isWhole: true };
  const facts = new Map<unknown, unknown>([
    [status, statusOf(members, { standing: { verdict: verdictOf(members), reasons: [] } })],
    [serverLogs, unless('logs', logs)],
    [conf, unless('conf', confs)],
    [storedFiles, unless('dirs', sizes)],
    [differences, { signs: [], comparison, agreeing: [], isComparing: false, error: null }],
  ]);
  const latest = <T>(collector: Collector<T>): Reading<T> => ({ value: facts.get(collector) as T });
  const results = new Evaluator(SETTINGS, 0).step(latest, Date.parse(AT));
  return healthOf({ results, muteOf: () => null, isUnreachable: false }).findings;
}

function viewOf(server: ModelServer, isCounted: boolean): MemberView {
  const { id, memory, head, active, isReachable, address } = server;
  if (!isReachable) return member(id, { state: 'unknown', mode: null, unreachableSinceMs: 0 });
  if (memory === null)
    return member(id, {
      state: 'down',
      mode: null,
      reason: { code: 'nothingListens', at: address },
    });
  const role = head === server ? 'leader' : 'follower';
  const mode = head === null ? 'looking' : active.isAlone ? 'standalone' : role;
  return member(id, { mode, version: '3.9.6', nodeCount: isCounted ? 5 + memory.size : null });
}

function verdictOf(members: readonly MemberView[]): object {
  const inMode = (wanted: string): number[] => members.flatMap(({ id, mode }) => (mode === wanted ? id : []));
  const [standalone, leaders] = [inMode('standalone'), inMode('leader')];
  const answering = members.filter(({ state }) => state === 'up').length;
  const count = { voters: members.length, needed: (members.length + 1) / 2, inStep: answering };
  if (standalone.length > 0)
    return { kind: members.length > 1 ? 'split' : 'standalone', standalone, leaders };
  if (leaders.length > 0) return { kind: 'led', leader: leaders[0], ...count };
  if (inMode('follower').length > 0) return { kind: 'leaderUnseen', ...count };
  return answering === 0 ? { kind: 'unreachable' } : { kind: 'noQuorum', answering, ...count };
}

function confOf({ id, active }: ModelServer, { servers }: ModelEnsemble): Map<string, string> {
  const { maxClientCnxns, dataDir, isAlone } = active;
  const lines = isAlone
    ? []
    : servers.map((each) => [`server.${each.id}`, `10.0.0.${each.id}:2888:3888`] as const);
  return new Map([...Object.entries({ serverId: `${id}`, maxClientCnxns, dataDir }), ...lines]);
}

function problemsIn(line: string): unknown {
  if (!parsed.has(line)) parsed.set(line, readLogText(`${AT} WARN ${line}`)[0]?.problems ?? []);
  return parsed.get(line);
}
