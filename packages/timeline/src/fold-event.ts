import { foldFacts, hasBetterSource } from './facts/fold-facts.ts';
import { foldHistory } from './history/fold-history.ts';
import { foldOutages } from './history/fold-outages.ts';
import { setClockBack } from './history/set-clock-back.ts';
import { judge } from './judgement/judge.ts';
import type { EnsembleView } from './model/ensemble-view.ts';
import type { TimelineEvent } from './model/event.ts';
import { dated } from './model/event-times.ts';

/**
 * Returns the view after one more event. The event is dated once, and then passes through facts, judgement and history.
 * The old view is not changed, and unchanged parts are shared with it, so readers can compare by identity. An event that
 * changes nothing returns the same view.
 */
export function foldEvent(view: EnsembleView, given: TimelineEvent): EnsembleView {
  if (given.type === 'clockSetBack') return setClockBack(view, given.byMs, given.wallMs);
  const event = dated(given, view);
  if (hasBetterSource(view, event)) return view;
  const noted = foldFacts(view, event);
  const judged = judge(view, noted);
  return foldOutages(view, foldHistory(view, judged, event), event);
}
