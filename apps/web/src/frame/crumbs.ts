import { nameOf, visible } from '../shared/path.ts';

/** Estimated widths in the breadcrumbs, px: one character, and a segment's padding plus its slash. */
const LETTER_PX = 7.3;
const AROUND_PX = 16;
/** Minimum width of a breadcrumb, px, so that it is easy to click. */
const NAME_PX = 24 + 8;

/** Returns the trailing entries of `lineage` whose names fit into `widthPx`; always at least the last one. */
export function lastSteps(lineage: readonly string[], widthPx: number): readonly string[] {
  let left = widthPx;
  const from = lineage.findLastIndex((step) => {
    left -= Math.max(NAME_PX, AROUND_PX + LETTER_PX * [...visible(nameOf(step))].length);
    return left < 0;
  });
  return lineage.slice(Math.min(from + 1, lineage.length - 1));
}
