import { Vivarium } from '../harness/vivarium-up.ts';
import { askDoctor, type DoctorReport, describeFinding, isAlarm } from './doctor.ts';
import type { Drill } from './drill.ts';
import { isOwnRule, judge, type Verdict } from './judge.ts';
import { type OpenOverview, openOverview } from './overview.ts';
import type { Setup } from './scene.ts';
import { type RunningDrill, withDrill } from './with-drill.ts';

/** `doctor` with the members' logs, with the observer tap, with neither, with only `srvr`; and the dashboard with the logs. */
export const WAYS = ['logs', 'tap', 'plain', 'srvr', 'overview'] as const;
export type Way = (typeof WAYS)[number];

export interface CheckOptions extends Setup {
  readonly seconds: number;
  readonly ways: readonly Way[];
  /** Accepts "could not be checked" and incomplete subjects, for servers that lack a signal. */
  readonly allowsUnchecked: boolean;
}

export interface CheckResult {
  /** The drill's row of the table. A way that is impossible for the drill has no cell. */
  readonly cells: Partial<Record<Way, string>>;
  /** Empty if the drill has passed. */
  readonly problems: readonly string[];
}

type Ask = (seconds?: number) => Promise<DoctorReport>;

const SOAK_ROUND_SECONDS = 60;
const SOAK_POLL_SECONDS = 5;
const OVERVIEW_CELL_MAX = 90;
/** The dashboard samples less often than `doctor`, so it can need this much longer for an incident that recurs. */
const LATE_SECONDS_MAX = 120;

/** Stages a drill and watches it in all chosen ways at once. */
export function checkDrill(drill: Drill, options: CheckOptions): Promise<CheckResult> {
  return withDrill(drill, options, async (running) => {
    const { scene, connection, logFlags, subjects, strike } = running;
    const seconds = Math.max(options.seconds, drill.secondsMin ?? 0);
    const flags = { logs: logFlags, tap: ['--probe', '--tap'], plain: [], srvr: [] };
    // The tap is an observer, which a standalone server cannot have.
    const canTap = scene.members.length > 1 && 'server.1' in scene.member(1).config;
    const ways = options.ways.filter((way) => way !== 'overview').filter((way) => way !== 'tap' || canTap);
    const overview = options.ways.includes('overview') ? await startDashboard(running) : null;
    const problems: string[] = [];
    const asked = ways.map(async (way) => {
      const ask: Ask = (forSeconds) => askDoctor([...connection, ...flags[way]], forSeconds, way === 'srvr');
      const report = await ask(drill.setsNoTime ? undefined : seconds);
      const isOpen = drill.rule === null && report.state === 'checking';
      const settled = isOpen ? await settle(drill, ask, report) : report;
      problems.push(...(drill.problemsIn?.(settled) ?? []).map((text) => `${way}: ${text}`));
      return [way, judge(drill, subjects, settled)] as const;
    });
    const struck = strike && scene.wait((seconds * 1_000) / 3).then(strike);
    const [verdicts] = await Promise.all([Promise.all(asked), struck, scene.wait(seconds * 1_000)]);

    const cells: CheckResult['cells'] = {};
    for (const [way, verdict] of verdicts) {
      const wrong = verdict.falseFindings.length;
      cells[way] = wrong === 0 ? verdict.outcome : `${verdict.outcome}, ${wrong} false`;
      const isLenient =
        options.allowsUnchecked || way === 'srvr' || (drill.needsLog === true && way !== 'logs');
      problems.push(...problemsOf(drill, subjects, verdict, isLenient).map((text) => `${way}: ${text}`));
    }
    if (overview !== null) {
      if (drill.needsHash === true && options.whitelist !== '*') await overview.checkNow();
      const ofDoctor = verdicts.find(([way]) => way === (drill.isAdviceWithoutLog ? 'plain' : 'logs'))?.[1];
      const isExpected = ofDoctor?.own.some(isAlarm) === true;
      const showsRule = async (): Promise<boolean> =>
        (await overview.rules()).some((rule) => isOwnRule(drill, rule));
      let lateSeconds = 0;
      for (; isExpected && lateSeconds < LATE_SECONDS_MAX && !(await showsRule()); lateSeconds += 1)
        await scene.wait(1_000);
      const heading = await overview.verdict();
      const isHealthy = /^(Healthy|No problems found)\./.test(heading);
      const isNamed = await showsRule();
      const named = lateSeconds === 0 ? 'named' : `named ${lateSeconds} s later`;
      cells.overview = isNamed ? named : heading.slice(0, OVERVIEW_CELL_MAX);
      if (!isNamed && isExpected) problems.push('overview: lacks the finding of doctor');
      if (isHealthy && ofDoctor?.hasAlarm)
        problems.push('overview: says "Healthy" while doctor raises an alarm');
      if (!isHealthy && drill.rule === null) problems.push('overview: does not say "Healthy"');
    }
    return { cells, problems };
  });
}

