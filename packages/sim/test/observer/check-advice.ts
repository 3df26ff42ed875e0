import { type EnsembleView, judgeStop, marginOf } from '@vivarium/timeline';
import type { Report } from './invariants.ts';
import type { SetUp } from './set-up.ts';
import type { Truth } from './truth.ts';

/** Checks the margin, "Safe to stop" and the number of members. Answers from before `sinceMs` prove nothing. */
export function checkAdvice(
  view: EnsembleView,
  truth: Truth,
  setUp: SetUp,
  sinceMs: number,
  report: Report,
): void {
  const { members, verdict, cuts, epoch } = view;
  const proven = view.members.filter(
    ({ id, failure }) =>
      id <= setUp.voters &&
      failure === null &&
      truth.wasSince(sinceMs, ({ members }) => {
        const real = members[id - 1];
        return real?.answers === true && real.mode !== 'looking' && real.epoch >= (epoch ?? 0);
      }),
  );
  const spare = proven.length - Math.floor(setUp.voters / 2) - 1;
  const margin = marginOf(verdict) ?? 0;
  if (margin > Math.max(0, spare))
    report('O12', `${proven.length} voters serve, and the margin is ${margin}`);
  if (setUp.polled.length === 1 && marginOf(verdict) !== null) report('O12', 'one address gives a margin');
  const leader = verdict.kind === 'led' ? verdict.leader : null;
  const ensemble = { members, cuts, leader, isLeaderUnseen: verdict.kind === 'leaderUnseen' };
  for (const { id, isShared } of members) {
    const outcome = judgeStop(ensemble, id)?.outcome;
    const others = proven.filter((each) => each.id !== id).length;
    if ((outcome === 'safe' || outcome === 'newElection') && others <= setUp.voters / 2)
      report('O12', `${others} other voters serve, and member ${id} is called safe to stop`);
    if (isShared === true) report('O13', `member ${id} is called a load balancer`);
  }
  const listed = setUp.version === '3.4.14' ? setUp.polled.length : setUp.voters + setUp.observers;
  if (members.length !== listed) report('O13', `${members.length} members are shown`);
}
