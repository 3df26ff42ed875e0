import { setTimeout as delay } from 'node:timers/promises';
import type { ConnectionView } from '@vivarium/contract';
import { createFrame, setFrame } from '../load/requests.ts';
import { ms, type Outcomes, spread } from './outcome.ts';
import type { Stage } from './stage.ts';

const TOP = '/past';
const KEYS = 10_000;
const DATA_BYTES = 100;
const AT_ONCE = 10_000;
const OPEN_MS = 3_000;
const LOOK_MS = 100;
const LOOKS_MAX = 600;

const keyPath = (at: number): string => `${TOP}/k${String(at % KEYS).padStart(4, '0')}`;

/**
 * Measures how long the Tree page takes to show the tree at past zxids, spread over a log of `transactions` entries.
 * Each past tree is loaded from disk once.
 */
export async function measurePast(
  stage: Stage,
  transactions: number,
  repetitions: number,
  outcomes: Outcomes,
): Promise<void> {
  await stage.create(TOP);
  const client = await stage.vivarium.client();
  const writer = await stage.writer(AT_ONCE);
  const moments: number[] = [];
  let at = 0;
  const data = Buffer.alloc(DATA_BYTES, 120);
  const write = () => {
    const path = keyPath(at);
    at += 1;
    return at <= KEYS ? createFrame(path, data) : setFrame(path, data);
  };
  while (at < transactions) {
    writer.send(AT_ONCE, write);
    await writer.idle();
    // Let the dashboard catch up. If it lagged far, the leader would disconnect it and its history would have a gap.
    await client.sync('/');
    await untilSeen(stage, client.lastZxid);
    if (at < (moments.length + 0.5) * (transactions / repetitions)) continue;
    moments.push(client.lastZxid);
  }
  writer.destroy();
  await client.close();
  const times: number[] = [];
  for (const zxid of moments) {
    const page = await stage.tree(TOP);
    await page.locator(`[data-path="${TOP}"]`).waitFor();
    const row = `[data-since][data-path="${TOP}"]`;
    times.push(
      (await page.evaluate(`(async () => {
      const startedMs = performance.timeOrigin + performance.now();
      const painted = meter.painted(${JSON.stringify(row)});
      history.pushState(null, '', location.pathname + '?path=${TOP}&at=0x${zxid.toString(16)}');
      dispatchEvent(new PopStateEvent('popstate'));
      return (await painted) - startedMs;
    })()`)) as number,
    );
    await page.close();
  }
  outcomes.add({
    name: `${transactions.toLocaleString('en-US')} transactions in the log, the tree at an old one`,
    reach: `<= ${ms(OPEN_MS)}`,
    figure: spread(times),
    isReached: Math.max(...times) <= OPEN_MS,
  });
}

/** Waits until the dashboard, as a ZooKeeper observer, has received this zxid. Throws after a minute. */
async function untilSeen({ vivarium }: Stage, zxid: number): Promise<void> {
  for (let tries = 0; tries < LOOKS_MAX; tries += 1) {
    const headers = { cookie: vivarium.cookieHeader(), origin: vivarium.origin };
    const answer = await fetch(`${vivarium.origin}/api/connections`, { headers });
    const { replica } = (await answer.json()) as ConnectionView;
    if (replica !== null && Number(replica.zxid) >= zxid) return;
    await delay(LOOK_MS);
  }
  throw new Error('the tap does not follow the ensemble');
}
