import type { Finding, FindingLevel, FoundRecipe, LocalText } from '@vivarium/contract';
import { KIND_OF, RECIPE_PAGES, type RecipePageName } from '../../shared/recipes/recipe-kinds.ts';
import type { ApplicationListItem } from './use-sorted-applications.ts';

/** States of a row, worst first. `pending` is a problem that has not lasted long enough to be a finding. */
const STATES = [
  'now',
  'soon',
  'pending',
  'degraded',
  'unknown',
  'partlyRead',
  'advice',
  'muted',
  'ok',
  'inUse',
  'retired',
  'none',
] as const;
export type RowState = (typeof STATES)[number];

export type ListRow = {
  readonly key: string;
  readonly state: RowState;
  readonly problem: LocalText | null;
} & (
  | { readonly application: ApplicationListItem }
  | { readonly page: RecipePageName; readonly recipes: readonly FoundRecipe[] | undefined }
);

export const isLevel = (state: RowState): state is FindingLevel =>
  state === 'now' || state === 'soon' || state === 'advice';

export const needsAttention = ({ state }: ListRow): boolean =>
  state === 'now' || state === 'soon' || state === 'pending';

export interface ListFacts {
  readonly applications: readonly ApplicationListItem[];
  /** Undefined until the search has answered. */
  readonly recipes: readonly FoundRecipe[] | undefined;
  readonly findings: readonly Finding[];
  /** Whether the list is outdated, so that the absence of problems proves nothing. */
  readonly isStale: boolean;
}

/** Returns one row per application and recipe type, worst first. Among equals, applications come first. */
export function listRowsOf({ applications, recipes, findings, isStale }: ListFacts): ListRow[] {
  const applicationRows = applications.map(
    (application): ListRow => ({
      key: application.id,
      application,
      state: stateOf(application, isStale),
      problem: application.problem?.text ?? null,
    }),
  );
  const recipeRows = RECIPE_PAGES.map((page): ListRow => {
    const ofKind = recipes?.filter(({ kind }) => kind === KIND_OF[page]);
    const finding = findings.find(({ link, mute }) => link?.page === `recipes/${page}` && mute === null);
    const usage = ofKind === undefined || ofKind.length === 0 ? 'none' : 'inUse';
    return {
      key: page,
      page,
      recipes: ofKind,
      state: finding?.level ?? usage,
      problem: finding?.text ?? null,
    };
  });
  return [...applicationRows, ...recipeRows].sort(
    (a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state),
  );
}

function stateOf(
  { level, problem, isPending, isMuted, condition }: ApplicationListItem,
  isStale: boolean,
): RowState {
  if (level !== null) return isPending ? 'pending' : level;
  if (condition === 'retired') return 'retired';
  if (isStale) return 'unknown';
  if (problem !== null) return 'advice';
  if (isMuted) return 'muted';
  return condition === 'complete' ? 'ok' : (condition ?? 'unknown');
}
