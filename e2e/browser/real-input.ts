import { expect, type Locator, type Page } from '@playwright/test';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Returns a point at which the element is on top; null if it is covered or off screen. Does not scroll. */
export function visiblePoint(target: Locator): Promise<Point | null> {
  return target.evaluateAll(([element]) => {
    if (element === undefined) return null;
    const { left, top, width, height } = element.getBoundingClientRect();
    const points = [0.5, 0.1, 0.9].map((share) => ({ x: left + share * width, y: top + height / 2 }));
    return points.find(({ x, y }) => element.contains(document.elementFromPoint(x, y))) ?? null;
  });
}

/** Holds the button at screen coordinates. Unlike `Locator.click`, this misses if the layout moves meanwhile. */
export async function pressOn(target: Locator, holdMs = 80): Promise<void> {
  let point = await visiblePoint(target);
  if (point === null)
    await expect(async () => {
      point = await visiblePoint(target);
      expect(point, `a visible point of ${target}`).not.toBeNull();
    }).toPass({ timeout: 60_000, intervals: [30, 100] });
  await target.page().mouse.click(point!.x, point!.y, { delay: holdMs });
}

/** Opens a znode with Ctrl+K. */
export async function jumpTo(page: Page, path: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(`${path}\n`);
}
