// Compares the banner, the downtimes and causes on Failover, the findings and the alerts with what really happened.

import type { FailoverSummary } from '@vivarium/contract';
import { estimateOutage, isElection, SHORT_STOP_MS } from '@vivarium/timeline';
import type { Pages } from './pages.ts';
import type { Performance } from './run-script.ts';
import type { SimulatedDashboard } from './simulated-dashboard.ts';

/** An outage that a run has watched for this long has a record, ms. */
const NOTICED_MS = 3_000;
/** Polls date the start or the end of an outage to within this time, ms. */
const POLLED_MS = 2_500;
/** A freeze of this length sets a record that Health reports, ms. */
const STALL_MS = 4_000;

type TrueOutage = Performance['stage']['truth']['outages'][number];

export function outageFaults(
  pages: Pages,
  dashboard: SimulatedDashboard,
  performance: Performance,
): string[] {
  const records = dashboard.viewModel.view().failovers;
  return [
    ...bannerFaults(pages, performance),
    ...records.flatMap((record) => recordFaults(record, performance)),
    ...splitFaults(records, dashboard),
    ...undatedFaults(pages, performance),
    ...pauseFaults(pages, records),
    ...rolloverFaults(pages, performance),
    ...alertFaults(performance),
  ];
}

/** Whether the dashboard ran without a break, and with an unchanged clock, from a true time to another. */
export function wasUndisturbed({ disturbances }: Performance, fromMs: number, toMs: number): boolean {
  return disturbances.every((each) => each.toMs < fromMs || each.fromMs > toMs);
}

/** Whether only a restart came between an outage and the dashboard, after that had seen it begin by a stop or a freeze. */
function wasInterrupted({ fromMs, toMs }: TrueOutage, performance: Performance): boolean {
  const during = performance.disturbances.filter(
    (each) => each.toMs > fromMs - NOTICED_MS && each.fromMs < toMs,
  );
  return (
    during.length > 0 &&
    performance.acts.some(({ act, atMs }) => (act === 'kill' || act === 'pause') && atMs === fromMs) &&
    during.every(
      (each) => each.isRestart && each.fromMs >= fromMs + NOTICED_MS && each.toMs <= toMs - NOTICED_MS,
    )
  );
}

function bannerFaults({ banner }: Pages, performance: Performance): string[] {
  const { truth, world } = performance.stage;
  const nowMs = world.schedule.nowUs / 1_000;
  const outage = truth.outages.at(-1)!;
  if (!wasUndisturbed(performance, nowMs - NOTICED_MS, nowMs)) return [];
  // Until the members notice a freeze, they report that they serve.
  const isNoticed = truth.now.members.every(({ mode }) => mode !== 'follower' && mode !== 'leader');
  const isStop = performance.acts.some(({ act, atMs }) => act === 'kill' && atMs === outage.fromMs);
  if (banner === null)
    return outage.toMs > nowMs && (isStop || isNoticed) && wasInterrupted(outage, performance)
      ? ['no banner']
      : [];
  if (outage.toMs < nowMs - POLLED_MS) return [`writes work: ${banner}`];
  const errorMs = 1_000 * Number(/ for (?:at least )?(\d+) s/.exec(banner)?.[1]) - (nowMs - outage.fromMs);
  const stop = performance.disturbances.findLast(({ isRestart }) => isRestart);
  // Nothing shows yet whether writes worked during a long stop.
  if (stop !== undefined && stop.toMs - stop.fromMs > SHORT_STOP_MS && outage.fromMs < stop.toMs)
    return errorMs <= POLLED_MS && /at least/.test(banner) ? [] : [`not a lower bound: ${banner}`];
  if (
    wasInterrupted(outage, performance) &&
    !(Math.abs(errorMs) <= POLLED_MS && /not monitored/.test(banner))
  )
    return [`writes stopped ${nowMs - outage.fromMs} ms ago, and were not monitored for a while: ${banner}`];
  return errorMs > POLLED_MS && wasUndisturbed(performance, outage.fromMs, nowMs)
    ? [`too long: ${banner}`]
    : [];
}

/** Compares the downtime of a record with that of the outage that its epoch has ended. */
function recordFaults(record: FailoverSummary, performance: Performance): string[] {
  const { truth, setUp } = performance.stage;
  const ledMs = truth.epochs.get(record.toEpoch ?? 0)?.atMs ?? Number.NaN;
  const outage = truth.outages.find(({ toMs }) => toMs >= ledMs);
  if (record.state !== 'ended' || outage === undefined || !wasInterrupted(outage, performance)) return [];
  // An attempt that fails uses up an epoch, which looks like a leader in between.
  if (!truth.epochs.has((record.toEpoch ?? 0) - 1)) return [];
  const hasUnseenEpoch = outage.fromMs - truth.epochs.get((record.toEpoch ?? 0) - 1)!.atMs < POLLED_MS;
  const { cause, suspendedMs, gapBoundsMs: { min = 0, max = 0 } = {} } = record;
  const lengthMs = outage.toMs - outage.fromMs;
  const isTrue = lengthMs >= min - setUp.pauseMs && lengthMs <= max;
  // Nothing dates a leader that came and went between two polls, so the length is then only a lower bound.
  const isLong = hasUnseenEpoch || (estimateOutage(record)?.ms ?? 0) > lengthMs - 2 * POLLED_MS;
  const isWhole = cause.kind !== 'beforeStart' && isLong;
  if (isTrue && isWhole && suspendedMs !== undefined) return [];
  return [`an outage of ${lengthMs} ms spans a restart: ${JSON.stringify(record)}`];
}

