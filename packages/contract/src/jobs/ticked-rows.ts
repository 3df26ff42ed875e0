import type { PlanRow } from './plan.ts';
import type { PlanTicks } from './plan-ticks.ts';

export type TickableRow = Pick<PlanRow, 'op' | 'path' | 'movedTo'>;

/** Returns the test whether a row is ticked. The page and the job both decide by it. */
export function tickedBy({ subtrees = [], znodes = [], deletes }: PlanTicks): (row: TickableRow) => boolean {
  const below = new Map(subtrees.map(({ path, isTicked }) => [path, isTicked]));
  const own = new Map(znodes.map(({ path, isTicked }) => [path, isTicked]));
  const needed = new Set(
    [...subtrees, ...znodes].flatMap(({ path, isTicked }) => (isTicked ? upFrom(path) : [])),
  );
  const retained = new Set(subtrees.flatMap(({ path, isTicked }) => (isTicked ? [] : upFrom(path))));
  return (row) => {
    const path = row.movedTo ?? row.path;
    const mark = below.get(upFrom(path).find((up) => below.has(up)) ?? '');
    const isMarked = mark ?? true;
    switch (row.op) {
      case 'create':
        return isMarked || needed.has(path);
      case 'counter':
        return own.get(path) ?? (isMarked || needed.has(path));
      case 'change':
        return own.get(path) ?? isMarked;
      case 'delete':
        return (mark ?? deletes ?? true) && !retained.has(path);
      case 'none':
        return false;
    }
  };
}

/** Ticks or unticks a row. A znode that is created or deleted takes its descendants with it. */
export function withTick(
  { subtrees = [], znodes = [], ...defaults }: PlanTicks,
  row: TickableRow,
  isTicked: boolean,
): PlanTicks {
  const mark = { path: row.movedTo ?? row.path, isTicked };
  if (row.op === 'change' || row.op === 'counter')
    return { ...defaults, subtrees, znodes: [...znodes.filter(({ path }) => path !== mark.path), mark] };
  const isOutside = ({ path }: typeof mark): boolean => !upFrom(path).includes(mark.path);
  return { ...defaults, subtrees: [...subtrees.filter(isOutside), mark], znodes: znodes.filter(isOutside) };
}

/** Returns a path and its ancestors, nearest first. */
function upFrom(path: string): string[] {
  const all: string[] = [];
  for (let end = path.length; end > 1; end = path.lastIndexOf('/', end - 1)) all.push(path.slice(0, end));
  return [...all, '/'];
}
