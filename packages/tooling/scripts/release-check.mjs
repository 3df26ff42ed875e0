// `npm run release-check`: runs tests that take too long for CI. It stops when its time limit is reached, and the next
// call continues from there.
import { closeSync, openSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { testBrowser } from './steps/browser.mjs';
import { ensureBuilt } from './steps/build.mjs';
import { environmentWithNode, findNode, SHIPPED_NODE } from './steps/find-node.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { isAffected } from './steps/release-impact.mjs';
import { runInLanes } from './steps/release-lanes.mjs';
import {
  describeStage,
  dropOutdated,
  failuresOf,
  getVerdict,
  isComplete,
  openUnits,
  SELECTION,
} from './steps/release-progress.mjs';
import { GATE_STAGES, stagesNamed } from './steps/release-stages.mjs';
import {
  addResult,
  changedPaths,
  commitsFrom,
  currentCommit,
  currentTree,
  forgetResults,
  logOf,
  readResults,
} from './steps/release-state.mjs';
import { isInterrupted, run } from './steps/run.mjs';

/** @import { Result, Stage, Unit } from './steps/release-types.ts' */

const HELP = `Runs the gate of a release: the suites and drills that CI leaves out, the kills, and fixed seeds of the simulators.
It can be stopped at any time and resumes where it stopped. Units that failed run again first, with the same seeds.
After a change, it repeats the stages that the changed files can affect. The last line is the verdict.
The stages for the dashboard run on Node.js ${SHIPPED_NODE}: this one, $VIVARIUM_NODE_${SHIPPED_NODE}, or one that micromamba installs.
  --half NAME    only the stages for the dashboard, or those for the server: dashboard or server
  --long         run the long forms instead: fresh seeds, long runs under load, and soaks
  --for 60m      stop after so many minutes (m) or hours (h); the units that run are finished first
  --only TEXT    only stages whose name contains this; may be given more than once
  --part K/N     only every Nth stage, beginning with the Kth
  --at-once N    stages side by side, from 1 to 8; default: 3. Some stages always run alone
  --since REV    do not repeat stages that passed at this commit or later; the verdict still requires the affected ones
  --restart      forget the results of all earlier calls
  --list         the stages and how far they are, and nothing else
Exit codes: 0 all chosen stages passed (with --list: none failed), 1 something failed, 2 usage, 3 incomplete.`;
const HALVES = ['dashboard', 'server'];
const TAIL_LINES = 40;
const MINUTE_MS = 60_000;

/**
 * @param {string} message
 * @returns {never}
 */
function usage(message) {
  console.error(`release-check: ${message}\n\n${HELP}`);
  process.exit(2);
}

function options() {
  try {
    return parseArgs({
      options: {
        long: { type: 'boolean', default: false },
        half: { type: 'string' },
        for: { type: 'string' },
        only: { type: 'string', multiple: true, default: [''] },
        part: { type: 'string', default: '1/1' },
        'at-once': { type: 'string', default: '3' },
        since: { type: 'string' },
        restart: { type: 'boolean', default: false },
        list: { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    }).values;
  } catch (error) {
    return usage(/** @type {Error} */ (error).message);
  }
}

/** @param {string | undefined} text */
function durationMs(text) {
  if (text === undefined) return Number.POSITIVE_INFINITY;
  const match = /^(\d+)([mh])$/.exec(text);
  if (match === null) usage(`--for takes minutes or hours such as 60m, not "${text}"`);
  return Number(match[1]) * (match[2] === 'h' ? 60 : 1) * MINUTE_MS;
}

/** @param {string} text */
function laneCount(text) {
  return /^[1-8]$/.test(text) ? Number(text) : usage(`--at-once ${text}: must be a number from 1 to 8`);
}

/** @param {ReturnType<typeof options>} options */
function chosenStages({ only, long, part, half }) {
  if (half !== undefined && !HALVES.includes(half)) usage(`--half ${half}: must be ${HALVES.join(' or ')}`);
  const stages = [...new Set(only.flatMap((text) => stagesNamed(text, long)))].filter(
    (stage) => stage.half === (half ?? stage.half),
  );
  if (stages.length === 0) usage(`no stage's name contains ${only.join(' or ')}`);
  const [, first = 0, parts = 0] = /^(\d+)\/(\d+)$/.exec(part)?.map(Number) ?? [];
  if (first < 1 || first > parts) usage(`--part ${part}: must be K/N, with K from 1 to N`);
  if (first > stages.length)
    usage(`--part ${part}: K must be at most ${stages.length}, the number of stages`);
  return stages.filter((_, at) => at % parts === first - 1);
}

/** @param {number} ms */
const secondsSince = (ms) => Math.round((performance.now() - ms) / 1000);

/**
 * @param {Unit} unit
 * @param {number} lane
 */
async function runUnit(unit, lane) {
  const { stage, seed } = unit;
  const startedMs = performance.now();
  const log = logOf(unit);
  const node = stage.half === 'dashboard' ? shippedNode : process.execPath;
  console.log(`== ${stage.name}: started with ${node}, writes to ${log}`);
  const env = {
    ...environmentWithNode(node),
    // With `CI`, a stage would repeat a failed test by itself, and the summary could not name it.
    CI: undefined,
    // As in `npm test`, unit tests import the build, which is several times faster than the source.
    VIVARIUM_BUILT: '1',
    VIVARIUM_TEST_SCALE: '1',
    TEST_LONG_TIMEOUTS: '1',
    TEST_PORT_PART: stage.runsAlone ? '1/1' : `${lane}/${lanes}`,
    ...stage.environment?.(seed),
  };
  const output = openSync(log, 'a');
  const code = await run(node, stage.arguments(seed), { env, stdio: ['ignore', output, output] });
  closeSync(output);
  if (isStopped()) return;
  const seconds = secondsSince(startedMs);
  console.log(`== ${stage.name}: exit code ${code} after ${seconds} s`);
  if (code !== 0) console.log(readFileSync(log, 'utf8').split('\n').slice(-TAIL_LINES).join('\n'));
  if (currentTree() === tree)
    addResult({ stage: stage.name, isGate: stage.isGate, seed, commit, tree, seconds, code });
  else {
    console.error(
      'release-check: the checkout has changed, so the running stages do not count. Call it again.',
    );
    hasCheckoutChanged = true;
    process.exitCode = 1;
  }
}

/** @type {Map<string, string[] | null>} */
const changesByTree = new Map();

/**
 * Whether no file that can affect the stage has changed since it passed.
 * @param {Stage} stage
 * @param {Result} pass
 */
function isUpToDate(stage, pass) {
  const tested = pass.tree ?? pass.commit;
  if (!changesByTree.has(tested)) changesByTree.set(tested, changedPaths(tested, tree));
  return changesByTree.get(tested)?.every((path) => !isAffected(stage, path)) ?? false;
}

/** @param {Stage[]} stages */
function getTitle(stages) {
  /** @param {Stage[]} all */
  const areChosen = (all) => all.length === stages.length && all.every((stage) => stages.includes(stage));
  if (areChosen(GATE_STAGES)) return 'gate';
  const half = HALVES.find((name) => areChosen(GATE_STAGES.filter((stage) => stage.half === name)));
  return half === undefined ? SELECTION : `${half}'s half`;
}

/** @param {Stage[]} stages */
function exitWithSummary(stages) {
  const all = readResults();
  const results = dropOutdated(stages, all, isUpToDate);
  console.log(`\nCommit ${commit}`);
  for (const stage of stages) {
    const isOutdated = isComplete(stage, all) && !isComplete(stage, results);
    if (isOutdated)
      console.log(`- ${stage.name}: must run again, because files have changed since it passed`);
    else console.log(describeStage(stage, results).join('\n'));
  }
  const complete = stages.filter((stage) => isComplete(stage, results));
  const failed = stages.filter((stage) => failuresOf(stage, results).length > 0);
  console.log(`${complete.length} of ${stages.length} stages are complete, ${failed.length} failed`);
  const { code, text } = getVerdict(stages, results, commit, getTitle(stages));
  console.log(text);
  process.exit(values.list && failed.length === 0 ? 0 : (process.exitCode ?? code));
}

let hasCheckoutChanged = false;
const isStopped = () => isInterrupted || hasCheckoutChanged;
const values = options();
if (values.help) {
  console.log(HELP);
  process.exit(0);
}
const limitMs = durationMs(values.for);
const lanes = laneCount(values['at-once']);
const startedMs = performance.now();
const commit = currentCommit();
const tree = currentTree();
const earlier = values.since === undefined ? [] : commitsFrom(values.since);
if (earlier === null) usage(`--since ${values.since}: must be the current commit or one of its ancestors`);
const wanted = chosenStages(values);
if (values.restart) forgetResults();
if (values.list) exitWithSummary(wanted);
await ensureInstalled();
await ensureBuilt();
// Stages that run side by side cannot each install it, because apt-get allows only one process.
await testBrowser();
const needsShippedNode = wanted.some(({ half }) => half === 'dashboard');
const shippedNode = needsShippedNode ? await findNode(SHIPPED_NODE) : process.execPath;
const isOver = () => isStopped() || performance.now() - startedMs > limitMs;
const kept = dropOutdated(
  wanted,
  readResults(),
  (stage, pass) => earlier.includes(pass.commit) || isUpToDate(stage, pass),
);
await runInLanes(openUnits(wanted, kept), lanes, runUnit, isOver);
console.log(`\nThis call took ${secondsSince(startedMs)} s.`);
exitWithSummary(wanted);
