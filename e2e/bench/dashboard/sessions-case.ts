import type { Locator, Page, Request } from 'playwright';
import { type Outcomes, quantile, spread } from './outcome.ts';
import type { Stage } from './stage.ts';

const GOAL_MS = 300;
const OPEN_AT_ONCE = 100;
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

/** Returns the time from a click to the first paint with an element that matches `selector`, ms. */
async function clickToPaint(page: Page, target: Locator, selector: string): Promise<number> {
  const painted = page.evaluate(`meter.painted(${JSON.stringify(selector)})`);
  await target.click();
  return ((await painted) as number) - ((await page.evaluate('meter.pressedAtMs()')) as number);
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
  const firstMs: number[] = [];
  const groupMs: number[] = [];
  let bytes = 0;
  for (let at = 0; at < sizes.repetitions; at += 1) {
    // The dashboard reads ahead once `mntr` has counted the sessions, which were opened only a moment ago.
    const ahead = stage.context.waitForEvent('requestfinished', isList);
    const [page] = await Promise.all([stage.tree('/zookeeper'), ahead]);
    await page.waitForLoadState('networkidle');
    const list = page.waitForEvent('requestfinished', isList);
    firstMs.push(await clickToPaint(page, page.locator('nav a[href$="/sessions"]').first(), ROW));
    bytes = Math.max(bytes, (await (await list).sizes()).responseBodySize);
    const heading = page.locator(`${LARGEST_GROUP} [aria-expanded=false]`);
    groupMs.push(await clickToPaint(page, heading, `${LARGEST_GROUP} > :nth-child(${OPENED_ROWS})`));
    await page.close();
  }
  const name = `${sizes.sessions.toLocaleString('en-US')} sessions`;
  const addTime = (what: string, times: readonly number[]) =>
    outcomes.add({
      name: `${name}, ${what}`,
      reach: `<= ${GOAL_MS} ms`,
      figure: spread(times),
      isReached: quantile(times, 0.5) <= GOAL_MS,
    });
  addTime('click to first rows, first visit after the read-ahead', firstMs.slice(0, 1));
  addTime('click to first rows', firstMs.length > 1 ? firstMs.slice(1) : firstMs);
  addTime('open the largest group', groupMs);
  const figure = `${(bytes / 1e6).toFixed(2)} MB`;
  outcomes.add({ name: `${name}, bytes on the wire`, reach: '', figure, isReached: null });
}
