import { setTimeout as delay } from 'node:timers/promises';
import { freePort } from '../../harness/index.ts';
import { summarize } from '../figures.ts';
import { residentKiB } from '../process-memory.ts';
import { Fleet } from './fleet.ts';
import type { Outcomes } from './outcome.ts';
import { cpuSeconds } from './stage.ts';
import { TeamProcess } from './team-process.ts';

const SMALL = 50;
const LARGE = 100;
/** Delay before measuring, ms. It skips the first scan of each tree, which begins 30 s after the start. */
const SETTLE_MS = 60_000;
const SAMPLE_EVERY_MS = 5_000;
const SCRAPES = 200;
const RATIO_MAX = { cpu: 0.67, memory: 1.2, growth: 1.1 };

interface Cost {
  readonly cpuSecondsPerMinute: number;
  readonly residentMiB: number;
}

const FIGURES = [
  { name: 'CPU time', key: 'cpuSecondsPerMinute', unit: 's a minute', ratioMax: RATIO_MAX.cpu },
  { name: 'resident memory', key: 'residentMiB', unit: 'MiB', ratioMax: RATIO_MAX.memory },
] as const;

/**
 * Measures `vivarium serve` with 50 and with 100 busy ensembles, and the checkout `against` with 100, while nobody has a
 * page open. The processes are measured at the same time, so they see the same load.
 */
export async function measureFleet(
  lastsMs: number,
  against: string | undefined,
  outcomes: Outcomes,
): Promise<void> {
  const fleet = new Fleet();
  const teams: TeamProcess[] = [];
  const start = async (size: number, checkout?: string): Promise<TeamProcess> => {
    const team = new TeamProcess(fleet.addresses.slice(0, size), checkout, '', await freePort());
    teams.push(team);
    await team.started();
    return team;
  };
  try {
    await fleet.growTo(LARGE);
    const small = await start(SMALL);
    const large = await start(LARGE);
    const other = against === undefined ? null : await start(LARGE, against);
    await delay(SETTLE_MS);
    const costs = await Promise.all([
      costOf(small, lastsMs),
      costOf(large, lastsMs),
      other && costOf(other, lastsMs),
    ]);
    report(...costs, outcomes);
    await measureScrapes(other === null ? [large] : [large, other], outcomes);
  } finally {
    for (const team of teams) await team.stop();
    await fleet.close();
  }
}

async function costOf({ pid }: TeamProcess, lastsMs: number): Promise<Cost> {
  const cpuBefore = cpuSeconds(pid);
  const beganMs = performance.now();
  const samples: number[] = [];
  while (performance.now() - beganMs < lastsMs) {
    await delay(SAMPLE_EVERY_MS);
    samples.push(residentKiB(pid) / 1_024);
  }
  const minutes = (performance.now() - beganMs) / 60_000;
  return {
    cpuSecondsPerMinute: (cpuSeconds(pid) - cpuBefore) / minutes,
    residentMiB: summarize(samples).median,
  };
}

/** Scrapes the servers in turn, and reports the median time and the size of each one's response. */
async function measureScrapes(teams: readonly TeamProcess[], outcomes: Outcomes): Promise<void> {
  const results = teams.map(({ metricsUrl }) => ({ metricsUrl, timesMs: [] as number[], text: '' }));
  for (let round = 0; round < SCRAPES; round += 1) {
    for (const result of results) {
      const beganMs = performance.now();
      result.text = await (await fetch(result.metricsUrl)).text();
      result.timesMs.push(performance.now() - beganMs);
    }
  }
  const figures = results.map(({ timesMs, text }) => {
    const samples = text.match(/^vivarium/gm)?.length;
    return `${summarize(timesMs).median.toFixed(1)} ms for ${samples} samples in ${Math.round(text.length / 1_000)} kB`;
  });
  outcomes.add({
    name: `one scrape of ${LARGE} ensembles`,
    reach: '',
    figure: figures.join(' against '),
    isReached: null,
  });
}

function report(small: Cost, large: Cost, other: Cost | null, outcomes: Outcomes): void {
  for (const { name, key, unit, ratioMax } of FIGURES) {
    const text = (cost: Cost): string => `${cost[key].toFixed(1)} ${unit}`;
    const ratio = other === null ? null : large[key] / other[key];
    outcomes.add({
      name: `${LARGE} busy ensembles, ${name}`,
      reach: ratio === null ? '' : `<= ${ratioMax}`,
      figure: other === null ? text(large) : `${ratio?.toFixed(2)}: ${text(large)} against ${text(other)}`,
      isReached: ratio === null ? null : ratio <= ratioMax,
    });
    const growth = large[key] / LARGE / (small[key] / SMALL);
    outcomes.add({
      name: `${name} per ensemble at ${LARGE} compared with ${SMALL}`,
      reach: `<= ${RATIO_MAX.growth}`,
      figure: `${growth.toFixed(2)}: ${text(small)} for ${SMALL}`,
      isReached: growth <= RATIO_MAX.growth,
    });
  }
}
