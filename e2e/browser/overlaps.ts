import type { Locator, Page } from '@playwright/test';

/** Locates a branch of the Overview's drawing by its path. */
export function branchAt(page: Page, path: string): Locator {
  return page.locator(`[role=treeitem][data-id="${path}"]`);
}

/** Returns the pairs of overlapping labels in the Overview's drawing, once it is no wider than its pane. */
export function overlappingNames(page: Page): Promise<string[]> {
  return page.getByRole('tree').evaluate(async (tree) => {
    for (let frame = 0; frame < 3 || tree.scrollWidth > tree.clientWidth + 1; frame += 1)
      await new Promise(requestAnimationFrame);
    const labels = [...tree.querySelectorAll('[role=treeitem]')];
    const overlap = (a: DOMRect, b: DOMRect): boolean =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return labels.flatMap((a, at) =>
      labels
        .slice(at + 1)
        .filter((b) => overlap(a.getBoundingClientRect(), b.getBoundingClientRect()))
        .map((b) => `${a.textContent} / ${b.textContent}`),
    );
  });
}
