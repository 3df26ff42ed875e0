import type { FoundRecipe, RecipeKind } from '@vivarium/contract';
import { PageHeading } from '../../shared/ui/layout/page-heading.tsx';
import type { RecipeTranslate } from './en.ts';

export interface HeadingProps {
  readonly kind: RecipeKind;
  readonly recipes: readonly FoundRecipe[];
  /** Whether only a part of the tree was scanned. */
  readonly isPartial: boolean;
  readonly tRecipe: RecipeTranslate;
}

/** Summarises all recipes of a kind, such as how many locks are held and how many clients wait. */
export function Heading({ kind, recipes, isPartial, tRecipe }: HeadingProps) {
  const summaries = recipes.flatMap(({ summary }) => (summary === undefined ? [] : [summary]));
  const isIncomplete = kind !== 'configuration' && summaries.length < recipes.length;
  if (recipes.length === 0 || isIncomplete) return <PageHeading />;
  const total = recipes.length;
  const taken = summaries.filter(({ by }) => by !== null).length;
  const waiting = summaries.reduce((sum, each) => sum + each.waiting, 0);
  const n = kind === 'lock' || kind === 'election' ? taken : waiting;
  return (
    <PageHeading
      answer={
        <>
          {tRecipe(`heading.${kind}`, { n, total })}
          {kind === 'lock' ? tRecipe('heading.waiting', { n: waiting }) : null}
        </>
      }
      tools={isPartial ? <span className="label">{tRecipe('heading.partial')}</span> : null}
    />
  );
}
