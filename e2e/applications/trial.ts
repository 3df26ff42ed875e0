import { setTimeout as delay } from 'node:timers/promises';
import type { ApplicationDetails, Finding, HealthView, RecognisedApplications } from '@vivarium/contract';
import { DashboardClient } from '../harness/dashboard-client.ts';
import { until } from '../harness/until.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import type { SuiteReport } from '../interop/report.ts';
import type { Driver, Expected, Running } from './driver.ts';
import { Site } from './site.ts';

/** Longer than the 30 s for which a problem must last, so that a false alarm has time to appear. */
const QUIET_MS = 40_000;
const POLL_MS = 500;
/** Time for the dashboard to read a change. */
const NOTICED_MS = 4_000;
/** An outage takes the timeout of a session and those 30 s to become a finding. The rest allows for a busy machine. */
const FINDING_MS = 150_000;

export const STEPS = ['Healthy', 'Leader killed', 'Outage named', 'Fix followed', 'Finding ended'] as const;
type Step = (typeof STEPS)[number];

/** The result of each step that was reached. */
export type Row = Partial<Record<Step, string>>;

const secondsSince = (startMs: number) => `${Math.round((performance.now() - startMs) / 1_000)} s`;
const described = ({ rule, level, text, evidence, fix, copy }: Finding) =>
  `${level} ${rule}: ${text.en}. ${evidence.en} Fix: ${fix.en} ${copy ?? ''}`.trim();

/**
 * Runs one application on three of our members through all steps, and stops at the first that fails.
 * @param isBrief shortens the watch before the leader is killed; the watch after it covers a healthy application too
 */
export async function tryApplication(report: SuiteReport, driver: Driver, isBrief: boolean): Promise<Row> {
  const row: Row = {};
  const vivarium = await Vivarium.start('--members', '3');
  let site: Site | undefined;
  let current: Step = 'Healthy';
  const step = async (name: Step, body: () => Promise<string>) => {
    current = name;
    row[name] = await body();
    report.pass();
    report.note(`${driver.name}, ${name.toLowerCase()}: ${row[name]}`);
  };
  try {
    const dashboard = await DashboardClient.enter(vivarium);
    site = new Site(driver.kind, vivarium.members.join(','), await vivarium.client());
    const trial = new Trial(dashboard, driver.kind, await driver.start(site));
    await step('Healthy', () => trial.healthy(isBrief ? 0 : QUIET_MS));
    await step('Leader killed', () => trial.leaderKilled());
    current = 'Outage named';
    const { finding, after } = await trial.outage();
    report.note(described(finding));
    await step('Outage named', async () => `${finding.rule} after ${after}`);
    await step('Fix followed', () => trial.application.follow(finding));
    await step('Finding ended', () => trial.ended());
  } catch (error) {
    row[current] = 'FAILED';
    report.fail(`${driver.name}, ${current.toLowerCase()}`, (error as Error).stack ?? String(error));
  } finally {
    await site?.end();
    await site?.zookeeper.close();
    await vivarium.discard();
  }
  return row;
}

export class Trial {
  readonly #dashboard: DashboardClient;
  readonly #kind: string;
  readonly application: Running;

  constructor(dashboard: DashboardClient, kind: string, application: Running) {
    this.#dashboard = dashboard;
    this.#kind = kind;
    this.application = application;
  }

