import type { LocalText, OutlineApplication, RecipeState, RecognisedApplication } from '@vivarium/contract';
import { currentEnsemble } from '../../shared/http/address.ts';
import type { Translate } from '../../shared/i18n/language.ts';
import { isWithin } from '../../shared/path.ts';
import type { OverviewTranslate } from './en.ts';
import type { TreeProblem } from './tree-problem.ts';
import { type ZnodeCount, znodeCountText } from './znode-count.ts';

export type Subtree = Pick<OutlineApplication, 'path' | 'recipe' | 'isClosed'> & ZnodeCount;

/** Kind and current state of an application, which is a top-level subtree on the Overview page. */
export interface Description {
  /** Name of the software or recipe that uses the subtree; null if it was not recognized. */
  readonly kind: { readonly name: string } | null;
  readonly sentence: string;
  /** Ids of the recognised applications in the subtree. */
  readonly ids?: readonly string[];
}

/** An application that shares its root with others, such as Kafka at `/`, belongs to the subtree of its first client. */
function isDrawnAt({ root, clients: [first] }: RecognisedApplication, path: string): boolean {
  return isWithin(root, path) || (isWithin(path, root) && first !== undefined && isWithin(first.path, path));
}

/** Returns the worst problem of a subtree, or of an application that is drawn there. */
export function treeProblemOf(
  troubles: readonly TreeProblem[],
  path: string,
  { ids = [] }: Description,
): TreeProblem | null {
  return (
    troubles.find((each) => isWithin(each.path, path) || ids.some((id) => id === each.application)) ?? null
  );
}

/** Returns the link to the page of a subtree's application, preferring one with a problem; null if it has none. */
export function pageOf({ ids = [] }: Description, problem: TreeProblem | null) {
  const app = ids.find((id) => id === problem?.application) ?? ids[0];
  return app === undefined
    ? null
    : ({ to: '/c/$conn/applications', params: { conn: currentEnsemble }, search: { app } } as const);
}

/**
 * Describes an application, which is a top-level subtree. If known software, such as Kafka, was recognized in the
 * subtree, describes that software. Otherwise describes the subtree's recipe (such as a lock) or, if there is no
 * recipe, its size.
 */
export function describe(
  application: Subtree,
  recognised: readonly RecognisedApplication[],
  isSimulated: boolean,
  tOverview: OverviewTranslate,
  local: (text: LocalText) => string,
  t: Translate,
): Description {
  const { path, recipe, isClosed } = application;
  const applications = recognised.filter((each) => isDrawnAt(each, path));
  const [first] = applications;
  if (first !== undefined) {
    const { kind } = first.facts;
    const full = local(first.name);
    const name = isSimulated ? tOverview('app.simulated', { name: full }) : full;
    // If the path holds several kinds of software, return no kind rather than picking one of them.
    const isMixed = applications.some(({ facts }) => facts.kind !== kind);
    return {
      kind: isMixed
        ? null
        : {
            name: first.certainty === 'certain' ? name : tOverview('app.probably', { name }),
          },
      sentence: applications.map(({ summary }) => local(summary)).join(t('between.sentences')),
      ids: applications.map(({ id }) => id),
    };
  }
  const size = znodeCountText(application, tOverview) ?? '';
  if (recipe !== null)
    return {
      kind: { name: tOverview(`kind.${recipe.kind}`) },
      sentence: recipeSentence(recipe, tOverview) ?? size,
    };
  if (isClosed) return { kind: null, sentence: tOverview('closed.open') };
  return { kind: null, sentence: size };
}

export function recipeSentence(recipe: RecipeState, t: OverviewTranslate): string | null {
  switch (recipe.kind) {
    case 'lock':
      if (recipe.holder === null) return t('does.lock.free');
      return t('does.lock', { holder: recipe.holder, n: recipe.waiting });
    case 'election':
      if (recipe.leader === null) return t('does.election.none');
      if (recipe.next === null) return t('does.election.alone', { leader: recipe.leader });
      return t('does.election', { leader: recipe.leader, next: recipe.next });
    case 'queue':
      if (recipe.claimed === null || recipe.depth === 0) return t('does.queue', { n: recipe.depth });
      return t('does.queue.claimed', { n: recipe.depth, claimed: recipe.claimed });
    case 'group':
      if (recipe.sessions === undefined) return t('does.group', { n: recipe.members });
      if (recipe.sessions === null) return t('ephemerals', { n: recipe.members });
      return t('does.group.shared', { n: recipe.members, sessions: recipe.sessions });
    case 'configuration':
      return null;
  }
}
