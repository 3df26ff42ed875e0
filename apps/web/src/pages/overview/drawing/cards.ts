import type { OutlineView, RecognisedApplication } from '@vivarium/contract';
import { isWithin, parentOf } from '../../../shared/path.ts';
import { type Description, type Subtree, treeProblemOf } from '../describe.ts';
import type { TreeProblem } from '../tree-problem.ts';

/** The state that the drawing shows at the root of an application. */
export interface Card extends Description {
  readonly trouble: TreeProblem | null;
  readonly isClosed: boolean;
  readonly rows: number;
}

/** Returns the cards by path: one for each recognised application, and one for each other main subtree. */
export function cardsOf(
  { applications }: OutlineView,
  recognised: readonly RecognisedApplication[],
  troubles: readonly TreeProblem[],
  describe: (subtree: Subtree, among: readonly RecognisedApplication[]) => Description,
): Map<string, Card> {
  const isApart = (path: string) =>
    !recognised.some(({ root }) => isWithin(root, path) || isWithin(path, root));
  // An application that is alone in a main subtree is shown there, in line with the other cards.
  const placeOf = (root: string): string =>
    applications.find(({ path, children }) => children === 1 && path === parentOf(root))?.path ?? root;
  const subtrees: Subtree[] = [
    ...recognised.map(({ root }) => ({ path: placeOf(root), recipe: null, znodes: null, isClosed: false })),
    ...applications.filter(({ path, children, isClosed }) => isApart(path) && (children > 0 || isClosed)),
  ];
  return new Map(
    subtrees.map((subtree) => {
      const { path, isClosed } = subtree;
      const own = recognised.filter(({ root }) => placeOf(root) === path);
      const description = describe(subtree, own);
      const problem = treeProblemOf(troubles, path, description);
      return [
        path,
        {
          ...description,
          trouble: problem,
          isClosed,
          rows: isClosed || own.some(({ facts }) => facts.kind !== 'group') ? 3 : 2,
        },
      ];
    }),
  );
}
