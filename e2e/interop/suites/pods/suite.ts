import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { EnsembleView } from '@vivarium/contract';
import { installApacheVersion } from '../../../harness/index.ts';
import { whyNoNamespaces } from '../../../harness/network.ts';
import { StatefulSet } from '../../../harness/stateful-set.ts';
import { isRelease } from '../../form.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { checkDoctor, checkStatus } from './commands.ts';
import { EVENTS, type EventName, type Step } from './events.ts';
import { expectSettled, falseStatements, recordsSince, type Truth } from './statements.ts';
import { PATIENCE_MS, WAYS, Watcher, type Way } from './watcher.ts';

const LASTING_MS = isRelease ? 40_000 : 0;
const SAMPLE_MS = 500;
const WRITE_MS = 200;

interface Table {
  readonly name: string;
  readonly settings: readonly string[];
  readonly ways: readonly Way[];
  readonly events: readonly EventName[];
}

const STOCK = { name: 'srvr', settings: ['4lw.commands.whitelist=srvr'] };
const WHOLE = { ways: Object.keys(WAYS) as Way[], events: Object.keys(EVENTS) as EventName[] };
const TABLES: readonly Table[] = isRelease
  ? [
      { ...WHOLE, ...STOCK },
      { ...WHOLE, name: 'srvr, mntr, ruok', settings: ['4lw.commands.whitelist=srvr, mntr, ruok'] },
      { ...WHOLE, name: 'reconfig', settings: ['reconfigEnabled=true'], events: ['pod replaced'] },
    ]
  : [
      {
        ...STOCK,
        ways: ['headless name', 'port-forward'],
        events: ['cut off from the leader', 'pod replaced'],
      },
    ];

/** Watches Apache's members in pods in several ways at once, and compares what is said with what happens. */
export const podsSuite: Suite = {
  name: 'pods',
  obstacle: whyNoNamespaces,
  async run(report) {
    await installApacheVersion('3.9.6');
    for (const table of TABLES)
      if (table.name === (process.env.VIVARIUM_SET_UP ?? table.name)) await runTable(report, table);
  },
};

interface Scene {
  readonly set: StatefulSet;
  readonly watchers: readonly Watcher[];
  /** Runs a check for each watcher, and prints what it returns. */
  readonly checkEach: (title: string, check: (watcher: Watcher) => Promise<unknown>) => Promise<unknown>;
}

async function runTable(report: SuiteReport, { name, settings, ways, events }: Table): Promise<void> {
  const set = await StatefulSet.start('apache-3.9.6', settings);
  const watchers: Watcher[] = [];
  const checkEach: Scene['checkEach'] = async (title, check) => {
    for (const watcher of watchers) {
      const cell = `${name} | ${title} | ${watcher.way}`;
      await report.check(cell, async () => {
        const result = await check(watcher);
        if (typeof result === 'string') report.note(`${cell}: ${result}`);
      });
    }
  };
  const scene = { set, watchers, checkEach };
  try {
    const { leader } = await set.untilLed();
    for (const way of ways) watchers.push(await Watcher.create(way, set, leader));
    await checkEach('status', async (one) => `${Math.round(await checkStatus(one, leader))} ms`);
    await Promise.all(watchers.map((one) => one.startDashboard()));
    let truth = await take(scene, 'at rest', {});
    for (const event of events) truth = await runEvent(scene, event, truth);
    if (!isRelease) return;
    await checkEach('doctor', (one) => checkDoctor(one, null));
    const missing = set.pods.find((pod) => pod !== leader)!;
    await set.delete(missing);
    const rest = await set.untilLed();
    await checkEach('status and doctor with a pod missing', async (one) => {
      await checkStatus(one, rest.leader);
      if (one.visible.includes(missing)) await checkDoctor(one, missing);
    });
  } finally {
    for (const watcher of watchers) await watcher.end();
    await set.end();
  }
}

/** Takes one step, and waits until the members and then the dashboards have settled. */
async function take({ set, watchers, checkEach }: Scene, title: string, step: Step): Promise<Truth> {
  const { act, cutOff = [], lasts } = step;
  await set.cutClientsFrom(cutOff);
  await act?.();
  for (const watcher of watchers) await watcher.renewTunnel(cutOff);
  if (lasts) await delay(LASTING_MS);
  const truth = { ...(await set.untilLed()), cutOff };
  await checkEach(title, (one) =>
    expect(() => expectSettled(one, truth)).toPass({ timeout: PATIENCE_MS, intervals: [SAMPLE_MS] }),
  );
  return truth;
}

async function runEvent(scene: Scene, event: EventName, before: Truth): Promise<Truth> {
  const { set, watchers, checkEach } = scene;
  const servers = set.pods.map(({ server }) => server);
  const views = new Map(watchers.map((one): [Watcher, EnsembleView[]] => [one, []]));
  const sample = () => Promise.all([...views].map(async ([one, list]) => list.push(await one.api.view())));
  await sample();
  const stopWriting = await startWriter(set);
  const stopSampling = repeat(SAMPLE_MS, sample);
  const truths = [before];
  let longestPauseMs: number;
  try {
    for (const [at, step] of EVENTS[event](set, before.leader).entries())
      truths.push(await take(scene, `${event}, step ${at + 1}`, step));
  } finally {
    [longestPauseMs] = await Promise.all([stopWriting(), stopSampling()]);
  }
  await sample();
  const stopped = new Set(set.pods.flatMap(({ sid, server }) => (servers.includes(server) ? [] : [sid])));
  const after = truths.at(-1)!;
  await checkEach(event, async (one) => {
    const seen = views.get(one)!;
    expect(falseStatements(seen, { truths, stopped, longestPauseMs })).toEqual([]);
    const records = recordsSince(seen[0]!, seen.at(-1)!).map(({ gapBoundsMs: gap, isUnobserved }) =>
      isUnobserved || gap === undefined ? 'not timed' : `${Math.round(gap.min)} to ${Math.round(gap.max)} ms`,
    );
    return `true; epochs +${after.epoch - before.epoch}, writer paused ${longestPauseMs} ms, records [${records.join(', ')}]`;
  });
  return after;
}

/** Writes past all cuts and without DNS. The returned function stops that, and returns the longest pause in ms. */
async function startWriter({ pods }: StatefulSet): Promise<() => Promise<number>> {
  const client = new ZooKeeper(pods.map(({ port }) => `127.0.0.1:${port}`).join(), {
    sessionTimeoutMs: 40_000,
  });
  await client.connect({ deadlineMs: PATIENCE_MS });
  let lastSentMs = performance.now();
  let longestMs = 0;
  const stop = repeat(WRITE_MS, async () => {
    const sentMs = performance.now();
    try {
      await client.setData('/', '');
      longestMs = Math.max(longestMs, performance.now() - lastSentMs);
      lastSentMs = sentMs;
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
    }
  });
  return async () => {
    await stop();
    await client.close();
    return Math.ceil(Math.max(longestMs, performance.now() - lastSentMs));
  };
}

/** Repeats `body` until the returned function is called, which rejects if `body` has failed. */
function repeat(pauseMs: number, body: () => Promise<unknown>): () => Promise<void> {
  let isOver = false;
  const loop = async (): Promise<void> => {
    for (; !isOver; await delay(pauseMs)) await body();
  };
  const ended = Promise.allSettled([loop()]);
  return async () => {
    isOver = true;
    const [result] = await ended;
    if (result.status === 'rejected') throw result.reason;
  };
}
