// `npm run release-check`: runs tests that take too long for CI. It stops when its time limit is reached, and the next
// call continues from there.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { describeStage, failuresOf, isComplete, nextStage } from './steps/release-progress.mjs';
import { missingFor, STAGES } from './steps/release-stages.mjs';
import { addResult, commitsFrom, currentCommit, forgetResults, readResults } from './steps/release-state.mjs';
import { node } from './steps/run.mjs';

const HELP = `Runs the checks that are too long for CI: planted bugs with fresh seeds, seed ranges of the simulator, storms of hostile frames,
faults on real processes. It can be stopped at any time and resumes where it stopped. Units that failed run again first, with the same seeds.
  --for 60m      stop after so many minutes (m) or hours (h); the unit that runs is finished first
  --only TEXT    only stages whose name contains this; may be given more than once
  --since REV    count the results of this commit and of later ones; default: only those of the current commit
  --restart      forget the results of all earlier calls
  --list         the stages and how far they are, and nothing else
Exit codes: 0 nothing failed (complete or not), 1 something failed, 2 usage.`;
const SEED_MAX = 2 ** 30;
const MINUTE_MS = 60_000;
const UNITS_MS = { m: MINUTE_MS, h: 60 * MINUTE_MS };

function usage(message) {
  console.error(`release-check: ${message}\n\n${HELP}`);
  process.exit(2);
}

function options() {
  try {
    return parseArgs({
      options: {
        for: { type: 'string' },
        only: { type: 'string', multiple: true, default: [] },
        since: { type: 'string' },
        restart: { type: 'boolean', default: false },
        list: { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    }).values;
  } catch (error) {
    return usage(error.message);
  }
}

function durationMs(text) {
  if (text === undefined) return Number.POSITIVE_INFINITY;
  const match = /^(\d+)([mh])$/.exec(text);
  if (match === null) usage(`--for takes minutes or hours such as 60m, not "${text}"`);
  return Number(match[1]) * UNITS_MS[match[2]];
}

async function runUnit(stage, seed) {
  const startedMs = performance.now();
  console.log(`\n== ${stage.name}${stage.seeds === 0 ? '' : `, seeds from ${seed}`}`);
  // As in `npm test`, unit tests import the build, which is several times faster than the source.
  const env = { ...process.env, VIVARIUM_BUILT: '1', ...stage.environment?.(seed) };
  const code = await node(stage.arguments(seed), { env });
  if (interrupted) return;
  const seconds = Math.round((performance.now() - startedMs) / 1000);
  console.log(`== exit code ${code} after ${seconds} s`);
  addResult({ stage: stage.name, seed, commit, seconds, code });
}

/** Yields the units that have failed, and then new ones until each stage has all its units. */
function* unitsToRun(stages) {
  for (const stage of stages)
    for (const { seed } of failuresOf(stage, readResults(commits))) yield [stage, seed];
  const next = () => nextStage(stages, readResults(commits));
  for (let stage = next(); stage !== undefined; stage = next()) yield [stage, randomInt(SEED_MAX)];
}

function exitWithSummary(stages) {
  const results = readResults(commits);
  console.log(`\nCommit ${commit}`);
  for (const stage of stages) {
    const missing = missingFor(stage);
    console.log(missing === null ? describeStage(stage, results).join('\n') : `- ${stage.name}: ${missing}`);
  }
  const complete = stages.filter((stage) => isComplete(stage, results));
  const failed = stages.filter((stage) => failuresOf(stage, results).length > 0);
  console.log(`${complete.length} of ${stages.length} stages are complete, ${failed.length} failed`);
  process.exit(failed.length === 0 ? 0 : 1);
}

let interrupted = false;
const values = options();
if (values.help) {
  console.log(HELP);
  process.exit(0);
}
const limitMs = durationMs(values.for);
const startedMs = performance.now();
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.on(signal, () => {
    interrupted = true;
  });
}
const commit = currentCommit();
const earlier = values.since === undefined ? [] : commitsFrom(values.since);
if (earlier === null) usage(`--since ${values.since}: must be the current commit or one of its ancestors`);
const commits = [commit, ...earlier];
const wanted = STAGES.filter(
  ({ name }) => values.only.length === 0 || values.only.some((each) => name.includes(each)),
);
if (wanted.length === 0) usage(`no stage's name contains ${values.only.join(' or ')}`);
if (values.restart) forgetResults();
if (values.list) exitWithSummary(wanted);
await ensureInstalled();
await ensureBuilt();
for (const [stage, seed] of unitsToRun(wanted.filter((each) => missingFor(each) === null))) {
  if (interrupted || performance.now() - startedMs > limitMs) break;
  await runUnit(stage, seed);
}
exitWithSummary(wanted);
