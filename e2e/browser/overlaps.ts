import type { Page } from '@playwright/test';

/**
 * Returns the pairs of overlapping labels in the Overview's drawing. Slanted labels are compared as rotated
 * rectangles. Waits until the drawing fills its container, whose size can change whenever a text changes.
 */
export function overlappingNames(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const isDrawn = (): boolean => {
      const drawing = document.querySelector('[data-plants] svg[role=group]');
      const frame = drawing?.parentElement;
      if (!drawing || !frame) return false;
      const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(frame);
      const width = frame.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
      const height = frame.clientHeight - Number.parseFloat(paddingTop) - Number.parseFloat(paddingBottom);
      const box = drawing.getBoundingClientRect();
      return Math.abs(box.width - width) <= 1 && Math.abs(box.height - height) <= 1;
    };
    while (!isDrawn()) await new Promise(requestAnimationFrame);
    interface Box {
      readonly text: string;
      readonly corners: readonly DOMPoint[];
    }
    const ofSvg = (text: SVGTextElement): Box => {
      const { x, y, width, height } = text.getBBox();
      const matrix = text.getScreenCTM() as DOMMatrix;
      // The box of a line includes room for accents and descenders, which may touch the next line.
      const [top, bottom] = [y + height * 0.2, y + height * 0.85];
      const corners = [
        [x, top],
        [x + width, top],
        [x + width, bottom],
        [x, bottom],
      ].map(([cx, cy]) => new DOMPoint(cx, cy).matrixTransform(matrix));
      return { text: text.textContent, corners };
    };
    const ofHtml = (element: Element): Box => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const { left, right, top, bottom } = range.getBoundingClientRect();
      const { clientWidth, scrollWidth } = element;
      // Clip a truncated name at the right edge of its element.
      const end = scrollWidth > clientWidth ? element.getBoundingClientRect().right : right;
      const corners = [
        [left, top],
        [end, top],
        [end, bottom],
        [left, bottom],
      ].map(([cx, cy]) => new DOMPoint(cx, cy));
      return { text: element.textContent, corners };
    };
    /** Whether two boxes do not overlap. They are apart if a line along one side of either box separates them. */
    const areApart = (a: Box, b: Box): boolean =>
      [a, b].some(({ corners }) =>
        corners.some((from, at) => {
          const to = corners[(at + 1) % corners.length] as DOMPoint;
          const [nx, ny] = [to.y - from.y, from.x - to.x];
          const along = (box: Box) => box.corners.map(({ x, y }) => x * nx + y * ny);
          const [ofA, ofB] = [along(a), along(b)];
          return Math.max(...ofA) <= Math.min(...ofB) + 0.5 || Math.max(...ofB) <= Math.min(...ofA) + 0.5;
        }),
      );
    const boxes = [
      ...[...document.querySelectorAll<SVGTextElement>('[data-plants] svg text')].map(ofSvg),
      ...[...document.querySelectorAll('[data-plants] [data-tag] b')].map(ofHtml),
    ];
    return boxes.flatMap((a, at) =>
      boxes.slice(at + 1).flatMap((b) => (areApart(a, b) ? [] : [`${a.text} / ${b.text}`])),
    );
  });
}
