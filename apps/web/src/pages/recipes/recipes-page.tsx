import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { type RecipeKind, withSummary } from '@vivarium/contract';
import { useState } from 'react';
import { usePresentDemo } from '../../shared/demo/demo-store.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { KIND_OF, recipePageOf, SCENARIO_OF } from '../../shared/recipes/recipe-kinds.ts';
import { useDetectedRecipes } from '../../shared/recipes/use-detected-recipes.ts';
import { useRecipe } from '../../shared/recipes/use-recipe.ts';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import type { RecipeSearch } from '../../shared/url/page-search.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import { AllPane } from './all-pane.tsx';
import { DetectedRecipesPane } from './detected-recipes-pane.tsx';
import { type RecipeTranslate, useRecipeTexts } from './en.ts';
import { Finder } from './finder.tsx';
import { Heading } from './heading.tsx';
import { inOrder } from './in-order.ts';
import { RecipePane } from './recipe-pane.tsx';
import css from './recipes.module.css';
import { ScenarioPane } from './scenario-pane.tsx';

/**
 * If there are at most this many recipes, the page shows the first recipe's details by default, in addition to the
 * table that compares them all.
 */
const FEW_RECIPES = 5;

/** Lists recipes of one kind and shows the selected one. */
export function RecipesPage() {
  const t = useTranslate();
  const tRecipe = useRecipeTexts();
  const params = useParams({ strict: false });
  const page = recipePageOf(params.kind);
  const kind = KIND_OF[page];
  usePageTitle(t(`nav.${page}`));
  const search: RecipeSearch = useSearch({ from: '/c/$conn/recipes/$kind', shouldThrow: false }) ?? {};
  const navigate = useNavigate();
  const detected = useDetectedRecipes();
  const [typed, setTyped] = useState('');
  const isPast = usePastMoment() !== null;
  const hasDemo = usePresentDemo() !== null && !isPast;
  const listed = inOrder(detected.list?.recipes ?? [], kind);
  const isCompared = search.path === undefined && listed.length > 1;
  // If there are only a few recipes, select the first one in `listed` by default. Do not use the first row of the
  // comparison table, because that table is re-sorted whenever a lock holder or leader changes.
  const path = search.path ?? (listed.length <= FEW_RECIPES ? listed[0]?.path : undefined) ?? null;
  const as = search.as ?? null;
  const followed = useRecipe(path, as);
  // The list is only polled. Merge in the live state of the selected recipe, so that list and details agree.
  const recipes = listed.map((recipe) => withSummary(recipe, followed.isGone ? null : followed.view));
  const go = (next: RecipeSearch, replace = false) =>
    void navigate({
      to: '/c/$conn/recipes/$kind',
      params: { conn: currentEnsemble, kind: page },
      search: next,
      replace,
    });
  const treat = (next: RecipeKind | null) =>
    go({ ...(path === null ? {} : { path }), ...(next === null ? {} : { as: next }) }, true);
  const finder = (
    <Finder
      text={typed}
      onText={setTyped}
      found={detected}
      onPoint={(next) => go({ path: next })}
      tRecipe={tRecipe}
    />
  );
  return (
    <>
      {isPast ? null : (
        <Heading kind={kind} recipes={search.path === undefined ? recipes : []} tRecipe={tRecipe} />
      )}
      <div className={`page ${css.page}`}>
        <div className={`column ${css.side}`}>
          {isCompared ? null : (
            <DetectedRecipesPane
              page={page}
              found={detected}
              recipes={recipes}
              shown={path}
              tRecipe={tRecipe}
            >
              {finder}
            </DetectedRecipesPane>
          )}
          {hasDemo ? (
            <ScenarioPane key={page} scenario={SCENARIO_OF[kind]} onShow={(next) => go({ path: next })} />
          ) : null}
        </div>
        <div className={`column ${css.main}`}>
          {isCompared && detected.list !== null ? (
            <AllPane
              page={page}
              kind={kind}
              recipes={recipes}
              atMs={detected.list.atMs}
              shown={path}
              tRecipe={tRecipe}
            >
              {finder}
            </AllPane>
          ) : null}
          {path === null && !isCompared ? (
            <Pane title={tRecipe(`kind.${kind}`)} className={css.recipe}>
              {detected.list === null ? (
                <p className={`note ${css.wait}`}>
                  {tRecipe(detected.fault === null ? 'found.looking' : 'found.unread')}
                </p>
              ) : (
                <LooksLike kind={kind} tRecipe={tRecipe} />
              )}
            </Pane>
          ) : null}
          {path === null ? null : (
            <RecipePane
              path={path}
              kind={kind}
              as={as}
              followed={followed}
              onTreat={treat}
              tRecipe={tRecipe}
            />
          )}
        </div>
      </div>
    </>
  );
}

/** Shown if no recipe of this kind is detected. Explains what the page would show and what the znodes look like. */
function LooksLike({ kind, tRecipe }: { readonly kind: RecipeKind; readonly tRecipe: RecipeTranslate }) {
  return (
    <div className={`note ${css.looks}`}>
      <p className="caption">{tRecipe(`shows.${kind}`)}</p>
      <p>{tRecipe(`looks.${kind}`)}</p>
      <pre className="mono">{tRecipe(`sample.${kind}`)}</pre>
    </div>
  );
}
