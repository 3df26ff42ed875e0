import assert from 'node:assert/strict';
import type { Finding, FixStep } from '@vivarium/contract';
import * as realPlanner from '../../../src/health/fixes/planner.ts';
import { diagnose, examine, type Planner, type Withheld } from './model-doctor.ts';
import { LARGE, ModelEnsemble, type ModelServer } from './model-ensemble.ts';
import { FAULTS } from './model-faults.ts';
import { openFiles } from './model-files.ts';
import { ModelOperator } from './model-operator.ts';
import { lackedBy, type Write } from './model-tree.ts';

type Placed = readonly [fault: string, id: number];

/** The facts withheld from `doctor`, and where the operator begins. */
export interface View {
  readonly withheld: readonly Withheld[];
  readonly begin:
    | 'first finding'
    | 'last finding'
    | 'all folders'
    | 'two folders'
    | 'old backup'
    | 'new machine';
}

export const FULL_VIEW: View = { withheld: [], begin: 'first finding' };
export const VIEWS: readonly View[] = [
  FULL_VIEW,
  { withheld: [], begin: 'last finding' },
  { withheld: [], begin: 'all folders' },
  { withheld: [], begin: 'two folders' },
  { withheld: [], begin: 'old backup' },
  { withheld: ['logs'], begin: 'first finding' },
  { withheld: ['dirs'], begin: 'last finding' },
  { withheld: ['conf'], begin: 'first finding' },
  { withheld: ['logs', 'dirs', 'conf', 'counts'], begin: 'last finding' },
  { withheld: ['identity'], begin: 'first finding' },
  { withheld: ['split'], begin: 'last finding' },
  { withheld: ['peers'], begin: 'first finding' },
  { withheld: [], begin: 'new machine' },
  { withheld: ['identity'], begin: 'new machine' },
];
/** Two members are a quorum that can spare nobody. */
export const SIZES = [1, 2, 3, 5];
const PLANS_MAX = 9;

/** Returns each fault and each pair, on the leader and on two followers. Further followers behave like these. */
export function casesOf(size: number): Placed[][] {
  const ids = [...new Set([1, Math.min(2, size), size])];
  const all = Object.keys(FAULTS).flatMap((fault) => ids.map((id): Placed => [fault, id]));
  const pairs = all.flatMap((one, at) => all.slice(at + 1).map((other) => [one, other]));
  // Many pairs lead to the same state.
  const seen = new Set<string>();
  return [...all.map((one) => [one]), ...pairs].filter(
    (faults) => seen.size < seen.add(staged(size, faults).state).size,
  );
}

