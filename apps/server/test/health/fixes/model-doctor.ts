import type { Finding, MemberView } from '@vivarium/contract';
import { Checks, type RuleResult, situationOf } from '../../../src/health/engine/checks.ts';
import type { Collector, Reading } from '../../../src/health/engine/collector.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import { conf } from '../../../src/health/facts/commands.ts';
import { differences } from '../../../src/health/facts/differences.ts';
import { serverLogs } from '../../../src/health/facts/server-logs.ts';
import { status } from '../../../src/health/facts/status.ts';
import { storedFiles } from '../../../src/health/facts/stored-files.ts';
import * as realPlanner from '../../../src/health/fixes/planner.ts';
import type { Situation } from '../../../src/health/fixes/situation.ts';
import { RULES } from '../../../src/health/rules/all-rules.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import { member, settingOf, statusOf } from '../rule-bench.ts';
import type { ModelEnsemble, ModelServer } from './model-ensemble.ts';

/**
 * - `counts`: the znodes of `srvr`.
 * - `peers`: all members but the first.
 * - `identity`: which server answers at an address.
 * - `split`: the finding about a split, whose rule can be switched off.
 */
export type Withheld = 'logs' | 'conf' | 'dirs' | 'counts' | 'peers' | 'identity' | 'split';
export type Planner = typeof realPlanner;

const AT = '2026-03-04T10:00:00.000Z';
const OF_SPLIT = ['not-one-ensemble', 'two-leaders'];
const IDS = [
  ...OF_SPLIT,
  ...['files-missing', 'cannot-load', 'epoch-files', 'member-fault', 'oversized-transaction', 'no-leader'],
  ...['member-silent', 'not-serving', 'config-drift', 'data-differs', 'temporary-folder'],
];
const SETTINGS = RULES.filter(({ id }) => IDS.includes(id)).map((rule) => settingOf(rule));
const parsed = new Map<string, unknown>();

/** Applies the real rules and the planner to what can be seen of a model from outside. */
export function diagnose(
  ensemble: ModelEnsemble,
  withheld: readonly Withheld[],
  planner: Planner = realPlanner,
): Finding[] {
  const { planned, situation } = examine(ensemble, withheld);
  const results = planner === realPlanner ? planned : replanned(planned, planner, situation);
  return healthOf({ results, muteOf: () => null, isUnreachable: false }).findings;
}

export function examine(
  ensemble: ModelEnsemble,
  withheld: readonly Withheld[],
): { planned: RuleResult[]; situation: Situation } {
  const unless = <T>(fact: Withheld, value: T): T | undefined =>
    withheld.includes(fact) ? undefined : value;
  const servers = unless('peers', ensemble.servers) ?? ensemble.servers.slice(0, 1);
  const seen = servers.map((server) => ({
    server,
    member: {
      ...viewOf(server, !withheld.includes('counts')),
      server: server.id,
      ...(withheld.includes('identity') && { isShared: true as const }),
    },
  }));
  const serving = seen.filter(({ server }) => server.isReachable && server.head !== null);
  const members = seen.map((each) => each.member);
  const logs = seen.map(({ server, member }) => ({
    path: 'zk.log',
    member,
    problems: problemsIn(server.lastError),
  }));
  // The last answer of a member outlasts the connection to it.
  const confs = seen
    .filter(({ server }) => server.head !== null)
    .map(({ server, member }) => ({ member, value: confOf(server, ensemble) }));
  const sizes = serving.map(({ server, member }) => {
    const bytes = server.isUnlinked ? 0 : 2 ** 26;
    return { member, dataBytes: bytes, logBytes: bytes, hasLogged: true, znodes: 5, treeBytes: 44 };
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
  const settings = unless('split', SETTINGS) ?? SETTINGS.filter(({ rule }) => !OF_SPLIT.includes(rule.id));
  const planned = new Checks(settings, 0).step(latest, Date.parse(AT));
  return { planned, situation: situationOf(planned, latest) };
}

/** Replaces the steps of the real planner by those of another. */
function replanned(results: readonly RuleResult[], { plan }: Planner, situation: Situation): RuleResult[] {
  return results.map((result) => ({
    ...result,
    checks: result.checks.map((each) => {
      const { steps: _, ...found } = each.found;
      const steps = found.goal === undefined ? [] : plan(found.goal, situation);
      return { ...each, found: steps.length > 0 ? { ...found, steps } : found };
    }),
  }));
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
  const mode = head === null ? 'looking' : active.isAlone && !server.hasOwnList ? 'standalone' : role;
  return member(id, { mode, version: '3.9.6', nodeCount: isCounted ? 5 + memory.size : null });
}

function verdictOf(members: readonly MemberView[]): object {
  const inMode = (wanted: string): number[] => members.flatMap(({ id, mode }) => (mode === wanted ? id : []));
  const [standalone, leaders] = [inMode('standalone'), inMode('leader')];
  const answering = members.filter(({ state }) => state === 'up').length;
  const count = { voters: members.length, needed: Math.floor(members.length / 2) + 1, inStep: answering };
  if (standalone.length > 0)
    return { kind: members.length > 1 ? 'split' : 'standalone', standalone, leaders };
  if (leaders.length > 0) return { kind: 'led', leader: leaders[0], ...count };
  if (inMode('follower').length > 0) return { kind: 'leaderUnseen', ...count };
  return answering === 0 ? { kind: 'unreachable' } : { kind: 'noQuorum', answering, ...count };
}

function confOf({ id, active, hasOwnList }: ModelServer, { servers }: ModelEnsemble): Map<string, string> {
  const { maxClientCnxns, dataDir, isAlone } = active;
  const lines = servers
    .filter((each) => !isAlone || (hasOwnList && each.id === id))
    .map((each) => [`server.${each.id}`, `10.0.0.${each.id}:2888:3888`] as const);
  return new Map([...Object.entries({ serverId: `${id}`, maxClientCnxns, dataDir }), ...lines]);
}

function problemsIn(line: string): unknown {
  if (!parsed.has(line)) parsed.set(line, readLogText(`${AT} WARN ${line}`)[0]?.problems ?? []);
  return parsed.get(line);
}
