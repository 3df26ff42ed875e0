import type { RecipeReign } from '@vivarium/contract';

export interface ReignBand {
  readonly reign: RecipeReign;
  readonly forMs: number;
  /** Time without a leader before this leader took over, ms; 0 if the handover was immediate. */
  readonly emptyMs: number;
  readonly widthPx: number;
}

const NARROW_PX = 116;
const WIDE_PX = 320;
/** Gaps between leaders shorter than this are ignored as an artefact of the server's polling, ms. */
const AT_ONCE_MS = 400;

/**
 * Returns one bar per leader, oldest first. A bar's width grows logarithmically with the time as leader, so that the
 * bar of a short-lived leader is still readable.
 */
export function reignBands(lineage: readonly RecipeReign[], nowMs: number): ReignBand[] {
  return lineage.map((reign, index) => {
    const before = lineage[index - 1];
    const emptyMs = before === undefined || before.toMs === null ? 0 : reign.fromMs - before.toMs;
    const forMs = Math.max(0, (reign.toMs ?? nowMs) - reign.fromMs);
    const widthPx = Math.min(WIDE_PX, Math.round(NARROW_PX + 26 * Math.log2(1 + forMs / 30_000)));
    return { reign, forMs, emptyMs: emptyMs < AT_ONCE_MS ? 0 : emptyMs, widthPx };
  });
}
