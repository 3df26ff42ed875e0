import { setTimeout as delay } from 'node:timers/promises';
import type { Page, Request } from 'playwright';
import { createFrame } from '../load/requests.ts';
import { fillSeen } from './activity-case.ts';
import { FRAME_MS_MAX, framesText, ms, type Outcomes, quantile, spread } from './outcome.ts';
import { clickToPaint, type Meter, type Stage } from './stage.ts';

const SCROLL_MS = 4_000;
const ELEMENTS_MAX = 3_000;
const FIRST_ROWS_MS = 300;
const SLOW_ROWS_MS = 1_000;
const VALUE_BYTES = 1_000_000;
const VALUE_MS = 300;
const JSON_MS = 500;
const KEY_MS = 50;
const KEYS = 'typed into a large value';
const KEY_PAUSE_MS = 150;
/**
 * Maximum ratio of transferred bytes to the size of the znode's data. Sending the data once in base64 gives 1.33, so
 * this limit detects data that is sent twice.
 */
const TWICE = 1.8;
const PIXEL_MS = 100;
const PIXEL_PAUSE_MS = 60;

export interface TreeSizes {
  readonly children: number;
  readonly manyChildren: number;
  readonly repetitions: number;
  readonly pixels: number;
}

export const rowOf = (path: string): string => `[role=treeitem][data-path=${JSON.stringify(path)}]`;

/** Measures the time from a click on a closed folder to the paint of its first rows. */
async function openFolder(page: Page, path: string): Promise<number> {
  const row = page.locator(rowOf(path));
  await row.waitFor();
  const toggle = row.locator('> [aria-hidden=true]').first();
  const painted = page.evaluate(`meter.painted(${JSON.stringify(`[role=treeitem][data-path^="${path}/"]`)})`);
  await toggle.click();
  const paintedAtMs = (await painted) as number;
  return paintedAtMs - ((await page.evaluate('meter.pressedAtMs()')) as number);
}

async function framesWhile(page: Page, act: () => Promise<unknown>): Promise<Meter> {
  await page.evaluate('meter.startFrames()');
  await act();
  return (await page.evaluate('meter.stopFrames()')) as Meter;
}

export async function measureChildren(stage: Stage, sizes: TreeSizes, outcomes: Outcomes): Promise<void> {
  for (const [path, count, mostMs] of [
    ['/children', sizes.children, FIRST_ROWS_MS],
    ['/more-children', sizes.manyChildren, SLOW_ROWS_MS],
  ] as const) {
    await stage.create(path);
    await fillSeen(stage, path, count);
    const times: number[] = [];
    const gapsMs: number[] = [];
    let elements = 0;
    for (let at = 0; at < sizes.repetitions; at += 1) {
      const page = await stage.tree('/');
      times.push(await openFolder(page, path));
      const { gapsMs: gaps } = await framesWhile(page, () => page.evaluate(`meter.scroll(${SCROLL_MS})`));
      gapsMs.push(...gaps);
      elements = Math.max(elements, (await page.evaluate('meter.elements()')) as number);
      await page.close();
    }
    const name = `open ${count.toLocaleString('en-US')} children`;
    outcomes.add({
      name: `${name}, click to first rows`,
      reach: `<= ${ms(mostMs)}`,
      figure: spread(times),
      isReached: quantile(times, 0.5) <= mostMs,
    });
    outcomes.add({
      name: `${name}, elements`,
      reach: `<= ${ELEMENTS_MAX.toLocaleString('en-US')}`,
      figure: elements.toLocaleString('en-US'),
      isReached: elements <= ELEMENTS_MAX,
    });
    outcomes.add({
      name: `${name}, scrolling`,
      reach: 'no frame > 50 ms (p99)',
      figure: framesText(gapsMs),
      isReached: quantile(gapsMs, 0.99) <= FRAME_MS_MAX,
    });
  }
}

/** Measures the time from another client's write to the paint of its row. */
export async function measurePixels(stage: Stage, sizes: TreeSizes, outcomes: Outcomes): Promise<void> {
  await stage.create('/pixels');
  await stage.create('/pixels/first');
  const page = await stage.tree('/');
  await openFolder(page, '/pixels');
  await page.evaluate(`meter.noteRows('/pixels')`);
  const writer = await stage.writer(1);
  const sent = new Map<string, number>();
  for (let at = 0; at < sizes.pixels; at += 1) {
    // Use descending names, so that each new row appears above the existing ones and is visible without scrolling.
    const path = `/pixels/a${String(sizes.pixels - at).padStart(6, '0')}`;
    sent.set(path, performance.timeOrigin + performance.now());
    await writer.ask(createFrame(path, null));
    await delay(PIXEL_PAUSE_MS);
  }
  await page.evaluate(`meter.painted(${JSON.stringify(rowOf([...sent.keys()].at(-1) as string))})`);
  const times: number[] = [];
  for (const [path, sentAtMs] of sent) {
    const drawnAtMs = (await page.evaluate(`meter.drawnAtMs(${JSON.stringify(path)})`)) as number | null;
    if (drawnAtMs !== null && drawnAtMs > 0) times.push(drawnAtMs - sentAtMs);
  }
  writer.destroy();
  await page.close();
  const p95 = quantile(times, 0.95);
  outcomes.add({
    name: "another client's change, sent to its pixel, p95",
    reach: `<= ${PIXEL_MS} ms`,
    figure: `${ms(p95)}, median ${ms(quantile(times, 0.5))}, ${times.length} of ${sizes.pixels} drawn`,
    isReached: p95 <= PIXEL_MS && times.length === sizes.pixels,
  });
}

