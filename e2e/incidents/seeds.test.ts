// @module-tag ci
// VIVARIUM_INCIDENT_SEEDS=A..B chooses the seeds, and VIVARIUM_TRACE=1 prints what happens in the ensemble.

import { expect, it } from 'vitest';
import { SimPrng } from '../../packages/sim/src/prng/prng.ts';
import { chooseSetUp } from '../../packages/sim/test/observer/set-up.ts';
import { inFullSight } from '../../packages/sim/test/observer/simulate-incident.ts';
import { outageFaults } from './check-outages.ts';
import { faultsOf, lastingPartOf } from './check-pages.ts';
import { type Pages, readPages } from './pages.ts';
import { randomScript } from './random-script.ts';
import { runScript } from './run-script.ts';

const [first = 1, last = first] = (process.env.VIVARIUM_INCIDENT_SEEDS ?? '1..7').split('..').map(Number);
/** These have found a fault, so they run by default too. */
const PINNED =
  process.env.VIVARIUM_INCIDENT_SEEDS === undefined
    ? [10, 11, 16, 20, 42, 62, 69, 96, 108, 138, 166, 226, 232, 242, 1005, 1008, 1148]
    : [];
const seeds = [...Array.from({ length: last - first + 1 }, (_, at) => first + at), ...PINNED];

it.each(seeds)('the pages and the alerts agree with each other and the facts for seed %i', async (seed) => {
  const prng = new SimPrng(seed);
  const setUp = { ...inFullSight(chooseSetUp(prng)), hasPublishedPorts: false, hasProbe: false };
  const script = randomScript(prng, setUp.voters);
  const looks: Pages[] = [];
  const earlier: string[] = [];
  let found: string[] = [];
  let nowMs = 0;
  await runScript(seed, setUp, script, async (dashboard, performance) => {
    nowMs = performance.stage.machine.wallMs();
    const pages = await readPages(dashboard, nowMs, 'any');
    looks.push(pages);
    earlier.push(...outageFaults(pages, dashboard, performance));
    found = faultsOf(pages, dashboard, performance);
  });
  const [beforeRestart, afterRestart] = looks.slice(-2) as [Pages, Pages];
  const course = JSON.stringify(
    {
      setUp,
      script: script.join('; '),
      ...lastingPartOf(afterRestart, afterRestart, nowMs),
      ended: undefined,
    },
    null,
    1,
  );
  expect([...new Set([...earlier, ...found])], course).toEqual([]);
  expect(afterRestart.activity.length).toBeGreaterThan(0);
  // A finding can reach its age limit between the two looks. A run without the last restart shows whether it does.
  let { findings } = beforeRestart;
  if (findings.some(({ id }) => afterRestart.findings.every((each) => each.id !== id)))
    await runScript(seed, setUp, script.toSpliced(-3, 2), async (dashboard) => {
      const lasting = dashboard.health.read();
      findings = beforeRestart.findings.filter(({ id }) => lasting.some((each) => each.id === id));
    });
  expect(lastingPartOf(afterRestart, beforeRestart, nowMs), course).toEqual(
    lastingPartOf({ ...beforeRestart, findings }, beforeRestart, nowMs),
  );
});
