import { setTimeout as delay } from 'node:timers/promises';
import { ms, type Outcomes, quantile, spread } from './outcome.ts';
import type { Stage } from './stage.ts';

const ANSWER_MS = 500;
const LOOK_MS = 500;
const SEEN_WITHIN_MS = 120_000;
/**
 * Number of znodes to create before waiting for the dashboard, which receives transactions as an observer. If it fell
 * further behind, it would need a full snapshot.
 */
const BATCH = 50_000;

interface Page {
  readonly counts: { readonly writes: number };
  readonly entries: readonly unknown[];
}

/** Asks for the writes of the last day at and below a path. */
async function writesBelow({ vivarium }: Stage, path: string): Promise<Page> {
  const nowMs = Date.now();
  const query = new URLSearchParams({ from: String(nowMs - 86_400_000), to: String(nowMs + 1_000), path });
  const headers = { cookie: vivarium.cookieHeader(), origin: vivarium.origin };
  const answer = await fetch(`${vivarium.origin}/api/activity?${query}`, { headers });
  if (!answer.ok) throw new Error(`/api/activity: ${answer.status} ${await answer.text()}`);
  return (await answer.json()) as Page;
}

/** Creates children of a znode in batches. After each batch, waits until the dashboard has recorded the writes. */
export async function fillSeen(stage: Stage, parent: string, count: number): Promise<void> {
  for (let done = 0; done < count; done += BATCH) {
    await stage.fill(parent, Math.min(BATCH, count - done));
    const last = `${parent}-seen-${done}`;
    await stage.create(last);
    await untilSeen(stage, last);
  }
}

async function untilSeen(stage: Stage, path: string): Promise<void> {
  const endMs = performance.now() + SEEN_WITHIN_MS;
  while ((await writesBelow(stage, path)).entries.length === 0) {
    if (performance.now() > endMs) throw new Error(`the observer tap has not seen ${path}`);
    await delay(LOOK_MS);
  }
}

/** Measures how long the Activity page's query takes to find one znode's writes among all recorded transactions. */
export async function measureActivity(
  stage: Stage,
  txns: number,
  repetitions: number,
  outcomes: Outcomes,
): Promise<void> {
  await stage.create('/sought');
  // Wait until the dashboard has recorded the write, which happens slightly after the client gets its reply.
  await untilSeen(stage, '/sought');
  const took: number[] = [];
  for (let at = 0; at < repetitions; at += 1) {
    const startedMs = performance.now();
    await writesBelow(stage, '/sought');
    took.push(performance.now() - startedMs);
  }
  outcomes.add({
    name: `${txns.toLocaleString('en-US')} transactions, activity below a path`,
    reach: `<= ${ms(ANSWER_MS)}`,
    figure: spread(took),
    isReached: quantile(took, 0.5) <= ANSWER_MS,
  });
}