export function staged(size: number, faults: readonly Placed[]): ModelEnsemble {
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

export const acts = ({ steps = [] }: Pick<Finding, 'steps'>): boolean =>
  steps.some(({ action }) => action.kind !== 'look');
const stops = ({ steps = [] }: Finding): boolean =>
  steps.some(({ action }) => ['stop', 'restart'].includes(action.kind));

/** Stages faults and repairs them. Returns the promise that the planner has broken; null if it kept all. */
export async function failureOf(
  size: number,
  faults: readonly Placed[],
  view: View,
  planner: Planner = realPlanner,
): Promise<string | null> {
  const ensemble = staged(size, faults);
  // A member that does not follow cannot show that it has peers.
  const [first] = ensemble.servers;
  if (view.withheld.includes('peers') && (first?.head ?? first) === first) return null;
  try {
    const isDone = await repair(ensemble, view, planner);
    assert.ok(isDone || view !== FULL_VIEW || !isRepairable(size, faults), 'gives up on a simple fault');
    return null;
  } catch (error) {
    if (!(error instanceof assert.AssertionError)) throw error;
    return `${faults.join(' + ')}: ${error.message.split('\n')[0]}`;
  }
}

/** Whether `doctor` must end these faults: a single one, unless files must be looked at or a member is out of reach. */
function isRepairable(size: number, faults: readonly Placed[]): boolean {
  const ofOne = ['cannot read its files', 'nobody can read', 'new disk', 'damaged log'];
  const left = [
    ...(size === 1 ? ofOne : ['sole holder']),
    'epoch ahead',
    'unreachable',
    'others unreachable',
  ];
  return size !== 2 && faults.length === 1 && faults.every(([fault]) => !left.includes(fault));
}

/** Follows plan after plan. Resolves to whether all members serve in the end; rejects if a write is lost. */
export async function repair(
  ensemble: ModelEnsemble,
  view: View,
  planner: Planner = realPlanner,
): Promise<boolean> {
  let end: FixStep | null = null;
  const kept: Write[] = [];
  for (let round = 0; end === null; round += 1) {
    assert.ok(round < PLANS_MAX, 'the plans do not end');
    const replaces = round === 0 && view.begin === 'new machine';
    const opensFiles = round === 0 && !replaces && !view.begin.endsWith('finding');
    const stepsOfRepair = opensFiles ? stepsOfFiles : stepsOfDoctor;
    const steps = (replaces ? stepsOfReplacement : stepsOfRepair)(ensemble, view, planner);
    if (!acts({ steps })) break;
    const operator = new ModelOperator(ensemble, { opensFiles, hasLogs: !view.withheld.includes('logs') });
    if (opensFiles && view.begin === 'old backup') operator.rollBackTo(new Set([LARGE]));
    end = await operator.follow(steps);
    kept.push(...operator.keptAt(end));
  }
  assert.ok(end === null || end.copy !== null, 'the plan ends without a command');
  const { servers, serving, heads, acknowledged, existing } = ensemble;
  const isWhole = serving.length === servers.length && heads.length === 1;
  const isDone = isWhole && diagnose(ensemble, []).every(({ level }) => level !== 'now');
  // Each write is served, or still on a member if the plan has stopped, or in a copy that a step said to keep.
  for (const place of isDone ? servers.map(({ memory }) => memory) : [existing])
    assert.ok(
      lackedBy(place, acknowledged).every((write) => kept.includes(write)),
      'writes are lost',
    );
  return isDone;
}

function stepsOfDoctor(ensemble: ModelEnsemble, { withheld, begin }: View, planner: Planner): FixStep[] {
  const findings = diagnose(ensemble, withheld, planner);
  expectSoundAdvice(findings, ensemble, withheld);
  return findings.filter(acts).at(begin === 'last finding' ? -1 : 0)?.steps ?? [];
}

/** Checks the findings that the operator does not follow, too. */
function expectSoundAdvice(
  findings: readonly Finding[],
  ensemble: ModelEnsemble,
  withheld: readonly Withheld[],
): void {
  const unsaved = findings.find(({ rule }) => rule === 'files-missing');
  if (unsaved !== undefined) {
    assert.ok(
      unsaved.steps?.some(({ action }) => action.kind === 'export') ?? true,
      'postpones the backup of a tree that is only in memory',
    );
    assert.ok(
      findings.filter(acts).every(({ level }) => level === 'now'),
      'changes a setting while a tree is only in memory',
    );
  }
  assert.ok(!withheld.includes('identity') || !findings.some(stops), 'stops a server that it cannot name');
  const unseen = ensemble.servers.filter(({ isReachable }) => !isReachable);
  for (const { text } of findings.flatMap(({ steps = [] }) => steps))
    assert.ok(
      unseen.length === 0 || !text.en.includes('Bring back'),
      'takes a member out of sight for missing',
    );
  if (withheld.includes('identity') || withheld.includes('peers')) return;
  const heads = ensemble.heads.filter(({ isReachable }) => isReachable);
  const hasStandalone = heads.some(({ active, hasOwnList }) => active.isAlone && !hasOwnList);
  const isSplit = heads.length > 1 || (hasStandalone && ensemble.servers.length > 1);
  for (const { rule, subject, steps = [] } of findings) {
    assert.ok(
      !isSplit || !acts({ steps }) || steps[0]?.text.en.includes('zxid'),
      'acts in a split without showing its sides',
    );
    assert.ok(rule !== 'cannot-load' || steps.length > 0, 'does not say how to go on with damaged files');
    const isUnseen = subject.kind === 'member' && unseen.some(({ address }) => address === subject.name);
    assert.ok(
      rule !== 'member-silent' || !isUnseen || steps.length === 0,
      'plans for a member that may be serving',
    );
  }
}

/** Returns the steps that move the first member to a new machine. */
function stepsOfReplacement(ensemble: ModelEnsemble, { withheld }: View, planner: Planner): FixStep[] {
  const { situation } = examine(ensemble, withheld);
  const { steps } = planner.planMembership(
    { server: 1, leaves: true, joinsAt: '10.0.0.1:2889:3889' },
    situation,
  );
  if (acts({ steps })) {
    assert.ok(!withheld.includes('identity'), 'stops a server that it cannot name');
    assert.ok(
      ensemble.serving.every(({ isReachable, isUnlinked }) => !isReachable || !isUnlinked),
      'replaces a member while a tree is only in memory',
    );
  }
  return steps;
}

function stepsOfFiles(ensemble: ModelEnsemble, { begin }: View, planner: Planner): FixStep[] {
  if (begin === 'old backup') return planner.planForFiles({ kind: 'restore', folder: 'restored' });
  const stored = ensemble.servers.filter(({ disk }) => disk !== null);
  const opened = begin === 'two folders' ? stored.slice(0, 2) : stored;
  const goal = openFiles(ensemble, opened);
  const steps = goal === null ? [] : planner.planForFiles(goal);
  assert.ok(
    opened.length === stored.length || !steps.some(({ isLossy }) => isLossy),
    'replaces files that it has not compared',
  );
  const addressOf = (placeholder: string): string =>
    opened[Number(/\d/.exec(placeholder)) - 1]?.address ?? placeholder;
  return JSON.parse(JSON.stringify(steps).replace(/HOST\d:PORT/g, addressOf));
}
