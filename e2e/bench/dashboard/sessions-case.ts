import { setTimeout as delay } from 'node:timers/promises';
import type { Request } from 'playwright';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { type Outcomes, quantile, spread } from './outcome.ts';
import { clickToPaint, metered, type Stage } from './stage.ts';

const GOAL_MS = 300;
const OPEN_AT_ONCE = 100;
/** Times from the first paint of the menu to the click. The dashboard reads ahead meanwhile. */
const PAUSES_MS = [0, 3_000];
const LINK = 'nav a[href$="/sessions"]';
const ROW = 'tr[data-testid^=session-]';
const LARGEST_GROUP = '[data-testid=group-others]';
/**
 * Number of rendered rows at which a group of sessions counts as expanded. A collapsed group shows fewer rows at the
 * benchmark's screen size.
 */
const OPENED_ROWS = 100;

export interface SessionsSizes {
  readonly sessions: number;
  readonly repetitions: number;
}

const isList = (request: Request): boolean => request.url().endsWith('/sessions/page');

/** Returns the time to the first rows for a dashboard that has just started and a browser with an empty cache, ms. */
async function firstVisit({ ensemble, browser }: Stage, pauseMs: number): Promise<number> {
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  const context = await metered(browser);
  try {
    const page = await context.newPage();
    await vivarium.open(page, '/c/local');
    const link = page.locator(LINK).first();
    await link.waitFor();
    await delay(pauseMs);
    return await clickToPaint(page, link, ROW);
  } finally {
    await context.close();
    await vivarium.discard();
  }
}

/** Measures how long the Sessions page takes to show its first rows and to expand its largest group. */
export async function measureSessions(stage: Stage, sizes: SessionsSizes, outcomes: Outcomes): Promise<void> {
  const { generators, ensemble } = stage;
  const job = {
    kind: 'sessions' as const,
    ports: ensemble.members.map(({ server }) => server.port),
    sessions: sizes.sessions / generators.count,
    atOnce: OPEN_AT_ONCE,
    staysAlive: true,
  };
  await generators.run(Array.from({ length: generators.count }, () => job));
  const name = `${sizes.sessions.toLocaleString('en-US')} sessions`;
  const addTime = (what: string, times: readonly number[]) =>
    outcomes.add({
      name: `${name}, ${what}`,
      reach: `<= ${GOAL_MS} ms`,
      figure: spread(times),
      isReached: quantile(times, 0.5) <= GOAL_MS,
    });
  for (const pauseMs of PAUSES_MS) {
    const times: number[] = [];
    for (let at = 0; at < sizes.repetitions; at += 1) times.push(await firstVisit(stage, pauseMs));
    addTime(`click to first rows, first visit ${pauseMs / 1_000} s after the dashboard opens`, times);
  }
  const rowsMs: number[] = [];
  const groupMs: number[] = [];
  let bytes = 0;
  for (let at = 0; at < sizes.repetitions; at += 1) {
    const page = await stage.tree('/zookeeper');
    await page.waitForLoadState('networkidle');
    const list = page.waitForEvent('requestfinished', isList);
    rowsMs.push(await clickToPaint(page, page.locator(LINK).first(), ROW));
    bytes = Math.max(bytes, (await (await list).sizes()).responseBodySize);
    const rest = page.locator(LARGEST_GROUP).getByText(/^\d+ more$/);
    groupMs.push(await clickToPaint(page, rest, `${LARGEST_GROUP} > :nth-child(${OPENED_ROWS})`));
    await page.close();
  }
  addTime('click to first rows, first visit once the network is idle', rowsMs.slice(0, 1));
  addTime('click to first rows, later visits', rowsMs.slice(1));
  addTime('open the largest group', groupMs);
  const figure = `${(bytes / 1e6).toFixed(2)} MB`;
  outcomes.add({ name: `${name}, bytes on the wire`, reach: '', figure, isReached: null });
}
