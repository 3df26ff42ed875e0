import { candidateName } from '@vivarium/applications';
import type { NoticeFacts, RecipeView } from '@vivarium/contract';
import type { DepartureOf } from '../../features/recipes/reign-end.ts';

export const NAME_MAX = 200;

interface RecipeSnapshot {
  /**
   * Value that is compared between reads to detect a change: the time of a group's last join or leave, the token of an
   * election's leader, or the version of a configuration.
   */
  readonly last: string | number;
  readonly facts: RecipeView['facts'];
}

/** Compares recipes with their previous state to report new leaders, joins, leaves and configuration changes. */
export class RecipeNotices {
  #known = new Map<string, RecipeSnapshot>();

  update(views: readonly RecipeView[], departureOf?: DepartureOf): NoticeFacts[] {
    const notices: NoticeFacts[] = [];
    const snapshots = new Map<string, RecipeSnapshot>();
    for (const view of views) {
      const before = this.#known.get(view.path);
      const { last, found } = compared(view, before, departureOf);
      if (last !== null) snapshots.set(view.path, { last, facts: view.facts });
      // The first read of a recipe is only the baseline, so report nothing for it.
      if (before !== undefined) notices.push(...found);
    }
    this.#known = snapshots;
    return notices;
  }
}

function compared(
  { path, facts }: RecipeView,
  before: RecipeSnapshot | undefined,
  departureOf: DepartureOf | undefined,
): { readonly last: string | number | null; readonly found: readonly NoticeFacts[] } {
  if (facts.kind === 'group') {
    const since = Number(before?.last ?? 0);
    const moves = facts.moves.filter(({ atMs }) => atMs > since);
    const found = moves.map(({ id, what, atMs }): NoticeFacts => {
      const name = id.slice(0, NAME_MAX);
      if (what === 'joined' || departureOf === undefined || before?.facts.kind !== 'group')
        return { what, path, name };
      const member = before.facts.members.find((each) => each.id === id);
      if (member === undefined || member.session === null) return { what, path, name };
      return { what, path, name, ...departureOf(member.path, member.session, atMs) };
    });
    return { last: Math.max(since, ...moves.map(({ atMs }) => atMs)), found };
  }
  if (facts.kind === 'election') {
    const { leader, lineage } = facts;
    if (leader === null) return { last: before?.last ?? '', found: [] };
    if (leader.token === before?.last) return { last: leader.token, found: [] };
    const name = candidateName(leader).slice(0, NAME_MAX);
    const how = lineage.at(-2)?.end?.how ?? null;
    return { last: leader.token, found: [{ what: 'roleTaken', path, name, how }] };
  }
  if (facts.kind === 'configuration') {
    const { version } = facts.current;
    const isNew = version !== before?.last;
    return { last: version, found: isNew ? [{ what: 'configured', path, version }] : [] };
  }
  return { last: null, found: [] };
}
