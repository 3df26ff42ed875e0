import type { Mark } from './drawing.ts';

/**
 * Returns the path that an arrow key selects in the tree drawing; null if there is none. The drawing shows each main
 * subtree as a plant. Left and Right move to the root of the adjacent plant. Up and Down move along the branches of the
 * current plant.
 */
export function nextMark(marks: readonly Mark[], from: string, key: string): string | null {
  const at = marks.findIndex(({ path }) => path === from);
  const current = marks[at];
  if (current === undefined) return null;
  if (key === 'ArrowLeft' || key === 'ArrowRight') {
    const plants = [...new Set(marks.map(({ plant }) => plant))];
    return plants[plants.indexOf(current.plant) + (key === 'ArrowRight' ? 1 : -1)] ?? null;
  }
  if (key !== 'ArrowUp' && key !== 'ArrowDown') return null;
  // `marks` holds the selectable points of the tree drawing, branch by branch, with parents before their children.
  const branches = marks.filter(({ plant }) => plant === current.plant);
  return branches[branches.indexOf(current) + (key === 'ArrowUp' ? 1 : -1)]?.path ?? null;
}
