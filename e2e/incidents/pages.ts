// Produces the banner, the ended sessions and the rows of Failover, Activity and Health with the code of the server and the web app.

import { electionRows, lastedText, otherOutages } from '@vivarium/base';
import type { ActivityEntry, EndedSession, Finding } from '@vivarium/contract';
import { englishReason, hasQuorum } from '@vivarium/timeline';
import { sessionExpired } from '../../apps/server/src/health/rules/clients/session-expired.ts';
import { restarts } from '../../apps/server/src/health/rules/logs/restarts.ts';
import { leaderChanges } from '../../apps/server/src/health/rules/members/leader-changes.ts';
import { listedEvents } from '../../apps/server/src/history/activity/format/events/listed-events.ts';
import { outageList } from '../../apps/server/src/history/activity/format/events/outage-list.ts';
import { judge } from '../../apps/server/test/health/rule-bench.ts';
import { en as failoverTexts } from '../../apps/web/src/pages/failover/en.ts';
import { explain } from '../../apps/web/src/pages/failover/explanation.ts';
import { en as activityTexts } from '../../apps/web/src/shared/activity/en.ts';
import { entryLine } from '../../apps/web/src/shared/activity/entry-line.ts';
import { en as feedTexts } from '../../apps/web/src/shared/activity/feed/en.ts';
import { feedLine } from '../../apps/web/src/shared/activity/feed/feed-line.ts';
import { en } from '../../apps/web/src/shared/i18n/en.ts';
import { translate } from '../../apps/web/src/shared/i18n/message.ts';
import { outageSentence } from '../../apps/web/src/shared/member/outage-sentence.ts';
import type { SimulatedDashboard } from './simulated-dashboard.ts';

export interface Row {
  readonly atMs: number;
  readonly text: string;
}

export interface Pages {
  /** Null unless it reports an outage. */
  readonly banner: string | null;
  /** Oldest first. */
  readonly failover: readonly Row[];
  /** The sentences under "What happened" of all records. */
  readonly steps: readonly string[];
  readonly activity: readonly Row[];
  /** The rows of Activity's Sessions tab, and the count on that tab. */
  readonly sessions: readonly (Row & { readonly entry: ActivityEntry })[];
  readonly sessionCount: number;
  readonly ended: readonly EndedSession[];
  readonly health: readonly string[];
  /** The findings about stalls and pauses, whose rules run all the time. */
  readonly findings: readonly (Pick<Finding, 'id' | 'level' | 'sinceMs'> & { readonly text: string })[];
}

const t = translate(en);
const tFailover = translate(failoverTexts);
const joined = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(' · ');

/** @param healthLimit replaces the rules' limits, so that Health states its counts for fewer incidents */
export async function readPages(
  dashboard: SimulatedDashboard,
  nowMs: number,
  healthLimit?: 'any',
): Promise<Pages> {
  const { log, viewModel } = dashboard;
  const { tab, ended, signs } = await dashboard.sessions.read();
  const ensemble = viewModel.view();
  const outages = otherOutages(outageList(log), ensemble);
  const failover = electionRows(outages, { ensemble, t, tFailover })
    .map(({ sinceMs, text, detail, downtime }) => ({ atMs: sinceMs, text: joined(text, detail, downtime) }))
    .reverse();
  const request = {
    log,
    actions: [],
    isTapped: false,
    fromMs: 0,
    toMs: Number.MAX_SAFE_INTEGER,
    filters: {},
  };
  const texts = { at: translate(activityTexts), t, language: 'en', explain: englishReason, shorten: String };
  const activity = listedEvents(request as never).map(({ atMs, told }) => {
    const { text, name, detail } = entryLine(told as never, texts as never);
    return { atMs, text: joined(text.replaceAll('\0', name), detail) };
  });
  const sessions = tab.entries.map((entry) => {
    const { text, name, detail, origin } = feedLine(entry, { ...texts, feed: translate(feedTexts) } as never);
    return {
      entry,
      atMs: 'atMs' in entry ? entry.atMs : 0,
      text: joined(text.replaceAll('\0', name), detail, origin),
    };
  });
  const facts = {
    sessionEnds: signs,
    status: ensemble,
    serverLogs: [],
    outages: viewModel.current.outages,
    missedElections: log.missedElections,
  };
  const health = [
    judge(restarts, facts, nowMs, healthLimit && 1),
    judge(leaderChanges, facts, nowMs, healthLimit && 0),
    judge(sessionExpired, facts, nowMs),
  ].flatMap(({ findings }) => findings.map(({ text, evidence }) => joined(text.en, evidence.en)));
  const findings = dashboard.health
    .read()
    .map(({ id, level, sinceMs, text }) => ({ id, level, sinceMs, text: text.en }));
  const steps = ensemble.failovers
    .flatMap(({ id }) => explain(viewModel.failover(id)!, { t, tFailover, isStuck: false }))
    .map(({ text }) => text);
  const { verdict, gapSinceMs } = ensemble.standing;
  const took = gapSinceMs === null ? null : lastedText(nowMs - gapSinceMs, t);
  const banner = hasQuorum(verdict) === false ? outageSentence(ensemble, took, t) : null;
  const sessionCount = tab.counts.sessions;
  return { banner, failover, steps, activity, sessions, sessionCount, ended, health, findings };
}
