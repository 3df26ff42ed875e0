import { setTimeout as delay } from 'node:timers/promises';
import type { EnsembleView, FailoverSummary } from '@vivarium/contract';
import { Random } from '../../../packages/engine/test/fuzz/random.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Ensemble, type EnsembleMember, startEnsemble } from '../../harness/index.ts';
import { type Leaderless, LeaderMeter } from '../../harness/leader-meter.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';

const isRelease = process.argv.includes('--release');
const KILLS = isRelease ? 30 : 3;
const SEED = Number(process.env.VIVARIUM_KILL_SEED ?? 1);
const PAUSE_MAX_MS = 2_500;
/** Longest time between resuming a paused member and the kill. */
const AFTER_PAUSE_MAX_MS = 300;

/** Dashboard flags for each run of the test: `srvr` polling alone, plus the election probe, plus the observer tap. */
const WAYS = [[], ['--probe'], ['--probe', '--tap']] as const;

/**
 * Repeatedly kills the leader of three Apache members, half of the time right after a member was paused and resumed.
 * For each kill, the dashboard must store one failover record with the killed leader and the length of the outage. With
 * `--release`, that length must also match the outage that this test measures by polling `srvr`.
 */
export const leaderKillsSuite: Suite = {
  name: 'leader kills',
  mayRepeat: 'compares measured times',
  async run(report) {
    for (const flags of WAYS) await killLeaders(report, flags);
  },
};

async function killLeaders(report: SuiteReport, flags: readonly string[]): Promise<void> {
  const way = flags.length === 0 ? 'srvr alone' : flags.join(' ');
  const ensemble = await startEnsemble({
    members: ['apache', 'apache', 'apache'],
    tickTimeMs: 1_000,
    label: 'killed',
    config: { '4lw.commands.whitelist': 'srvr' },
  });
  const vivarium = await Vivarium.start('--connect', ensemble.address, ...flags);
  const random = new Random(SEED);
  const errors: number[] = [];
  /** Id of the newest failover record so far. Each kill must add exactly one newer record. */
  const known = { id: 0 };
  try {
    const dashboard = await DashboardClient.enter(vivarium);
    await dashboard.until('all data sources', isSettled);
    // Give the dashboard time to learn the members' server ids.
    if (flags.length > 0) await delay(3_000);
    for (let kill = 1; kill <= KILLS; kill += 1) {
      await report.check(`${way}: kill ${kill} of ${KILLS}`, async () => {
        const { error, line } = await killOnce(dashboard, ensemble, random, known);
        errors.push(error);
        report.note(`${way}, kill ${kill}: ${line}`);
      });
      await ensemble.untilServing();
    }
  } finally {
    const sorted = errors.map(Math.abs).sort((a, b) => a - b);
    report.note(
      `${way}: ${sorted.length} of ${KILLS} as measured; outage off by ${Math.round(sorted[sorted.length >> 1] ?? 0)} ms ` +
        `in the median, ${Math.round(sorted.at(-1) ?? 0)} ms at most`,
    );
    await vivarium.discard();
    await ensemble.end();
  }
}

function isSettled({ members, standing, failovers }: EnsembleView): boolean {
  const isUp = members.every(
    ({ state, mode }) => state === 'up' && (mode === 'leader' || mode === 'follower'),
  );
  return isUp && standing.verdict.kind === 'led' && failovers.at(-1)?.state !== 'running';
}

async function killOnce(
  dashboard: DashboardClient,
  ensemble: Ensemble,
  random: Random,
  known: { id: number },
): Promise<{ readonly error: number; readonly line: string }> {
  await dashboard.until('three members that serve', isSettled);
  const paused = random.below(2) === 0 ? ensemble.member(1 + random.below(3)) : null;
  const pausedMs = random.below(PAUSE_MAX_MS);
  if (paused !== null) await pause(paused, pausedMs);
  const leader = await ensemble.untilLed();
  const startedMs = performance.now();
  const meter = await LeaderMeter.start(ensemble);
  await delay(random.below(AFTER_PAUSE_MAX_MS));
  await leader.server.kill();
  const next = await ensemble.untilLed();
  const measured = await meter.stop();
  const view = await dashboard.until('the end of the record', ({ failovers }) =>
    failovers.some(({ id, state }) => id > known.id && state === 'ended'),
  );
  await leader.server.start();
  const records = view.failovers.filter(({ id }) => id > known.id);
  known.id = view.failovers.at(-1)?.id ?? 0;
  const [record] = records;
  const summary = `${leader.sid} killed, ${next.sid} leads; measured ${JSON.stringify(measured)}; recorded `;
  if (record === undefined || records.length !== 1) throw new Error(summary + JSON.stringify(records));
  const error = judge(record, measured, performance.now() - startedMs, leader, next);
  if (error === null) throw new Error(summary + JSON.stringify(record));
  const how = paused === null ? '' : `, ${paused.sid} paused for ${pausedMs} ms before`;
  return {
    error,
    line:
      `${leader.sid} killed${how}: outage ${Math.round(record.gapMs ?? 0)} ms ± ${Math.round(record.gapResolutionMs ?? 0)} ` +
      `by ${record.gapBy}, measured ${Math.round(measured.gapMs)} ms ± ${Math.round(measured.blurMs)}`,
  };
}

async function pause({ server }: EnsembleMember, ms: number): Promise<void> {
  server.pause();
  await delay(ms);
  server.resume();
}

/**
 * Checks the dashboard's failover record. Returns the recorded outage minus the outage that this test measured, in ms,
 * or null if the record is wrong.
 *
 * The two durations must match only with `--release`, because machine load affects them differently. In other runs, the
 * recorded outage must only fit into `atMostMs`, the time since just before the kill.
 */
function judge(
  { cause, fromLeader, toLeader, gapMs, gapResolutionMs }: FailoverSummary,
  measured: Leaderless,
  atMostMs: number,
  killed: EnsembleMember,
  next: EnsembleMember,
): number | null {
  const isNamed = cause.member === killed.sid && fromLeader === killed.sid && toLeader === next.sid;
  if (!isNamed || gapMs === null || gapResolutionMs === null) return null;
  const error = gapMs - measured.gapMs;
  const isRight = isRelease
    ? Math.abs(error) <= gapResolutionMs + measured.blurMs
    : gapMs > 0 && gapMs <= atMostMs + gapResolutionMs;
  return isRight ? error : null;
}
