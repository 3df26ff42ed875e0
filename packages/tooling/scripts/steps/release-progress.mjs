// Derives from the results of the release check how far each stage is, and what runs next.
import { randomInt } from 'node:crypto';

/** @import { Result, Stage } from './release-types.ts' */

/** The seed of the gate. It is fixed, so that a run can be repeated, and differs from the seeds of CI. */
const GATE_SEED = 1_001;
const SEED_MAX = 2 ** 30;
/** The exit code when nothing has failed, but the stages have not all passed. */
const INCOMPLETE = 3;
/** The title of stages that are neither the gate nor one of its halves. */
export const SELECTION = 'selection';

/**
 * Returns the runs of each unit of a stage, oldest first. A unit is identified by its seed.
 * @param {Stage} stage
 * @param {readonly Result[]} results
 */
function unitsOf(stage, results) {
  /** @type {Map<number, Result[]>} */
  const units = new Map();
  /** @param {Result} result */
  const isOfStage = ({ stage: name, isGate = false }) => name === stage.name && isGate === stage.isGate;
  for (const result of results.filter(isOfStage))
    units.set(result.seed, [...(units.get(result.seed) ?? []), result]);
  return [...units.values()];
}

/** @param {Result[]} runs of a unit, which has at least one */
const lastRun = (runs) => /** @type {Result} */ (runs.at(-1));

/** @param {Result[]} runs */
const hasFailed = (runs) => lastRun(runs).code !== 0;

/**
 * Whether a unit has failed and then passed at one commit. A modified tree does not count, as it may hold the mend.
 * @param {Result[]} runs
 */
function isFlaky(runs) {
  const { commit } = lastRun(runs);
  if (hasFailed(runs) || commit.endsWith(' with changes')) return false;
  return runs.some((run) => run.code !== 0 && run.commit === commit);
}

/**
 * Returns the results of these stages without the units whose last pass no longer counts, so that those run again.
 * A failure counts until its unit passes, whatever has changed since.
 * @param {readonly Stage[]} stages
 * @param {readonly Result[]} results
 * @param {(stage: Stage, pass: Result) => boolean} stillCounts
 */
export function dropOutdated(stages, results, stillCounts) {
  return stages.flatMap((stage) =>
    unitsOf(stage, results)
      .filter((runs) => hasFailed(runs) || stillCounts(stage, lastRun(runs)))
      .flat(),
  );
}

/**
 * Returns the last run of each unit that has not passed since it failed.
 * @param {Stage} stage
 * @param {readonly Result[]} results
 */
export function failuresOf(stage, results) {
  return unitsOf(stage, results).filter(hasFailed).map(lastRun);
}

/**
 * @param {Stage} stage
 * @param {readonly Result[]} results
 */
export function isComplete(stage, results) {
  return unitsOf(stage, results).filter((runs) => !hasFailed(runs)).length >= stage.units;
}

/**
 * Returns the units that have failed, and then those that have not run. The least complete stages come first, so that each
 * gets its share of a short call. Stages that run alone are kept together, because the lanes must empty before each.
 * @param {readonly Stage[]} stages
 * @param {readonly Result[]} results
 */
export function openUnits(stages, results) {
  const failed = stages.flatMap((stage) => failuresOf(stage, results).map(({ seed }) => ({ stage, seed })));
  const missing = [...stages.filter((each) => each.runsAlone), ...stages.filter((each) => !each.runsAlone)]
    .flatMap((stage) => {
      const all = Array.from({ length: stage.units }, (_, at) => ({ stage, share: at / stage.units }));
      return all.slice(unitsOf(stage, results).length);
    })
    .sort((a, b) => a.share - b.share)
    .map(({ stage }) => ({ stage, seed: stage.isGate ? GATE_SEED : randomInt(SEED_MAX) }));
  return [...failed, ...missing];
}

/** @param {string} commit */
const shortName = (commit) => commit.replace(/^(\w{8})\w+/, '$1');

/**
 * @param {Stage} stage
 * @param {Result[]} runs
 */
function* describeFailures(stage, runs) {
  const last = lastRun(runs);
  const failedAt = runs.findLast(({ code }) => code !== 0)?.commit;
  if (hasFailed(runs)) {
    const variables = Object.entries(stage.environment?.(last.seed) ?? {}).map((pair) => pair.join('='));
    const words = stage.arguments(last.seed).map((word) => (word.includes(' ') ? `'${word}'` : word));
    yield `exit code ${last.code}: ${[...variables, 'node', ...words].join(' ')}`;
  } else if (isFlaky(runs)) yield `FLAKY: passed only when repeated at ${shortName(last.commit)}`;
  else if (failedAt !== undefined)
    yield `failed at ${shortName(failedAt)}, passed at ${shortName(last.commit)}`;
}

/**
 * Returns the lines of the summary for one stage: its result, time and commits, and each unit that ever failed.
 * @param {Stage} stage
 * @param {readonly Result[]} results
 */
export function describeStage(stage, results) {
  const units = unitsOf(stage, results);
  if (units.length === 0) return [`- ${stage.name}: not run`];
  const latest = units.map(lastRun);
  const passed = latest.filter(({ code }) => code === 0).length;
  const seconds = latest.reduce((sum, each) => sum + each.seconds, 0);
  const commits = [...new Set(latest.map(({ commit }) => shortName(commit)))];
  return [
    `- ${stage.name}: ${passed} of ${stage.units} units passed, ${units.length - passed} failed, ` +
      `in ${seconds} s at ${commits.join(', ')}`,
    ...units.flatMap((runs) => [...describeFailures(stage, runs)]).map((line) => `    ${line}`),
  ];
}

/**
 * Returns the verdict on the chosen stages, with its exit code. Its text names the stages that passed only when repeated.
 * @param {readonly Stage[]} stages
 * @param {readonly Result[]} results those that still count
 * @param {string} commit
 * @param {string} title "gate", the name of a half, or `SELECTION`
 */
export function getVerdict(stages, results, commit, title = 'gate') {
  const { code, text } = judgeStages(stages, results, commit, title);
  const flaky = stages
    .filter((stage) => unitsOf(stage, results).some(isFlaky))
    .map(({ name }) => `"${name}"`);
  return {
    code,
    text: flaky.length === 0 ? text : `${text} Passed only when repeated: ${flaky.join(', ')}.`,
  };
}

/**
 * @param {readonly Stage[]} stages
 * @param {readonly Result[]} results
 * @param {string} commit
 * @param {string} title
 */
function judgeStages(stages, results, commit, title) {
  const failed = stages.filter((stage) => failuresOf(stage, results).length > 0).length;
  const open = stages.filter((stage) => !isComplete(stage, results)).length;
  const notPassed = `The ${title} has not passed:`;
  if (failed > 0) return { code: 1, text: `${notPassed} ${failed} of its ${stages.length} stages failed.` };
  if (open > 0)
    return { code: INCOMPLETE, text: `${notPassed} ${open} of its ${stages.length} stages must still run.` };
  const passed = `The ${title} has passed at ${shortName(commit)}.`;
  if (title === SELECTION) return { code: 0, text: `${passed} This is not a verdict on the gate.` };
  if (commit.endsWith(' with changes'))
    return {
      code: INCOMPLETE,
      text: `${notPassed} commit your changes, and run it again. The results are kept.`,
    };
  return { code: 0, text: passed };
}
