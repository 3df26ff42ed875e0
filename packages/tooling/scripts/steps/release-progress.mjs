// Derives from the results of the release check how far each stage is, and what runs next.

/** Returns the runs of each unit of a stage, oldest first. A unit is identified by its seed. */
function unitsOf(stage, results) {
  const units = new Map();
  for (const result of results.filter((each) => each.stage === stage.name))
    units.set(result.seed, [...(units.get(result.seed) ?? []), result]);
  return [...units.values()];
}

const hasFailed = (runs) => runs.at(-1).code !== 0;

export function failuresOf(stage, results) {
  return unitsOf(stage, results)
    .filter(hasFailed)
    .map((runs) => runs.at(-1));
}

export function isComplete(stage, results) {
  return unitsOf(stage, results).filter((runs) => !hasFailed(runs)).length >= stage.units;
}

/** Returns the least complete stage that lacks a unit, so that every stage gets its share however short the call is. */
export function nextStage(stages, results) {
  const open = stages
    .map((stage) => ({ stage, share: unitsOf(stage, results).length / stage.units }))
    .filter(({ share }) => share < 1);
  return open.sort((a, b) => a.share - b.share)[0]?.stage;
}

const shortName = (commit) => commit.replace(/^(\w{8})\w+/, '$1');

function* describeFailures(stage, runs) {
  const last = runs.at(-1);
  const failedAt = runs.filter(({ code }) => code !== 0).map(({ commit }) => commit);
  if (hasFailed(runs)) {
    const variables = Object.entries(stage.environment?.(last.seed) ?? {}).map((pair) => pair.join('='));
    const words = stage.arguments(last.seed).map((word) => (word.includes(' ') ? `'${word}'` : word));
    yield `exit code ${last.code}: ${[...variables, 'node', ...words].join(' ')}`;
  } else if (failedAt.includes(last.commit) && !last.commit.endsWith(' with changes'))
    yield `FLAKY: passed only when repeated at ${shortName(last.commit)}`;
  else if (failedAt.length > 0)
    yield `failed at ${shortName(failedAt.at(-1))}, passed at ${shortName(last.commit)}`;
}

/** Returns the lines of the summary for one stage: its result, time and commits, and each unit that ever failed. */
export function describeStage(stage, results) {
  const units = unitsOf(stage, results);
  if (units.length === 0) return [`- ${stage.name}: not run`];
  const latest = units.map((runs) => runs.at(-1));
  const passed = latest.filter(({ code }) => code === 0).length;
  const seconds = latest.reduce((sum, each) => sum + each.seconds, 0);
  const commits = [...new Set(latest.map(({ commit }) => shortName(commit)))];
  const counts = Object.entries(stage.counts).map(([what, count]) => `${what}: ${count * passed}`);
  return [
    `- ${stage.name}: ${passed} of ${stage.units} units passed, ${units.length - passed} failed, ` +
      `in ${seconds} s at ${commits.join(', ')}; ${counts.join(', ')}`,
    ...units.flatMap((runs) => [...describeFailures(stage, runs)]).map((line) => `    ${line}`),
  ];
}
