import type { Outcomes } from './outcome.ts';
import { ms } from './outcome.ts';
import { metered, type Stage } from './stage.ts';

const RENDER_MS = 2_000;

/** Opens a fresh page. Returns the time until all members were drawn, and the causes shown for unhealthy members. */
async function openPage(
  stage: Stage,
  isAsWanted: (causes: readonly string[]) => boolean,
): Promise<{ tookMs: number; causes: string[] }> {
  // Retry with a new page until the dashboard has noticed the outage and the page shows the expected causes.
  for (;;) {
    const context = await metered(stage.browser);
    const page = await context.newPage();
    const startedMs = performance.timeOrigin + performance.now();
    await stage.vivarium.open(page, '/c/local/ensemble');
    const last = `[data-testid^="member-card-"]:nth-of-type(${stage.ensemble.members.length})`;
    const paintedAtMs = (await page.evaluate(`meter.painted(${JSON.stringify(last)})`)) as number;
    const causes = await page.getByTestId('cause').allInnerTexts();
    await context.close();
    if (isAsWanted(causes)) return { tookMs: paintedAtMs - startedMs, causes };
  }
}

/**
 * Measures how fast the page renders with one member hung, then with one, two and all members killed. The members are
 * not restarted afterwards.
 */
export async function measureOutages(stage: Stage, outcomes: Outcomes): Promise<void> {
  const { members } = stage.ensemble;
  const add = async (name: string, unwell: number, reason: RegExp): Promise<void> => {
    const isNamed = (cause: string): boolean => reason.test(cause);
    const { tookMs, causes } = await openPage(stage, (all) => all.filter(isNamed).length >= unwell);
    outcomes.add({
      name: `${name}: the page is drawn, each member with its reason`,
      reach: `<= ${ms(RENDER_MS)}`,
      figure: `${ms(tookMs)}; ${causes.join(' / ')}`,
      isReached: tookMs <= RENDER_MS,
    });
  };
  members[0]!.server.pause();
  await add('one member hung', 1, /./);
  members[0]!.server.resume();
  for (const [at, name] of ['one member down', 'two members down', 'all members down'].entries()) {
    await members[at]!.server.kill();
    await add(name, at + 1, /nothing is listening/);
  }
}