/** An interrupted record names the leader of the next epoch, which then needs no row of its own. */
function splitFaults(records: readonly FailoverSummary[], { log }: SimulatedDashboard): string[] {
  return log.missedElections.flatMap(({ epoch, leader, sinceMs }) =>
    records.some(
      ({ suspendedMs, fromEpoch, endedAtMs }) =>
        suspendedMs !== undefined && fromEpoch === epoch - 1 && (endedAtMs ?? 0) >= sinceMs,
    )
      ? `the election of ${leader} is not in the record of its outage`
      : [],
  );
}

/** A stall that a run has dated keeps its time after a restart. Each stall of a script comes after the first start. */
function undatedFaults({ findings }: Pages, { freezes, disturbances }: Performance): string[] {
  const isSeen = freezes.every(({ toMs }) =>
    disturbances.every((each) => each.toMs < toMs - 30_000 || each.fromMs > toMs + 8_000),
  );
  return findings.flatMap(({ level, text }) =>
    isSeen && level === 'advice' && / took /.test(text) ? `a stall has lost its time: ${text}` : [],
  );
}

/** Each downtime without an election is on all three pages, with the same figure. */
function pauseFaults({ failover, activity, findings }: Pages, records: readonly FailoverSummary[]): string[] {
  const pauses = records.filter((each) => each.state === 'ended' && each.gapMs !== null && !isElection(each));
  const rows = failover.filter(({ atMs }) => pauses.some(({ startedAtMs }) => startedAtMs === atMs));
  return rows.flatMap(({ atMs, text }) => {
    const near = activity.filter((each) => Math.abs(each.atMs - atMs) <= POLLED_MS).map((each) => each.text);
    if (near.includes('Quorum lost')) return [];
    const took = text.split(' · ').at(-1);
    return [
      near.some((each) => each.startsWith(`Writes stopped for ${took}`)) ? [] : `Activity lacks "${text}"`,
      findings.some((each) => each.text.startsWith('Writes stopped')) ? [] : `Health lacks "${text}"`,
    ].flat();
  });
}

function rolloverFaults({ failover, steps }: Pages, performance: Performance): string[] {
  const nowMs = performance.stage.world.schedule.nowUs / 1_000;
  const all = performance.acts.filter(({ act }) => act === 'rollOver');
  const seen = all.filter(
    ({ atMs }) => nowMs - atMs > 10_000 && wasUndisturbed(performance, atMs - 7_000, atMs + 8_000),
  );
  const told = failover.filter(({ text }) => /zxid counter/.test(text)).length;
  return [
    told >= seen.length && told <= all.length ? [] : `${told} of ${all.length} rollovers are named`,
    // No script cuts the network between the members.
    steps.filter((text) => /partition/.test(text)),
  ].flat();
}

/** Every slow request and fsync of a run comes from a freeze. */
function alertFaults(performance: Performance): string[] {
  const { alerts, freezes, stage } = performance;
  const nowMs = stage.world.schedule.nowUs / 1_000;
  const seen = freezes.filter(
    ({ fromMs, toMs }) =>
      toMs - fromMs > STALL_MS + NOTICED_MS && wasUndisturbed(performance, fromMs - 8_000, toMs + 8_000),
  );
  const unreported = freezes.filter(
    ({ sid, fromMs, toMs }) =>
      wasUndisturbed(performance, fromMs - 8_000, fromMs + NOTICED_MS) &&
      wasUndisturbed(performance, Math.max(fromMs, toMs - 12_000), toMs + 8_000) &&
      toMs - fromMs > 12_000 &&
      nowMs > toMs + 8_000 &&
      !alerts.some(({ text }) => text.includes(`m${sid} `)),
  );
  if (unreported.length > 0) return [`no alert about the long freeze of m${unreported[0]!.sid}`];
  return seen.flatMap((freeze) => {
    const { sid, fromMs, toMs } = freeze;
    const next = freezes.find((each) => each.sid === sid && each.fromMs > fromMs);
    const isFirst = freezes.find((each) => each.sid === sid) === freeze;
    const about = alerts.filter(
      ({ atMs, text }) =>
        atMs >= toMs &&
        atMs < (next?.fromMs ?? Infinity) &&
        new RegExp(`m${sid} (took|may|is slow|is pausing|stopped)`).test(text),
    );
    if (about.length === 0)
      return isFirst && nowMs > toMs + 8_000 ? `no alert about the freeze of m${sid}` : [];
    const wasLeader = stage.truth.between(fromMs - 1, fromMs - 1)[0]?.leader === sid;
    const successor = stage.truth
      .between(fromMs + 1, toMs - NOTICED_MS)
      .find(({ leader }) => leader !== null)?.leader;
    const failover = wasLeader && successor && isFirst ? `, and m${successor} became leader` : '';
    const expected = new RegExp(`^m${sid} stopped responding[^,;]*${failover}`);
    // Without a failover, the finding about late responses is itself about the freeze.
    const isNamed = (text: string): boolean =>
      expected.test(text) || (failover === '' && /is pausing/.test(text));
    return about.flatMap(({ text, advice }) =>
      isNamed(text) && !/iostat/.test(advice) ? [] : `the alert does not begin with the freeze: ${text}`,
    );
  });
}
