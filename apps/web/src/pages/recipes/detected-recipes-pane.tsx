import { Link, useNavigate } from '@tanstack/react-router';
import type { FoundRecipe, RecipeConfidence } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { KIND_OF, type RecipePageName } from '../../shared/recipes/recipe-kinds.ts';
import type { DetectedRecipes } from '../../shared/recipes/use-detected-recipes.ts';
import { WrappingPath } from '../../shared/ui/links.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './recipes.module.css';

export interface DetectedRecipesPaneProps {
  readonly page: RecipePageName;
  readonly found: DetectedRecipes;
  /** Recipes of the kind that this page shows, such as locks, in display order. */
  readonly recipes: readonly FoundRecipe[];
  readonly shown: string | null;
  readonly children: ReactNode;
  readonly tRecipe: RecipeTranslate;
}

/** Lists detected recipes with their confidence, beside the selected one. */
export function DetectedRecipesPane({
  page,
  found,
  recipes,
  shown,
  tRecipe,
  children,
}: DetectedRecipesPaneProps) {
  const navigate = useNavigate();
  const { list, fault } = found;
  const linkTo = ({ path }: FoundRecipe) =>
    ({
      to: '/c/$conn/recipes/$kind',
      params: { conn: currentEnsemble, kind: page },
      search: { path },
    }) as const;
  return (
    <Pane title={tRecipe('found.title')} caption={tRecipe('found.caption')} className={css.found}>
      {list === null && fault !== null ? null : (
        <Table
          label={tRecipe('found.title')}
          rows={list === null ? undefined : recipes}
          rowKey={({ path }) => path}
          current={shown}
          className={css.foundList}
          loading={tRecipe('found.looking')}
          manual="recipes"
          empty={<strong>{tRecipe(`none.${KIND_OF[page]}`)}</strong>}
          onOpen={(recipe) => void navigate(linkTo(recipe))}
          columns={[
            {
              head: tRecipe('column.path'),
              value: ({ path }) => path,
              title: ({ path }) => escapeInvisible(path),
              variant: 'mono',
              fit: 'wrap',
              cell: (recipe) => (
                <Link {...linkTo(recipe)}>
                  <WrappingPath path={recipe.path} charsMax={46} />
                </Link>
              ),
            },
            page !== 'config' && {
              head: tRecipe('column.size'),
              value: ({ size }) => size,
              cell: ({ size }) => formatCount(size),
              variant: 'number',
            },
            {
              head: tRecipe('column.confidence'),
              cell: ({ confidence }) => <Confidence confidence={confidence} tRecipe={tRecipe} />,
            },
          ]}
        />
      )}
      {children}
    </Pane>
  );
}

/** Shows how confident the detection of a recipe is, as text and as one to three bars. */
export function Confidence({
  confidence,
  tRecipe,
}: {
  confidence: RecipeConfidence;
  tRecipe: RecipeTranslate;
}) {
  const level = { certain: 3, likely: 2, possible: 1, told: 3 }[confidence];
  return (
    <span className={`label ${css.confidence}`}>
      <svg width="14" height="10" viewBox="0 0 14 10" aria-hidden="true">
        {[1, 2, 3].map((stroke) => (
          <path
            key={stroke}
            d={`M${stroke * 4 - 2} 9v-${stroke * 3 - 1}`}
            className={css.stroke}
            data-on={stroke <= level}
          />
        ))}
      </svg>
      {tRecipe(`confidence.${confidence}`)}
    </span>
  );
}
