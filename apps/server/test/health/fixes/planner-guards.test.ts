// @module-tag release
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseAst } from 'vitest/node';
import * as safeguards from '../../../src/health/fixes/safeguards.ts';
import type { Planner } from './model-doctor.ts';
import { casesOf, FULL_VIEW, failureOf, SIZES, VIEWS } from './model-repair.ts';

const SOURCE = new URL('../../../src/health/fixes/', import.meta.url);
/** Inside the clone, so that the copy finds its packages. */
const CACHE = fileURLToPath(new URL('../../../../../.cache', import.meta.url));
const FILES = ['planner.ts', 'stages.ts'];
/** Conditions that the compiler demands. */
const NARROWING =
  /^\w+ (=== (undefined|null)|!== undefined)$|^goal\.kind === '(replace|restore|read|unite)'$/;

/** These views suffice to prove the guards that need two faults. */
const FOR_PAIRS = VIEWS.filter(
  (view) =>
    view === FULL_VIEW ||
    view.begin === 'all folders' ||
    view.withheld.some((fact) => fact === 'peers' || fact === 'split'),
);

interface Node {
  readonly type?: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly operator?: string;
  readonly test?: Node;
  readonly left?: Node;
  readonly right?: Node;
  readonly callee?: Node;
  readonly elements?: readonly Node[];
}

function alternativesOf(node: Node | undefined): Node[] {
  if (node === undefined) return [];
  return node.operator === '||' ? [node.left, node.right].flatMap(alternativesOf) : [node];
}

/** Finds each alternative in the condition of an `if`, and each step from safeguards.ts. */
function guardsIn(value: unknown): (Node & { readonly isStep?: true })[] {
  if (typeof value !== 'object' || value === null) return [];
  const { type, test, elements = [] } = value as Node;
  const steps = elements.filter((each) => `${(each.callee ?? each).name}` in safeguards);
  return [
    ...(type === 'IfStatement' ? alternativesOf(test) : []),
    ...steps.map((each) => ({ ...each, isStep: true as const })),
    ...Object.values(value).flatMap(guardsIn),
  ];
}

/** Loads a copy of the planner in which each guard asks the global `isGuardOn` before it takes effect. */
async function switchablePlanner(): Promise<{ planner: Planner; guards: string[] }> {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'guards-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const guards: string[] = [];
  for (const file of FILES) {
    let code = readFileSync(new URL(file, SOURCE), 'utf8');
    for (const { start, end, isStep } of guardsIn(parseAst(code, { lang: 'ts' })).sort(
      (a, b) => b.start - a.start,
    )) {
      const [before, guard] = [code.slice(0, start), code.slice(start, end)];
      if (NARROWING.test(guard)) continue;
      guards.push(`${file}:${before.split('\n').length} ${guard}`);
      const isOn = `isGuardOn(${JSON.stringify(guards.at(-1))})`;
      code =
        before + (isStep ? `...(${isOn} ? [${guard}] : [])` : `((${guard}) && ${isOn})`) + code.slice(end);
    }
    const original = (_: string, path: string): string =>
      `from ${JSON.stringify(fileURLToPath(new URL(path, SOURCE)))}`;
    writeFileSync(join(folder, file), code.replace(/from '(?!\.\/stages)(\.[^']+)'/g, original));
  }
  return { planner: await import(join(folder, 'planner.ts')), guards };
}

it('fails the model if any one guard of the planner is removed', { timeout: 1_800_000 }, async () => {
  const { planner, guards } = await switchablePlanner();
  const unproven = new Set(guards);
  const reached = new Set<string>();
  let removed: string | null = null;
  vi.stubGlobal('isGuardOn', (guard: string): boolean => {
    reached.add(guard);
    return guard !== removed;
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  // Single faults come first, because they prove most guards.
  const cases = SIZES.filter((size) => size <= 3).map((size) => ({ size, all: casesOf(size) }));
  const trials = VIEWS.flatMap((view) =>
    cases.flatMap(({ size, all }) =>
      all
        .filter(({ length }) => length === 1 || FOR_PAIRS.includes(view))
        .map((faults) => ({ size, faults, view })),
    ),
  );
  for (const { size, faults, view } of trials.sort((a, b) => a.faults.length - b.faults.length)) {
    if (unproven.size === 0) break;
    removed = null;
    reached.clear();
    expect(await failureOf(size, faults, view, planner)).toBeNull();
    for (removed of [...reached].filter((guard) => unproven.has(guard))) {
      const failure = await failureOf(size, faults, view, planner);
      if (failure === null) continue;
      unproven.delete(removed);
      process.stdout.write(`without ${removed}\n  of ${size}, ${failure}\n`);
    }
  }
  expect(guards.length).toBeGreaterThan(40);
  expect([...unproven]).toEqual([]);
});
