import type { Fault, FollowedRecipe, RecipeKind, RecipeView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { fetchRecipe } from '../api/recipes.ts';
import { changes } from '../stores/changes.ts';
import type { Session } from '../stores/session.ts';
import { useTree } from '../stores/tree-context.ts';
import { usePastMoment } from '../url/past-moment.ts';
import { faultOf } from '../wire/fault.ts';

export interface Followed {
  readonly view: RecipeView | null;
  readonly fault: Fault | null;
  /** The node was deleted while it was displayed; `view` is its last known state. */
  readonly isGone: boolean;
}

/** All recipes that the page subscribes to. The server expects the complete list with each update. */
const followed = new Map<symbol, FollowedRecipe>();

/** Subscribes to live updates of a recipe. Returns a function that unsubscribes. */
function follow(session: Session, recipe: FollowedRecipe): () => void {
  const own = Symbol(recipe.path);
  const tell = () => session.look({ recipes: [...followed.values()] });
  followed.set(own, recipe);
  tell();
  return () => {
    followed.delete(own);
    tell();
  };
}

const NOTHING: Followed = { view: null, fault: null, isGone: false };

/**
 * Returns the state of the recipe at a path, live or at the past time that the page shows. Subscribes to live updates
 * while the component is mounted.
 */
export function useRecipe(path: string | null, as: RecipeKind | null): Followed {
  const { session } = useTree();
  const at = usePastMoment()?.at ?? null;
  const [state, setState] = useState(NOTHING);
  useEffect(() => {
    setState(NOTHING);
    if (path === null) return;
    const abort = new AbortController();
    const take = (view: RecipeView) =>
      setState((before) => {
        const isGone =
          view.facts.kind === 'none' && before.view !== null && before.view.facts.kind !== 'none';
        return isGone ? { ...before, isGone: true } : { view, fault: null, isGone: false };
      });
    const read = () => {
      fetchRecipe(path, as, at, abort.signal).then(take, (error: unknown) => {
        if (!abort.signal.aborted) setState((before) => ({ ...before, fault: faultOf(error) }));
      });
    };
    if (at !== null) {
      read();
      return () => abort.abort();
    }
    const stops = [
      changes.on('recipe', ({ recipe }) => {
        if (recipe.path === path && recipe.as === as) take(recipe);
      }),
      changes.onMissed(read),
    ];
    stops.push(follow(session, { path, as }));
    read();
    return () => {
      abort.abort();
      for (const stop of stops) stop();
    };
  }, [path, as, session, at]);
  return state;
}
