import { setTimeout as delay } from 'node:timers/promises';
import type { HealthView } from '@vivarium/contract';
import { MINUTE_MS } from '@vivarium/timeline';
import { quantile } from '../../bench/dashboard/outcome.ts';
import { type Dashboard, timeUntil } from '../../bench/watching/dashboard.ts';
import { Site, type Watcher } from '../../bench/watching/site.ts';
import { type WatchedTree, watchedTrees } from '../../bench/watching/trees.ts';
import { installApacheVersion, vivariumCommand } from '../../harness/index.ts';
import { busyTree, keepBusy } from './busy-tree.ts';
import { type Census, HeapProbe } from './heap-probe.ts';

const GROWTH_MAX_MIB_PER_MINUTE = 0.01;
const READS_MAX_PER_MINUTE = 20;
const WRITES_MIN_PER_SECOND = 245;
const SCRAPE_MS = 2_000;
/** In each such period, the connection is cut once, as an election does, and a page is opened once. */
const PERIOD_MINUTES = 10;
/** Work in progress only adds to a sample, so the least of several is closest to what stays. */
const SAMPLES_PER_MINUTE = 4;
const KINDS_SHOWN = 10;

type Print = (line: string) => void;

/** Watches 200,000 znodes at rest for a twelfth of `minutes`, and then busy for `minutes`. Returns whether all is well. */
export async function soakMemory(version: string, minutes: number, print: Print): Promise<boolean> {
  const kafka = watchedTrees(1).find(({ kind }) => kind === 'kafka') as WatchedTree;
  let isWell = true;
  const judge = (holds: boolean, text: string): void => {
    print(`${holds ? 'ok' : 'FAILED'}: ${text}`);
    isWell &&= holds;
  };
  const probe = new HeapProbe();
  await installApacheVersion(version);
  await Site.during(version, 1, async (site) => {
    await site.processes.fill(busyTree(kafka));
    print(`${await site.processes.client().getAllChildrenNumber('/')} znodes on Apache ${version}`);
    const watcher = await site.watch(kafka, SCRAPE_MS, [...probe.flags, ...vivariumCommand.args]);
    const restMinutes = Math.floor(minutes / 12);
    if (restMinutes > 0) {
      await timeUntil(async () => (await watcher.dashboard.metric('vivarium_healthy')) !== undefined);
      await delay(MINUTE_MS / 2);
      watcher.tally.reset();
      await delay(restMinutes * MINUTE_MS);
      const { reads } = watcher.tally;
      judge(reads < READS_MAX_PER_MINUTE * restMinutes, `${reads} reads in ${restMinutes} min at rest`);
    }
    const end = new AbortController();
    const [writes, { heaps, atHalf }] = await Promise.all([
      keepBusy(site.processes, kafka, end.signal),
      liveHeaps(watcher, probe, minutes, print).finally(() => end.abort()),
    ]);
    const rate = Math.round(writes / minutes / 60);
    judge(rate >= WRITES_MIN_PER_SECOND, `${rate} writes a second for ${minutes} min`);
    const secondHalf = heaps.slice(minutes / 2);
    const grown = new Map(
      [...(await probe.census(Number(watcher.dashboard.pid)))]
        .map(([kind, mib]) => [kind, mib - (atHalf.get(kind) ?? 0)] as const)
        .sort(([, a], [, b]) => b - a),
    );
    for (const [kind, mib] of [...grown].slice(0, KINDS_SHOWN))
      print(`grown by ${mib.toFixed(3)} MiB in the second half: ${kind}`);
    // V8 keeps optimizing rarely called functions for hours, which is no leak.
    const codeGrowth = (grown.get('code') ?? 0) / secondHalf.length;
    print(`V8's code and feedback changed by ${codeGrowth.toFixed(4)} MiB a minute in the second half`);
    const growth = growthOf(secondHalf) - codeGrowth;
    judge(
      growth < GROWTH_MAX_MIB_PER_MINUTE,
      `the rest of the live heap changed by ${growth.toFixed(4)} MiB a minute in the second half`,
    );
  });
  return isWell;
}

/** Returns the least live heap of each minute in MiB, and what it holds when the second half begins. */
async function liveHeaps(
  { dashboard, gate, tally }: Watcher,
  probe: HeapProbe,
  minutes: number,
  print: Print,
): Promise<{ heaps: number[]; atHalf: Census }> {
  const startedMs = performance.now();
  const heaps: number[] = [];
  let atHalf: Census = new Map();
  for (let minute = 1; minute <= minutes; minute += 1) {
    if (heaps.length === Math.floor(minutes / 2)) atHalf = await probe.census(Number(dashboard.pid));
    const isCut = minute % PERIOD_MINUTES === 3;
    tally.reset();
    if (isCut) {
      gate.hold();
      await delay(SCRAPE_MS);
      gate.open();
    }
    if (minute % PERIOD_MINUTES === 6) await Promise.all([dashboard.health(), dashboard.open()]);
    const doubts: string[][] = [];
    let heap = Number.POSITIVE_INFINITY;
    for (let left = SAMPLES_PER_MINUTE - 1; left >= 0; left -= 1) {
      const endMs = startedMs + (minute - left / SAMPLES_PER_MINUTE) * MINUTE_MS;
      // On a slow machine, skip samples rather than scrapes.
      if (left > 0 && performance.now() > endMs) continue;
      doubts.push(...(await doubtsUntil(dashboard, endMs)));
      heap = Math.min(heap, await probe.liveMiB(Number(dashboard.pid)));
    }
    heaps.push(heap);
    print(
      `minute ${minute}${isCut ? ' (cut)' : ''}: live heap ${heap.toFixed(2)} MiB, resident ${dashboard.residentMiB} MiB, ` +
        `${tally.reads} reads, ${doubts.length} scrapes not healthy ${[...new Set(doubts.flat())].join(' ')}`,
    );
  }
  return { heaps, atHalf };
}

/** Returns the rules that were open or had a finding, for each scrape at which `vivarium_healthy` was not 1. */
async function doubtsUntil(dashboard: Dashboard, endMs: number): Promise<string[][]> {
  const rulesOf = ({ findings, unchecked }: HealthView): string[] =>
    [
      ...findings.filter(({ level }) => level !== 'advice'),
      ...unchecked.filter(({ isPending }) => isPending),
    ].map(({ rule }) => rule);
  const doubts: string[][] = [];
  for (; performance.now() < endMs; await delay(SCRAPE_MS))
    if ((await dashboard.metric('vivarium_healthy')) !== '1') doubts.push(rulesOf(await dashboard.health()));
  return doubts;
}

/** Compares the medians of the first and the last third, because a sample includes the work in progress. */
function growthOf(heaps: readonly number[]): number {
  const third = Math.ceil(heaps.length / 3);
  return (quantile(heaps.slice(-third), 0.5) - quantile(heaps.slice(0, third), 0.5)) / (heaps.length - third);
}
