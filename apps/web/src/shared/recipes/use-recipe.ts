import { useQuery } from '@tanstack/react-query';
import type { Fault, FollowedRecipe, RecipeKind, RecipeView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { shownRecipeQuery } from '../api/recipes.ts';
import { faultOf } from '../http/fault.ts';
import { useFollowedQuery } from '../stores/followed-query.ts';
import type { StreamSession } from '../stores/session.ts';
import { useTree } from '../stores/tree-context.ts';
import { usePastMoment } from '../url/past-moment.ts';

export interface RecipeQueryState {
  readonly view: RecipeView | null;
  readonly fault: Fault | null;
  /** The node was deleted while it was displayed; `view` is its last known state. */
  readonly isGone: boolean;
}

/** All recipes that the page subscribes to. The server expects the complete list with each update. */
const followed = new Map<symbol, FollowedRecipe>();

/** Subscribes to live updates of a recipe. Returns a function that unsubscribes. */
function follow(session: StreamSession, recipe: FollowedRecipe): () => void {
  const own = Symbol(recipe.path);
  const subscribe = () => session.setTopics({ recipes: [...followed.values()] });
  followed.set(own, recipe);
  subscribe();
  return () => {
    followed.delete(own);
    subscribe();
  };
}

/**
 * Returns the state of the recipe at a path, live or at the past time that the page shows. Subscribes to live updates
 * while the component is mounted.
 */
export function useRecipe(path: string | null, as: RecipeKind | null): RecipeQueryState {
  const { session } = useTree();
  const at = usePastMoment()?.at ?? null;
  const query = shownRecipeQuery(path, as, at);
  const { data = null, error } = useQuery(query);
  const isLive = path !== null && at === null;
  useFollowedQuery(query, {
    update: (change) =>
      isLive && change.kind === 'recipe' && change.recipe.path === path && change.recipe.as === as
        ? change.recipe
        : undefined,
  });
  useEffect(() => (isLive ? follow(session, { path, as }) : undefined), [isLive, session, path, as]);
  const isEmpty = data?.facts.kind === 'none';
  const [lastSeen, setLastSeen] = useState<RecipeView | null>(null);
  if (!isEmpty && lastSeen !== data) setLastSeen(data);
  const isGone = isEmpty && lastSeen !== null;
  return { view: isGone ? lastSeen : data, fault: error && faultOf(error), isGone };
}
