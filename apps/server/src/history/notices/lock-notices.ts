import { candidateName } from '@vivarium/applications';
import type { LockFacts, NoticeFacts, RecipeView } from '@vivarium/contract';
import type { DepartureOf } from '../../features/recipes/reign-end.ts';
import { NAME_MAX } from './recipe-notices.ts';

/** Polling can show that a session has expired this long after its lock has changed hands, ms. */
const CAUSE_MS = 180_000;
const PENDING_MAX = 1_000;

interface Handover {
  readonly facts: NoticeFacts;
  readonly atMs: number;
  readonly former: { readonly path: string; readonly session: string };
}

/** Reports the locks that passed to a waiter when their holder's session expired. Other handovers are routine. */
export class LockNotices {
  #known = new Map<string, LockFacts>();
  /** Handovers whose former holder is not known to have expired yet. */
  #pending: Handover[] = [];

  update(
    views: readonly RecipeView[],
    nowMs: number,
    departureOf: DepartureOf | undefined,
  ): Pick<Handover, 'facts' | 'atMs'>[] {
    const locks = new Map(views.flatMap(({ path, facts }) => (facts.kind === 'lock' ? [[path, facts]] : [])));
    const seen = [...locks].flatMap(([path, lock]) => handoverOf(path, this.#known.get(path), lock, nowMs));
    this.#known = locks;

    const recent = [...this.#pending, ...seen].filter(({ atMs }) => nowMs - atMs <= CAUSE_MS);
    const expired = recent.filter(
      ({ former, atMs }) => departureOf?.(former.path, former.session, atMs).how === 'expired',
    );
    this.#pending = recent.filter((each) => !expired.includes(each)).slice(-PENDING_MAX);
    return expired.map(({ facts, atMs }) => ({ facts, atMs }));
  }
}

/** Returns the handover from a sole holder to the next in line, if there was one between two reads. */
function handoverOf(path: string, before: LockFacts | undefined, lock: LockFacts, atMs: number): Handover[] {
  const [former, other] = before?.holders ?? [];
  const [holder] = lock.holders;
  if (former?.session == null || other !== undefined) return [];
  if (holder === undefined || !before?.next.includes(holder.name)) return [];
  const name = candidateName(holder).slice(0, NAME_MAX);
  const facts: NoticeFacts = { what: 'lockTaken', path, name, formerPath: former.path };
  return [{ facts, atMs, former: { path: former.path, session: former.session } }];
}
