import { type en, type Leadership, nounsOf, say } from '@vivarium/applications';
import type { LocalText } from '@vivarium/contract';
import { type ApplicationState, isComplete } from '../tracker/state.ts';

/** Says who is live and who leads. */
export function summaryOf({ application, model, coverage }: ApplicationState): LocalText {
  return say((t, language) => {
    const { summary, process, leaders: roles } = application.words[language];
    const own = summary?.(model);
    if (own !== undefined) return own;
    const { processes, leaders = [] } = model;
    // A process with two roles counts once.
    const all = new Set(processes?.map(({ name }) => name)).size;
    const live = new Set(processes?.flatMap(({ name, state }) => (state === 'gone' ? [] : name))).size;
    const isUnknown = processes === null || (live === 0 && !isComplete(coverage));
    const sentence = (): string => {
      if (isUnknown) return t.summary.unknown(process);
      if (live === 0) return t.summary.none(process);
      if (live < all) return t.summary.some(live, all, process);
      return isComplete(coverage) ? t.summary.live(live, process) : t.summary.atLeast(live, process);
    };
    const told = leaders.filter(
      ({ holder, level }) => holder.is !== 'vacant' || (level !== null && live > 0),
    );
    return t.sentences([
      sentence(),
      ...told.map((each) => holderText(each, roles?.[each.role] ?? each.role, t)),
    ]);
  });
}

function holderText({ holder }: Leadership, role: string, t: typeof en): string {
  if (holder.is === 'held') return t.summary.held(holder.by, role);
  if (holder.is === 'vacant') return t.summary.vacant(role);
  return holder.isMasked ? t.summary.masked(role) : t.summary.unread(role);
}

/** Says what the model lacks; null if it is complete. */
export function unreadOf(state: ApplicationState): LocalText | null {
  const { application, model, coverage, statuses, isOutdated, overdueSinceMs, readAtMs } = state;
  const { parts, unreadParts } = coverage;
  if (isOutdated) return say((t) => t.unread.outdated);
  if (unreadParts > 0) return say((t) => t.unread.parts(parts - unreadParts, parts));
  if (overdueSinceMs !== null)
    return say((t) => t.unread.stale(Math.ceil((readAtMs - overdueSinceMs) / 1_000)));
  if (model.whyUnknown !== undefined) return model.whyUnknown;
  const unknown = statuses.reduce((sum, status) => sum + (status === 'unknown' ? 1 : 0), 0);
  if (unknown > 0) return say((t, l) => t.unread.units(unknown, nounsOf(application.words[l], t).unit));
  const isUnread =
    model.processes === null ||
    (!model.isAtRest && model.processes.some((each) => each.state === 'unknown')) ||
    model.backlogs?.some(({ waiting }) => waiting === null) ||
    model.leaders?.some(({ holder }) => holder.is === 'unknown');
  return isUnread ? say((t) => t.unread.znodes) : null;
}