/**
 * On a busy machine, a suspicion can be open when `--for` ends. A run that waits for open checks then decides
 * the exit code, and the findings of both runs count.
 */
async function settle({ name }: Drill, ask: Ask, first: DoctorReport): Promise<DoctorReport> {
  const rules = first.unchecked.map(({ rule }) => rule).join(', ');
  process.stdout.write(`${name}: doctor has not settled, and runs again. Not checked: ${rules}\n`);
  const second = await ask();
  return { ...second, findings: [...first.findings, ...second.findings] };
}

async function startDashboard({ scene, connection, logFlags }: RunningDrill): Promise<OpenOverview> {
  const dashboard = await Vivarium.start(...connection, ...logFlags);
  scene.atEnd(() => dashboard.discard());
  const overview = await openOverview(dashboard);
  scene.atEnd(() => overview.close());
  return overview;
}

function problemsOf(
  { rule, says }: Drill,
  subjects: readonly string[],
  { outcome, own, reasons, falseFindings, exitCode }: Verdict,
  isLenient: boolean,
): string[] {
  const isFine = rule === null || outcome === 'named' || (isLenient && outcome !== 'silent');
  const expected = `${rule} with "${says.join('" or "')}" about ${subjects.join(', ') || 'the ensemble'}`;
  return [
    ...(isFine ? [] : [`${outcome}; expected ${expected}`]),
    ...(isFine ? [] : own.map((finding) => `found: ${describeFinding(finding)}`)),
    ...(isFine ? [] : reasons.map((reason) => `not checked: ${reason}`)),
    ...(rule === null && exitCode !== 0 ? [`exit code ${exitCode}; expected 0`] : []),
    ...falseFindings.map((finding) => `false: ${describeFinding(finding)}`),
  ];
}

/**
 * Watches a healthy workload and returns all findings of level now or soon. One `doctor` watches the whole time, for
 * rules that need a long history. Others follow each other every minute, for findings that pass.
 */
export function soak(drill: Drill, setup: Setup, seconds: number): Promise<string[]> {
  return withDrill(drill, setup, async ({ scene, connection, logFlags, ownFindings }) => {
    const alarms = new Set<string>();
    const watch = async (roundSeconds: number): Promise<void> => {
      for (let left = seconds; left > 0; left -= roundSeconds) {
        const { findings } = await askDoctor([...connection, ...logFlags], Math.min(left, roundSeconds));
        for (const finding of findings.filter(isAlarm)) alarms.add(describeFinding(finding));
      }
    };
    const poll = async (): Promise<void> => {
      for (let left = seconds; ownFindings !== undefined && left > 0; left -= SOAK_POLL_SECONDS) {
        await scene.wait(SOAK_POLL_SECONDS * 1_000);
        for (const finding of await ownFindings()) alarms.add(finding);
      }
    };
    const rounds = [...new Set([seconds, Math.min(seconds, SOAK_ROUND_SECONDS)])];
    await Promise.all([...rounds.map(watch), poll()]);
    return [...alarms];
  });
}
