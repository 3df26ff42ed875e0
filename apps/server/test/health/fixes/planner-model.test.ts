import assert from 'node:assert/strict';
import type { Finding, FixStep } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { diagnose, type Withheld } from './model-doctor.ts';
import { ModelEnsemble, type ModelServer } from './model-ensemble.ts';
import { FAULTS } from './model-faults.ts';
import { ModelOperator } from './model-operator.ts';

type Placed = readonly [fault: string, id: number];
type Order = 'first' | 'last';

const STAGES_MAX = 8;
const TIMEOUT_MS = 600_000;
/** The facts withheld from `doctor`, and the finding with which the operator begins. */
const VIEWS: readonly [Withheld[], Order][] = [
  [[], 'first'],
  [[], 'last'],
  [['logs'], 'first'],
  [['dirs'], 'last'],
  [['conf'], 'first'],
  [['logs', 'dirs', 'conf', 'counts'], 'last'],
];

/** Places each fault on the leader and on two followers. Further followers behave like these. */
function placementsIn(size: number): Placed[] {
  return Object.keys(FAULTS).flatMap((fault) =>
    (size === 1 ? [1] : [1, 2, size]).map((id): Placed => [fault, id]),
  );
}

function pairsOf(all: readonly Placed[]): Placed[][] {
  return all.flatMap((one, at) => [[one], ...all.slice(at + 1).map((other) => [one, other])]);
}

function staged(size: number, faults: readonly Placed[]): ModelEnsemble {
  const ensemble = new ModelEnsemble(size);
  for (const [fault, id] of faults) {
    FAULTS[fault]?.(ensemble.servers[id - 1] as ModelServer, ensemble);
    ensemble.settle();
  }
  // No fix can bring back what the faults themselves have destroyed.
  const { acknowledged, existing } = ensemble;
  for (const write of acknowledged) if (!existing.has(write)) acknowledged.delete(write);
  return ensemble;
}

const acts = ({ steps = [] }: Finding): boolean => steps.some(({ action }) => action.kind !== 'look');

/** Follows stage after stage. Returns whether all members serve in the end; throws if a write is lost. */
function repair(ensemble: ModelEnsemble, withheld: readonly Withheld[], order: Order): boolean {
  let end: FixStep | null = null;
  let kept: string[] = [];
  for (let stage = 0; end === null; stage += 1) {
    assert.ok(stage < STAGES_MAX, 'the stages do not end');
    const findings = diagnose(ensemble, withheld);
    const next = findings.filter(acts).at(order === 'first' ? 0 : -1);
    if (next === undefined) break;
    const isUnsaved = findings.some(({ rule }) => rule === 'files-missing');
    assert.ok(!isUnsaved || next.level === 'now', 'changes a setting while a tree is only in memory');
    const operator = new ModelOperator(ensemble);
    end = operator.follow(next.steps ?? []);
    if (end?.check?.en.includes('keep any backup')) kept = operator.saved;
  }
  assert.ok(end === null || end.copy !== null, 'the plan ends without a command');
  const { servers, serving, heads, acknowledged, existing } = ensemble;
  const isWhole = serving.length === servers.length && heads.length === 1;
  const isDone = isWhole && diagnose(ensemble, []).every(({ level }) => level !== 'now');
  // A plan that stops must leave each write on a member, or in a backup that its last step says to keep.
  for (const place of isDone ? servers.map(({ memory }) => memory) : [new Set([...existing, ...kept])])
    assert.deepEqual(
      [...acknowledged].filter((write) => !place?.has(write)),
      [],
      'writes are lost',
    );
  return isDone;
}

function failuresOf(
  size: number,
  cases: readonly Placed[][],
  withheld: readonly Withheld[],
  order: Order,
): string[] {
  const seen = new Set<string>();
  return cases.flatMap((faults) => {
    const ensemble = staged(size, faults);
    // Many pairs lead to the same state.
    if (seen.size === seen.add(ensemble.state).size) return [];
    try {
      repair(ensemble, withheld, order);
      return [];
    } catch (error) {
      return `${faults.join(' + ')}: ${(error as Error).message.split('\n')[0]}`;
    }
  });
}

describe.each([1, 3, 5])('the planner on a model of %i members', { timeout: TIMEOUT_MS }, (size) => {
  it.each(VIEWS)('loses no write after any two faults, without %j, %s finding first', (withheld, order) => {
    expect(failuresOf(size, pairsOf(placementsIn(size)), withheld, order)).toEqual([]);
  });

  it('repairs each single fault, unless the files must be looked at or a member is out of reach', () => {
    const left = placementsIn(size).filter((fault) => !repair(staged(size, [fault]), [], 'first'));
    const ofOne = ['cannot read its files', 'nobody can read', 'new disk', 'damaged log'];
    expect(new Set(left.map(([fault]) => fault))).toEqual(
      new Set([...(size === 1 ? ofOne : ['sole holder']), 'epoch ahead', 'unreachable']),
    );
  });
});

it('stops no member of which it knows only that it follows', () => {
  expect(
    failuresOf(
      3,
      pairsOf([
        ['temporary folder', 1],
        ['files deleted', 1],
        ['stopped', 2],
      ]),
      ['peers'],
      'first',
    ),
  ).toEqual([]);
});

it('starts a stopped member before it changes the limit of another', () => {
  const ensemble = staged(3, [
    ['cannot read the leader', 1],
    ['stopped', 2],
  ]);
  const steps = diagnose(ensemble, []).find(acts)?.steps ?? [];
  expect(steps.map(({ action }) => action.kind).join(' ')).toBe('look run run stop start run look');
  expect(repair(ensemble, [], 'first')).toBe(true);
});

it('ends at the files, and names the members, if too few intact ones are left', () => {
  const findings = diagnose(
    staged(3, [
      ['damaged log', 1],
      ['damaged log', 2],
      ['full disk', 3],
    ]),
    [],
  );
  expect(findings.filter(acts)).toEqual([]);
  expect(findings[0]?.fix.en).toMatch(/may be only on zk-1, zk-2.*vivarium open/);
});
