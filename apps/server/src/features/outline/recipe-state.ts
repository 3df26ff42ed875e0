import { candidateName } from '@vivarium/applications';
import type { GroupFacts, RecipeParticipant, RecipeState, RecipeView } from '@vivarium/contract';

const NAME_MAX = 200;
/** Order of preference among recipes at the same depth, most informative kind first. */
const KINDS_BY_PREFERENCE = ['lock', 'election', 'queue', 'group', 'configuration'] as const;

/** Returns the current state of the recipe nearest to the root; null if there is no recipe. */
export function recipeStateOf(views: readonly RecipeView[]): RecipeState | null {
  const levels = views.map(({ path }) => path.split('/').length);
  const nearest = views.filter((_, index) => levels[index] === Math.min(...levels));
  for (const kind of KINDS_BY_PREFERENCE) {
    const view = nearest.find(({ facts }) => facts.kind === kind);
    if (view !== undefined) return stateOf(view);
  }
  return null;
}

function stateOf({ path, facts }: RecipeView): RecipeState | null {
  switch (facts.kind) {
    case 'lock':
      return {
        kind: 'lock',
        path,
        holder: nameOf(facts.holders[0]),
        waiting: facts.waiting ?? facts.waiters.length,
      };
    case 'election':
      return { kind: 'election', path, leader: nameOf(facts.leader), next: nameOf(facts.candidates[0]) };
    case 'queue': {
      const claimed = facts.items.filter(({ claimedBy }) => claimedBy !== null).length;
      return { kind: 'queue', path, depth: facts.depth, claimed: facts.claimsPath === null ? null : claimed };
    }
    case 'group':
      return { kind: 'group', path, members: facts.total, ...sharedSessionsOf(facts) };
    case 'configuration':
      return { kind: 'configuration', path, version: facts.current.version };
    case 'none':
      return null;
  }
}

/** Returns the number of sessions if one of them holds several members, which are then not as many clients. */
function sharedSessionsOf({ members, total }: GroupFacts): { sessions?: number | null } {
  const owners = members.flatMap(({ session }) => session ?? []);
  const sessions = new Set(owners).size;
  if (sessions === owners.length) return {};
  return { sessions: members.length === total ? sessions : null };
}

function nameOf(participant: RecipeParticipant | null | undefined): string | null {
  return participant ? candidateName(participant).slice(0, NAME_MAX) : null;
}