  async healthy(watchMs: number): Promise<string> {
    await this.#untilWorking();
    await until('the application is recognised', async () => {
      const { applications } = await this.#dashboard.get<RecognisedApplications>('/api/applications');
      return applications.some(({ facts }) => facts.kind === this.#kind);
    });
    // On a busy machine, the start itself can last long enough to be reported.
    await this.#untilFindings('no finding after the start', (all) => all.length === 0);
    await this.#expectQuiet(watchMs);
    return watchMs === 0 ? 'no finding' : `no finding in ${watchMs / 1_000} s`;
  }

  async leaderKilled(): Promise<string> {
    const { standing } = await this.#dashboard.until('a leader', (view) => view.standing.leader !== null);
    const member = standing.leader;
    await this.#dashboard.post('/api/ensemble/control', { action: 'kill', member });
    await this.#expectQuiet(QUIET_MS);
    await this.#untilWorking();
    await this.#dashboard.post('/api/ensemble/control', { action: 'restart', member });
    return `no finding in ${QUIET_MS / 1_000} s`;
  }

  async outage(): Promise<{ finding: Finding; after: string }> {
    const named = await this.named(await this.application.breakIt());
    if (await this.application.works())
      throw new Error('the application works, although an outage is reported');
    return named;
  }

  async named({
    rule,
    names,
    level = 'now',
    toleratedMs = 0,
  }: Expected): Promise<{ finding: Finding; after: string }> {
    const startMs = performance.now();
    const isIt = (each: Finding) =>
      each.rule === rule &&
      each.level === level &&
      each.subject.application?.startsWith(`${this.#kind}:`) === true &&
      names.every((name) => described(each).includes(name));
    const found = await this.#untilFindings(
      `${rule} names ${names.join(', ')}`,
      (all) => all.some(isIt),
      FINDING_MS + toleratedMs,
    );
    return { finding: found.find(isIt) as Finding, after: secondsSince(startMs) };
  }

  /** Throws if a finding appears during `work`, or before the application's page is free of problems again. */
  async quietDuring(work: () => Promise<unknown>): Promise<void> {
    let isOver = false;
    const watch = async () => {
      while (!isOver) await this.#expectQuiet(POLL_MS);
    };
    try {
      await Promise.race([watch(), work().then(() => this.settled())]);
    } finally {
      isOver = true;
    }
  }

  /** Waits until everything is read, and no problem is left that could still become a finding. */
  async settled(): Promise<void> {
    await delay(NOTICED_MS);
    const { applications } = await this.#dashboard.get<RecognisedApplications>('/api/applications');
    const id = `${this.#kind}:${applications.find(({ facts }) => facts.kind === this.#kind)?.root}`;
    await until('the page shows no problem', async () => {
      const { problems, unread } = await this.#dashboard.get<ApplicationDetails>(
        '/api/applications/details',
        { id },
      );
      return problems.length === 0 && unread === null;
    });
    await this.#untilFindings('no finding is left', (all) => all.length === 0);
  }

  async ended(lastingRule?: string): Promise<string> {
    const startMs = performance.now();
    const hasEnded = (all: Finding[]): boolean => all.every(({ rule }) => rule === lastingRule);
    await this.#untilFindings('the finding ends', hasEnded, 2 * FINDING_MS);
    const after = secondsSince(startMs);
    await this.#untilWorking();
    if (this.application.count === undefined) return `after ${after}; it works`;
    const { acknowledged, found } = await this.application.count();
    const rows = `${found} of ${acknowledged} acknowledged rows`;
    if (acknowledged === 0 || found !== acknowledged) throw new Error(`the application has ${rows}`);
    return `after ${after}; it works, with ${rows}`;
  }

  #untilWorking(): Promise<boolean> {
    return until('the application works', () => this.application.works());
  }

  /** Returns the findings of level now or soon about any application. */
  async #findings(): Promise<Finding[]> {
    const { findings } = await this.#dashboard.get<HealthView>('/api/health');
    return findings.filter(({ level, subject }) => level !== 'advice' && subject.application !== undefined);
  }

  async #untilFindings(what: string, holds: (all: Finding[]) => boolean, patienceMs = FINDING_MS) {
    let last: Finding[] = [];
    const look = async () => {
      last = await this.#findings();
      return holds(last);
    };
    await until(what, look, patienceMs).catch((cause: Error) => {
      throw new Error([cause.message, ...last.map(described)].join('\n'));
    });
    return last;
  }

  async #expectQuiet(watchMs: number): Promise<void> {
    for (const deadline = performance.now() + watchMs; performance.now() < deadline; await delay(POLL_MS)) {
      const findings = await this.#findings();
      if (findings.length > 0) throw new Error(`false alarm\n${findings.map(described).join('\n')}`);
    }
  }
}
