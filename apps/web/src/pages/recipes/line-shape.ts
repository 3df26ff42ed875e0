/** Height of a row, px. The rows and the arrows drawn beside them share this value. */
export const ROW_PX = 54;
export const GUTTER_PX = 64;
/** X coordinate of the centre of the leaf-shaped icon that represents each row's ephemeral node, px. */
export const LEAF_PX = 42;
const ROOM_PX = 15;

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly d: string;
  readonly head: string;
  readonly isSeen: boolean;
}

interface Waiter {
  readonly path: string;
  readonly watches: string | null;
  readonly watchesHow: 'inferred' | 'observed' | null;
}

export function middleOf(row: number): number {
  return row * ROW_PX + ROW_PX / 2;
}

/**
 * Returns an arrow from each client to the node that it watches: straight if that node is in the adjacent row,
 * otherwise curved. There is no arrow if the watched node is not in `rows`.
 */
export function arrowsOf(rows: readonly Waiter[]): Arrow[] {
  const at = new Map(rows.map(({ path }, row) => [path, row]));
  return rows.flatMap(({ path, watches, watchesHow }, row) => {
    const target = watches === null ? undefined : at.get(watches);
    if (watches === null || target === undefined || target === row) return [];
    const far = Math.abs(row - target);
    const isSeen = watchesHow === 'observed';
    if (far === 1) {
      const [fromY, toY] = [middleOf(row) - ROOM_PX, middleOf(target) + ROOM_PX];
      const d = `M${LEAF_PX} ${fromY}V${toY}`;
      const head = `M${LEAF_PX} ${toY - 4}l-4 7h8z`;
      return [{ from: path, to: watches, d, head, isSeen }];
    }
    const bowPx = Math.min(LEAF_PX - 6, 14 + 6 * far);
    const [fromY, toY] = [middleOf(row), middleOf(target)];
    const x = LEAF_PX - 11;
    const bend = (2 * bowPx) / 3 + 8;
    const d = `M${x} ${fromY}C${x - bend} ${fromY} ${x - bend} ${toY} ${x} ${toY}`;
    return [{ from: path, to: watches, d, head: `M${x + 4} ${toY}l-7 -4v8z`, isSeen }];
  });
}
