import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { type RecipeKind, withSummary } from '@vivarium/contract';
import { usePresentDemo } from '../../shared/demo/demo-store.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { KIND_OF, recipePageOf, SCENARIO_OF } from '../../shared/recipes/recipe-kinds.ts';
import { useDetectedRecipes } from '../../shared/recipes/use-detected-recipes.ts';
import { useRecipe } from '../../shared/recipes/use-recipe.ts';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Panes } from '../../shared/ui/layout/pane.tsx';
import type { RecipeSearch } from '../../shared/url/page-search.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import { AllPane } from './all-pane.tsx';
import { useRecipeTexts } from './en.ts';
import { Finder } from './finder.tsx';
import { Heading } from './heading.tsx';
import { inOrder } from './in-order.ts';
import { RecipePane } from './recipe-pane.tsx';
import css from './recipes.module.css';
import { ScenarioPane } from './scenario-pane.tsx';
import { useDefaultRecipe } from './use-default-recipe.ts';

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
  const isPast = usePastMoment() !== null;
  const hasDemo = usePresentDemo() !== null && !isPast;
  const listed = inOrder(detected.list?.recipes ?? [], kind);
  const defaultPath = useDefaultRecipe(listed);
  const path = search.path ?? defaultPath;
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
  return (
    <>
      {isPast ? null : (
        <Heading
          kind={kind}
          recipes={recipes}
          isPartial={detected.list?.isPartial === true}
          tRecipe={tRecipe}
        />
      )}
      <Panes>
        <div className={css.top}>
          <AllPane
            kind={kind}
            detected={detected}
            recipes={recipes}
            shown={path}
            onSelect={(next) => go({ path: next })}
            tRecipe={tRecipe}
          >
            <Finder detected={detected} onPoint={(next) => go({ path: next })} tRecipe={tRecipe} />
          </AllPane>
          {hasDemo ? (
            <ScenarioPane key={page} scenario={SCENARIO_OF[kind]} onShow={(next) => go({ path: next })} />
          ) : null}
        </div>
        {path === null ? null : (
          <RecipePane path={path} kind={kind} as={as} followed={followed} onTreat={treat} tRecipe={tRecipe} />
        )}
      </Panes>
    </>
  );
}
