import type { RecipeKind, ScenarioId } from '@vivarium/contract';

/** Names of the recipe pages in their URLs. */
export const RECIPE_PAGES = ['locks', 'elections', 'queues', 'groups', 'config'] as const;
export type RecipePageName = (typeof RECIPE_PAGES)[number];

export const KIND_OF: Readonly<Record<RecipePageName, RecipeKind>> = {
  locks: 'lock',
  elections: 'election',
  queues: 'queue',
  groups: 'group',
  config: 'configuration',
};

export const PAGE_OF: Readonly<Record<RecipeKind, RecipePageName>> = {
  lock: 'locks',
  election: 'elections',
  queue: 'queues',
  group: 'groups',
  configuration: 'config',
};

/** Demo scenario for each kind of recipe. */
export const SCENARIO_OF: Readonly<Record<RecipeKind, ScenarioId>> = {
  lock: 'competingLock',
  election: 'masterElection',
  queue: 'workQueue',
  group: 'groupMembership',
  configuration: 'configurationBroadcast',
};

/** Returns the page for a name in the URL; the first page if the name is unknown. */
export function recipePageOf(text: string | undefined): RecipePageName {
  return RECIPE_PAGES.find((name) => name === text) ?? 'locks';
}
