import { expect, type Locator, type Page } from '@playwright/test';

/** An element, with a point of the screen at which it is on top. */
export interface Control {
  readonly x: number;
  readonly y: number;
  readonly label: string;
  /** The name of the znode in whose table row the element is; empty elsewhere. */
  readonly row: string;
}

/** Waits until a match is on screen and not covered, and returns all such matches. Does not scroll. */
export async function visibleControls(targets: Locator): Promise<Control[]> {
  let controls: Control[] = [];
  const count = async (): Promise<number> => {
    controls = await targets.evaluateAll(locate);
    return controls.length;
  };
  await expect.poll(count, { message: `${targets} is visible`, intervals: [30, 100] }).toBeGreaterThan(0);
  return controls;
}

function locate(elements: Element[]): Control[] {
  return elements.flatMap((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const y = Math.round(top + height / 2);
    const x = [0.5, 0.1, 0.9]
      .map((share) => Math.round(left + share * width))
      .find((each) => element.contains(document.elementFromPoint(each, y)));
    const { child, result = '' } = element.closest('tr')?.dataset ?? {};
    const label = element.ariaLabel || element.textContent || element.getAttribute('title') || '';
    return x === undefined ? [] : { x, y, label, row: child ?? result.replace(/.*\//, '') };
  });
}

/** Holds the button at screen coordinates. Unlike `Locator.click`, this misses if the layout moves meanwhile. */
export async function pressOn(target: Locator, holdMs = 80): Promise<void> {
  const { x, y } = (await visibleControls(target))[0]!;
  await target.page().mouse.click(x, y, { delay: holdMs });
}

/** Opens a znode with Ctrl+K. */
export async function jumpTo(page: Page, path: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(`${path}\n`);
}