/**
 * Measures the time from a click on a znode with 1 MiB of data to the paint of its text, and how often the data was
 * transferred.
 */
export async function measureValue(stage: Stage, sizes: TreeSizes, outcomes: Outcomes): Promise<void> {
  const line = 'a line of a large value\n';
  await stage.create('/value', Buffer.from(line.repeat(VALUE_BYTES / line.length + 1).slice(0, VALUE_BYTES)));
  const times: number[] = [];
  const wire: number[] = [];
  for (let at = 0; at < sizes.repetitions; at += 1) {
    const page = await stage.tree('/zookeeper');
    await page.locator(rowOf('/value')).waitFor();
    await page.waitForLoadState('networkidle');
    const requests: Request[] = [];
    page.on('request', (request) => {
      if (/\/api\/c\/[^/]+\/tree\//.test(request.url())) requests.push(request);
    });
    const selector = '#editor, .cm-line, [data-testid=hex]';
    const painted = page.evaluate(`meter.painted(${JSON.stringify(selector)}, 'a line of')`);
    await page.locator(rowOf('/value')).click();
    const paintedAtMs = (await painted) as number;
    times.push(paintedAtMs - ((await page.evaluate('meter.pressedAtMs()')) as number));
    // Leave time for a second transfer of the data, which would be a fault.
    await page.waitForTimeout(500);
    const transfers = await Promise.all(requests.map((request) => request.sizes()));
    wire.push(transfers.reduce((sum, { responseBodySize }) => sum + responseBodySize, 0));
    await page.close();
  }
  const most = Math.max(...wire);
  outcomes.add({
    name: 'open a 1 MB value, click to first paint',
    reach: `<= ${VALUE_MS} ms`,
    figure: spread(times),
    isReached: quantile(times, 0.5) <= VALUE_MS,
  });
  outcomes.add({
    name: 'open a 1 MB value, bytes on the wire',
    reach: 'once',
    figure: `${(most / 1e6).toFixed(2)} MB`,
    isReached: most >= VALUE_BYTES && most < TWICE * VALUE_BYTES,
  });
}

/** Types into a string of the open JSON. Returns the time from each key to the paint of its character. */
async function typeKeys(page: Page): Promise<number[]> {
  await page.locator('.cm-line').nth(2).click();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
  await page.evaluate(
    `addEventListener('keydown', (event) => (window.keyAtMs = performance.timeOrigin + event.timeStamp), true)`,
  );
  const times: number[] = [];
  for (const [at, key] of [...KEYS].entries()) {
    await delay(KEY_PAUSE_MS);
    const line = `    "state": "active${KEYS.slice(0, at + 1)}"`;
    const took = page.evaluate(
      `meter.painted('.cm-line', ${JSON.stringify(line)}).then((atMs) => atMs - keyAtMs)`,
    );
    await page.keyboard.type(key);
    times.push((await took) as number);
  }
  return times;
}

/** Returns 1 MB of JSON in one line. */
export function largeJson(): Buffer {
  const replica = (at: number): string =>
    `"core_node${100_000 + at}":{"state":"active","type":"NRT","range":[0,7]}`;
  const replicas = Array.from({ length: VALUE_BYTES / (replica(0).length + 1) }, (_, at) => replica(at));
  return Buffer.from(`{${replicas.join()}}`);
}

export const FORMATTED_LINE = '    "state": "active"';

/** Measures the time from a click on 1 MB of JSON in one line to the paint of its formatted text, and typing in it. */
export async function measureJson(stage: Stage, sizes: TreeSizes, outcomes: Outcomes): Promise<void> {
  await stage.create('/json', largeJson());
  const keys: number[] = [];
  const times: number[] = [];
  for (let at = 0; at < sizes.repetitions; at += 1) {
    const page = await stage.tree('/zookeeper');
    await page.locator(rowOf('/json')).waitFor();
    await page.waitForLoadState('networkidle');
    times.push(await clickToPaint(page, page.locator(rowOf('/json')), '.cm-line', FORMATTED_LINE));
    keys.push(...(await typeKeys(page)));
    await page.close();
  }
  outcomes.add({
    name: 'open 1 MB of JSON, click to formatted text',
    reach: `<= ${JSON_MS} ms`,
    figure: spread(times),
    isReached: quantile(times, 0.5) <= JSON_MS,
  });
  outcomes.add({
    name: 'type into 1 MB of JSON, key to its character, p95',
    reach: `<= ${KEY_MS} ms`,
    figure: `${ms(quantile(keys, 0.95))}, median ${ms(quantile(keys, 0.5))}, ${keys.length} keys`,
    isReached: quantile(keys, 0.95) <= KEY_MS,
  });
}
