import type {
  AlertView,
  FailoverSummary,
  HealthView,
  MaintenanceWindow,
  MemberView,
} from '@vivarium/contract';
import { Notifier } from '../../../src/health/alerts/notifier.ts';
import { CheckRunner } from '../../../src/health/engine/checks.ts';
import type { Collector, Reading } from '../../../src/health/engine/collector.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import type { MaintenanceState } from '../../../src/health/facts/maintenance.ts';
import { settingsFor } from '../../../src/health/rule-settings.ts';
import { DOWN, member, statusOf } from '../rule-bench.ts';

const RULES = [
  'member-silent',
  'not-serving',
  'lag',
  'restarts',
  'leader-changes',
  'no-leader',
  'outstanding',
];
const SETTINGS = settingsFor(null, []).filter(({ rule }) => RULES.includes(rule.id));

export interface Moment {
  readonly down?: readonly number[];
  /** Fields of the second member. */
  readonly second?: Partial<MemberView>;
  readonly failovers?: readonly FailoverSummary[];
  readonly outages?: readonly object[];
}

/** Returns a window between two times in seconds. */
export function windowOf(name: string | null, fromS: number, untilS: number): MaintenanceWindow {
  const times = { atMs: fromS * 1_000, untilMs: untilS * 1_000 };
  return { id: `${name}-${fromS}`, member: name, reason: 'upgrade', who: 'ann', ...times };
}

/** Returns an election of one second that replaced a stopped leader. */
export function electionOf(atS: number, fromLeader: number, more: object = {}): FailoverSummary {
  return {
    id: atS,
    cause: { kind: 'leaderLost', member: fromLeader, text: '' },
    state: 'ended',
    startedAtMs: atS * 1_000,
    endedAtMs: (atS + 1) * 1_000,
    fromLeader,
    toLeader: (fromLeader % 3) + 1,
    toEpoch: 2,
    members: [1, 2, 3].map((id) => ({ id, name: `zk-${id}` })),
    gapMs: 800,
    gapSinceMs: atS * 1_000,
    ...more,
  } as FailoverSummary;
}

/** The real rules and their alerts, for three members with maintenance windows. Times are in seconds. */
export class WindowBench {
  /** One line for each message, such as "60 member-silent zk-2 fires". */
  readonly messages: string[] = [];
  view: Pick<HealthView, 'findings' | 'verdict' | 'pendingProblems'> | null = null;
  readonly #windows: readonly MaintenanceWindow[];
  #checks = new CheckRunner(SETTINGS);
  #notifier = new Notifier();
  #nowS = 0;

  constructor(...windows: MaintenanceWindow[]) {
    this.#windows = windows;
  }

  /** Keeps only the firing alerts, as after a stop that is too long for findings to keep their start. */
  restart(): this {
    this.#checks = new CheckRunner(SETTINGS);
    this.#notifier = new Notifier(JSON.parse(JSON.stringify(this.#notifier.firing)));
    return this;
  }

  /** Keeps the starts of the findings too, as after a short stop. */
  restartAt(atS: number): this {
    const { starts } = this.#checks;
    this.restart();
    this.#checks = new CheckRunner(SETTINGS, Infinity, starts);
    this.#nowS = atS;
    return this;
  }

  get firing(): AlertView[] {
    return this.#notifier.firing.map(({ alert }) => alert);
  }

  until(untilS: number, moment: Moment = {}): this {
    for (; this.#nowS < untilS; this.#nowS += 5) this.#step(moment, this.#nowS * 1_000);
    return this;
  }

  #step({ down = [], second, failovers = [], outages = [] }: Moment, nowMs: number): void {
    const windows = this.#windows.filter(({ atMs }) => atMs <= nowMs);
    const maintenance: MaintenanceState = {
      windows,
      active: windows.filter(({ untilMs }) => nowMs < untilMs),
      alerting: this.firing.map(({ rule, about, level, sinceMs }) => ({
        id: `${rule} ${about ?? ''}`.trim(),
        level,
        sinceMs,
      })),
    };
    const members = [1, 2, 3].map((id) =>
      member(id, { ...(id === 2 && second), ...(down.includes(id) && DOWN) }),
    );
    const status = statusOf(members, {
      failovers: failovers.filter(({ startedAtMs }) => startedAtMs < nowMs),
      ...(down.length > 1 && { standing: { verdict: { kind: 'noQuorum' }, reasons: [] } }),
    });
    const facts: Record<string, unknown> = { status, 'status counters': status, maintenance, outages };
    const latest = <T>({ name }: Collector<T>): Reading<T> => ({
      value: (name.includes('log') ? [] : facts[name]) as T,
    });
    const results = this.#checks.step(latest, nowMs);
    const failed = results.flatMap(({ gaps }) => gaps).find(({ code }) => code === 'ruleFailed');
    if (failed !== undefined) throw new Error(failed.reason.en);
    const view = healthOf({ results, muteOf: () => null, maintenance, isUnreachable: false });
    this.view = view;
    for (const { alert } of this.#notifier.step(results, { ...view, checkedAtMs: nowMs })) {
      const words = [nowMs / 1_000, alert.rule, alert.about, alert.endedMs === null ? 'fires' : 'ends'];
      this.messages.push(words.filter((word) => word !== null).join(' '));
    }
  }
}
