import { type en, type Leadership, localize, MANY_NAMES, type Model, nounsOf } from '@vivarium/applications';
import type { LocalText, UnitStatus } from '@vivarium/contract';
import { memoized } from '../../../base/memoized.ts';
import { type ApplicationState, isComplete, isOverdue } from '../tracker/state.ts';

/** Says who is live and who leads. */
export function summaryOf({ application, model, coverage }: ApplicationState): LocalText {
  return localize((t, language) => {
    const { summary, process, leaders: roles } = application.texts[language];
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
    const reported = leaders.filter(
      ({ holder, level }) => holder.is !== 'vacant' || (level !== null && live > 0),
    );
    return t.sentences([
      sentence(),
      ...reported.map((each) => holderText(each, roles?.[each.role] ?? each.role, t)),
    ]);
  });
}

function holderText({ holder }: Leadership, role: string, t: typeof en): string {
  if (holder.is === 'held') return t.summary.held(holder.by, role);
  if (holder.is === 'vacant') return t.summary.vacant(role);
  return holder.isMasked ? t.summary.masked(role) : t.summary.unread(role);
}

const unknownAmong = memoized(
  (all: readonly UnitStatus[]) => all.filter((each) => each === 'unknown').length,
);
const unreadBacklogs = memoized(({ backlogs = [] }: Model) =>
  backlogs.filter(({ waiting }) => waiting === null),
);
const lacksEssentials = memoized(
  ({ processes, leaders = [], isAtRest }: Model) =>
    processes === null ||
    (!isAtRest && processes.some(({ state }) => state === 'unknown')) ||
    leaders.some(({ holder }) => holder.is === 'unknown'),
);

export const hasHiddenZnodes = ({ hasMaskedValues, coverage }: ApplicationState): boolean =>
  hasMaskedValues || coverage.unlisted.length > 0;

/** Says what the model lacks; null if it is complete. */
export function unreadOf(state: ApplicationState): LocalText | null {
  const { application, model, coverage, statuses, isOutdated, age, readAtMs } = state;
  const { parts, unreadParts } = coverage;
  if (isOutdated) return localize((t) => t.unread.outdated);
  if (unreadParts > 0) return localize((t) => t.unread.parts(parts - unreadParts, parts));
  if (age !== null && isOverdue(state))
    return localize((t) => t.unread.stale(Math.ceil((readAtMs - age.sinceMs) / 1_000)));
  const [unlisted] = coverage.unlisted.filter((path) => !state.refusals.has(path)).sort();
  if (unlisted !== undefined) return localize((t) => t.unread.tooMany(unlisted, MANY_NAMES));
  if (model.whyUnknown !== undefined && !hasHiddenZnodes(state)) return model.whyUnknown;
  const unknown = unknownAmong(statuses);
  if (unknown > 0) return localize((t, l) => t.unread.units(unknown, nounsOf(application.texts[l], t).unit));
  const lacksZnodes = hasHiddenZnodes(state) || lacksEssentials(model) || unreadBacklogs(model).length > 0;
  return lacksZnodes ? localize((t) => t.unread.znodes) : null;
}

/** Whether an outage could lie in what a current model lacks. A model that explains the lack has a finding for it. */
export function mayHideOutage(state: ApplicationState): boolean {
  const { model, statuses } = state;
  if (hasHiddenZnodes(state)) return true;
  if (model.whyUnknown !== undefined) return false;
  const lacksBacklog = unreadBacklogs(model).some(({ mayBeUnknown }) => !mayBeUnknown);
  return lacksBacklog || lacksEssentials(model) || unknownAmong(statuses) > 0;
}
