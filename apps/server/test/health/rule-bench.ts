import type { Finding, MemberView } from '@vivarium/contract';
import { CheckRunner, type RuleSetting } from '../../src/health/engine/checks.ts';
import type {
  CollectionRound,
  Collector,
  CollectorDeps,
  FactReader,
  Reading,
} from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import type { Rule } from '../../src/health/engine/rule.ts';
import type { FactLookup } from '../../src/health/engine/rule-run.ts';
import type { MemberAnswer } from '../../src/health/facts/member-history.ts';
import { type StatusFact, status } from '../../src/health/facts/status.ts';
import type { Age } from '../../src/tree/index/index-result.ts';
import { ComparedRunner } from './compared-runner.ts';

export const settingOf = (rule: Rule, limit = rule.limit ?? null): RuleSetting => ({
  rule,
  limit,
  alertAfterMs: null,
});

export const DOWN = { condition: { state: 'down', reason: 'refused', sinceMs: null } } as const;
export const UNREACHABLE = {
  condition: { state: 'unreachable', reason: 'noWitness', sinceMs: null },
} as const;

/** Returns member `id` of a healthy ensemble that member 1 leads. */
export function member(id: number, more: Partial<MemberView> = {}): MemberView {
  const mode = id === 1 ? 'leader' : 'follower';
  const usual = { reason: null, thread: null, lagTxns: 0, outstanding: 0 };
  return {
    id,
    name: `zk-${id}`,
    address: `10.0.0.${id}:2181`,
    mode,
    condition: conditionOf(more),
    ...usual,
    ...more,
  } as MemberView;
}

/** Returns the usual condition of a member with these fields. */
export function conditionOf(fields: Partial<MemberView>): Omit<MemberView['condition'], 'sinceMs'> {
  const { thread, mode, isPolled } = fields;
  if (thread === 'killed') return DOWN.condition;
  if (isPolled === false) return { state: 'unknown', reason: 'notPolled' };
  return mode === 'looking'
    ? { state: 'notServing', reason: 'saysSo' }
    : { state: 'serving', reason: 'answers' };
}

export function statusOf(
  members = [member(1), member(2), member(3)],
  more: object = {},
): StatusFact<MemberView> {
  const verdict = { kind: 'led', leader: 1, inStep: 3, voters: 3, needed: 2 };
  const usual = { failovers: [], client: { state: 'connected' }, isStarting: false };
  return {
    members,
    standing: { verdict, reasons: [] },
    ...usual,
    ...more,
  } as unknown as StatusFact<MemberView>;
}

/** Returns a member's answers to a command, given by their times in ms. */
export function answersOf<T>(id: number, byTime: Readonly<Record<number, T>>): MemberAnswer<T> {
  const history = Object.entries(byTime).map(([atMs, value]) => ({ atMs: Number(atMs), value }));
  return { member: member(id), ...history.at(-1)!, history };
}

/** Returns an answer to `mntr`. The names lack the prefix `zk_`. */
export function metricsOf(values: Readonly<Record<string, number>>): Map<string, string> {
  return new Map(Object.entries(values).map(([name, value]) => [`zk_${name}`, String(value)]));
}

/** Applies a rule once, as if its problems had lasted. `facts` has the names of the rule's `needs` and `uses`. */
export function judge(rule: Rule, facts: Readonly<Record<string, unknown>>, nowMs = 0, limit?: number) {
  const named = Object.entries({ ...rule.uses, ...rule.needs });
  const latest = <T>(collector: Collector<T>): Reading<T> => {
    const name = named.find(([, each]) => each === collector)?.[0] ?? collector.name;
    return name in facts ? { value: facts[name] as T } : {};
  };
  const results = new CheckRunner([settingOf(rule, limit)], 0).step(latest, nowMs);
  return healthOf({ results, muteOf: () => null, isUnreachable: false });
}

/** Reads a fact that does not come from the tree index. */
export async function readOnce<T>(reader: FactReader<T>, round: CollectionRound): Promise<Reading<T>> {
  return (await reader.read(round)) as Reading<T>;
}

/** A rule with its real collectors, on a clock that the test sets. */
export class RuleBench {
  findings: readonly Finding[] = [];
  readonly facts: FactStore;
  readonly #checks: CheckRunner;
  readonly #hasStatus: boolean;
  #nowMs = 0;

  /** @param deps the parts of `CollectorDeps` that the rule's collectors use */
  constructor(rule: Rule, deps: object) {
    this.facts = new FactStore(Object.values(rule.needs), deps as CollectorDeps, () => this.#nowMs);
    this.#checks = new ComparedRunner([settingOf(rule)]);
    this.#hasStatus = (deps as Partial<CollectorDeps>).source?.status !== undefined;
  }

  /** Reads what is due while a page is open, and returns the findings. */
  async run(nowMs: number): Promise<readonly Finding[]> {
    this.#nowMs = nowMs;
    await this.facts.readDue('watched');
    const latest: FactLookup = (each) =>
      Object.is(each, status) && !this.#hasStatus ? {} : this.facts.latest(each);
    const results = this.#checks.step(latest, nowMs);
    this.findings = healthOf({ results, muteOf: () => null, isUnreachable: false }).findings;
    return this.findings;
  }
}

/** Returns the dependencies of the collectors of locks and queues, which get `recipes` as if from the replica. */
export function recipeDeps(recipes: () => readonly object[], age: Age | null = null): object {
  return {
    demo: { view: () => ({ isPaused: false }) },
    index: { readsInBackground: true },
    recipes: {
      get tracked() {
        return recipes().map((recipe) => ({ recipe, age }));
      },
      survey: async () => ({ is: 'current', value: { locks: [], queues: [] } }),
    },
  };
}
