import type { MissingData } from '../../engine/collector.ts';
import { localizeCommon } from '../../engine/localize.ts';
import type { RuleContext } from '../../engine/rule.ts';
import type { MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr } from '../../facts/mntr.ts';
import { notReported } from '../../facts/status.ts';

/** A cause that a member has logged within this time explains the connection attempts, ms. */
export const LOGGED_MS = 60_000;
const RESUMED = 'connection_revalidate_count';

export function countsResumed({ value }: MemberAnswer<Metrics>): boolean {
  return metric(value, RESUMED) !== null;
}

/** A check-up waits at most this long to see whether something comes again, ms. */
const AWAITED_MS = 120_000;

/** Returns a gap that makes a check-up watch for longer. A dashboard keeps watching anyway. */
export function awaitingRepeat(context: RuleContext): MissingData[] {
  const isAwaited =
    Number.isFinite(context.waitMs(Infinity)) && context.isBefore(context.startedMs + AWAITED_MS);
  return isAwaited ? [{ code: 'measuring', reason: localizeCommon((t) => t.measuring) }] : [];
}

/** Returns why the connection attempts of some members are unknown. */
export function connectGaps(
  answers: readonly MemberAnswer<Metrics>[] | undefined,
  hasRate: boolean,
  { gapsOf }: RuleContext,
): MissingData[] {
  const lacking = (answers ?? []).flatMap((answer) => (countsResumed(answer) ? [] : answer.member));
  const missingData = [...gapsOf(mntr), ...notReported(RESUMED, lacking)];
  return missingData.length > 0 || hasRate
    ? missingData
    : [{ code: 'measuring', reason: localizeCommon((t) => t.measuring) }];
}
