import { grouped } from '@vivarium/base';
import { type FindingLevel, type MuteView, type PartialMute, UNITS_NAMED_MAX } from '@vivarium/contract';
import { HOUR_MS, isSilent } from '@vivarium/timeline';
import { LifeCycle, type ProblemState } from '../../base/life-cycle.ts';
import { serverLogs } from '../facts/server-logs.ts';
import { hasZooCfg, status } from '../facts/status.ts';
import type { Collector, MissingData, Reading } from './collector.ts';
import { inPodLog } from './diagnostic-command.ts';
import { isUnobservable } from './is-unobservable.ts';
import { localizeCommon } from './localize.ts';
import type { FindingDraft, Rule, RuleContext, RuleOutcome, UnitCheck } from './rule.ts';

/** A rule that runs with a new gap may have it for good, so the gap keeps a failure only for this long, ms. */
export const HIDDEN_MAX_MS = { pending: 60_000, firing: HOUR_MS };
/** Once a rule has had its facts, it may wait this long for newer ones without withholding the verdict, ms. */
const CATCH_UP_MS = 30_000;
/** Gaps that further answers close. A dashboard polls too rarely to withhold its verdict for them, but a check-up waits. */
const COMING = ['measuring', 'slowAdmin'];
/** A check-up waits for them for at most `untilMs`, unless `waitMaxMs` shows that it is too short for any rate. */
const AWAITED = { untilMs: 120_000, fromWaitMaxMs: 5_000 };

/** A rule with its settings for one ensemble. */
export interface RuleSetting {
  readonly rule: Rule;
  readonly limit: number | null;
  /** How long a problem must last before an alert is sent, ms; null if the rule sends none. */
  readonly alertAfterMs: number | null;
  /** Whether its findings of the level advice send alerts too. */
  readonly alertsAdvice?: boolean;
}

export function sendsAlerts({ alertAfterMs, alertsAdvice }: RuleSetting, level: FindingLevel): boolean {
  return alertAfterMs !== null && (level !== 'advice' || alertsAdvice === true);
}

/** A failed check of one subject, or of a group of units. Once it fires, it is a finding. */
export interface HealthCheck
  extends Readonly<Pick<ProblemState<unknown>, 'phase' | 'sinceMs' | 'lastSeenMs'>> {
  readonly id: string;
  /** The subject and the key; null for the whole ensemble. Members appear by name, which outlasts their port. */
  readonly about: string | null;
  readonly found: FindingDraft;
  /** The names of the units that `found` describes. */
  readonly units: readonly string[];
  readonly partialMutes: readonly PartialMute[];
  /** Whether it is pending, or further units are. */
  readonly hasPending: boolean;
  /** Estimated time at which a pending check fires. */
  readonly confirmAtMs: number;
  /** Whether it consists only of load that is often exceeded for a moment. */
  readonly isSpike: boolean;
  /** Whether its rule has lost sight of the subject, so that this is the last known state. */
  readonly isUnconfirmed: boolean;
  /** How often it has fired in a check-up. */
  readonly times: number;
}

export interface RuleResult extends RuleSetting, Pick<RuleOutcome, 'summary' | 'summaryLimit' | 'isUnused'> {
  readonly checks: readonly HealthCheck[];
  /** The findings that a reading has refuted. They are kept only in a check-up. */
  readonly ended: readonly HealthCheck[];
  readonly gaps: readonly MissingData[];
  /** Whether it has had all its facts, and no pending gap has lasted since. Never set in a check-up. */
  readonly isSettled?: boolean;
}

/** Returns the collectors that an evaluation reads. */
export function collectorsOf(settings: readonly RuleSetting[]): Collector<unknown>[] {
  return [...settings.flatMap(({ rule }) => Object.values({ ...rule.needs, ...rule.uses })), status];
}

export type FactLookup = <T>(collector: Collector<T>) => Reading<T>;
type Group = [ProblemState<UnitCheck>, ...ProblemState<UnitCheck>[]];
type MuteOfUnit = (id: string, unit: string) => MuteView | null;

/** The memory of one rule. */
interface Track {
  setting: RuleSetting;
  readonly cycle: LifeCycle<UnitCheck>;
  readonly ended: Map<string, HealthCheck>;
  checks: readonly HealthCheck[];
  /** The course of its pending gaps; null until it has once had none. */
  waits: LifeCycle<MissingData> | null;
}

/** Applies the rules to the latest facts, passes their failures through the life cycle, and groups them. */
export class CheckRunner {
  readonly #tracks: readonly Track[];
  readonly #waitMaxMs: number;
  #startedMs: number | null = null;
  #maxWaitMs = AWAITED.untilMs;

  /** @param waitMaxMs longest time for which a problem must last; finite in a check-up */
  constructor(settings: readonly RuleSetting[], waitMaxMs = Number.POSITIVE_INFINITY) {
    this.#tracks = settings.map((setting) => ({
      setting,
      cycle: new LifeCycle<UnitCheck>(({ value }) => value),
      ended: new Map(),
      checks: [],
      waits: null,
    }));
    this.#waitMaxMs = waitMaxMs;
  }

  step(latest: FactLookup, nowMs: number, muteOf: MuteOfUnit = () => null): RuleResult[] {
    this.#startedMs ??= nowMs;
    const watchedMs = nowMs - this.#startedMs;
    const waitMs = (ms: number): number => Math.min(ms, this.#waitMaxMs);
    const gapsOf = (collector: Collector<unknown>): readonly MissingData[] => latest(collector).gaps ?? [];
    const isInGracePeriod =
      Number.isFinite(this.#waitMaxMs) &&
      this.#waitMaxMs >= AWAITED.fromWaitMaxMs &&
      watchedMs < this.#maxWaitMs;
    return this.#tracks.map((track): RuleResult => {
      const context = { nowMs, limit: track.setting.limit ?? 0, watchedMs, waitMs, gapsOf };
      try {
        const result = this.#evaluate(track, latest, context, muteOf);
        if (isInGracePeriod) return { ...result, gaps: result.gaps.map(awaited) };
        // A check-up gives only one verdict, and a wait for the leader may be an outage.
        return Number.isFinite(this.#waitMaxMs) || track.setting.rule.isOutage
          ? result
          : { ...result, isSettled: followWaits(track, result.gaps, nowMs) };
      } catch (error) {
        const gaps = [
          {
            code: 'ruleFailed',
            reason: localizeCommon((t) => t.ruleFailed(String(error))),
            withholdsVerdict: true,
          },
        ];
        const checks = track.checks.map((each) => ({ ...each, isUnconfirmed: true }));
        return { ...track.setting, checks, ended: [...track.ended.values()], gaps };
      }
    });
  }

  /** Replaces the settings of the rules. Their open checks continue. */
  reconfigure(settings: readonly RuleSetting[]): void {
    for (const track of this.#tracks)
      track.setting = settings.find(({ rule }) => rule === track.setting.rule) ?? track.setting;
  }

  /** From now on, a rate or a slow answer that has not come leaves its rule unchecked, and withholds no verdict. */
  endGracePeriod(): void {
    this.#maxWaitMs = Number.NEGATIVE_INFINITY;
  }

  /** Drops the failures that may name znode data, because the masks have changed. */
  forgetValues(): void {
    for (const track of this.#tracks.filter(({ setting }) => setting.rule.cost === 'reads')) {
      for (const key of track.cycle.courses.keys()) track.cycle.forget(key);
      track.checks = [];
      track.waits = null;
    }
  }

  #evaluate(track: Track, latest: FactLookup, context: RuleContext, muteOf: MuteOfUnit): RuleResult {
    const { setting, cycle, ended } = track;
    const outcome = outcomeOf(setting.rule, latest, context);
    const { findings = [], failures = [], gaps = [], isUnknown, ...rest } = outcome;
    const all = [
      ...findings.flatMap((each) =>
        unitChecksOf(withAdvice(each, setting.rule, latest), gaps, track, context),
      ),
      ...failures,
    ];
    const broken = all.map((each) => cycle.broken(each.key, each, context.nowMs));
    if (cycle.courses.size + ended.size === 0) return { ...setting, ...rest, checks: [], ended: [], gaps };
    const isHidden = ({ value, phase, lastSeenMs }: ProblemState<UnitCheck>): boolean =>
      context.nowMs - lastSeenMs < HIDDEN_MAX_MS[phase] && isUnobservable(value.about, gaps, value.gaps);
    cycle.settle(
      context.nowMs,
      (each) => lacksWitness(each, latest) || (isUnknown?.(each) ?? isHidden(each)),
    );
    const unknown = [...cycle.courses.values()].filter(({ reading }) => reading === 'unknown');
    const shown = [...broken, ...unknown].filter((each) => isFiring(each) || !setting.rule.isOrdinaryAtFirst);
    const groups = grouped(new Set(shown), ({ value }) => value.about);
    const fired = new Map(track.checks.filter(isFiring).map((each) => [each.id, each]));
    track.checks = [...groups].map(([about, courses]) => {
      const id = about === null ? setting.rule.id : `${setting.rule.id} ${about}`;
      const times = fired.get(id)?.times ?? (ended.get(id)?.times ?? 0) + 1;
      return checkOf({ id, about, times }, courses, muteOf);
    });
    if (Number.isFinite(this.#waitMaxMs)) for (const [id, check] of fired) ended.set(id, check);
    for (const { id } of track.checks.filter(isFiring)) ended.delete(id);
    return { ...setting, ...rest, checks: track.checks, ended: [...ended.values()], gaps };
  }
}

export const isFiring = ({ phase }: Pick<HealthCheck, 'phase'>): boolean => phase === 'firing';

const awaited = (gap: MissingData): MissingData =>
  COMING.includes(gap.code) ? { ...gap, isPending: true } : gap;

/** Passes the pending gaps of a rule through their life cycle. Returns whether none of them has lasted. */
function followWaits(track: Track, missingData: readonly MissingData[], nowMs: number): boolean {
  const pending = missingData.filter(({ isPending }) => isPending);
  if (pending.length === 0)
    track.waits ??= new LifeCycle(({ value }) => ({ forMs: CATCH_UP_MS, datedMs: value.sinceMs }));
  const { waits } = track;
  if (waits === null) return false;
  const courses = pending.map((gap) => waits.broken(`${gap.code} ${gap.about}`, gap, nowMs));
  waits.settle(nowMs);
  return !courses.some(isFiring);
}

function unitChecksOf(
  finding: FindingDraft,
  gaps: readonly MissingData[],
  { setting, checks }: Track,
  { waitMs }: RuleContext,
): UnitCheck[] {
  const { rule, alertAfterMs } = setting;
  const about = aboutOf(finding);
  // Whatever has sent an alert is a finding too.
  const alertMs = sendsAlerts(setting, finding.level ?? rule.level) ? alertAfterMs : null;
  const pendingMs = finding.pendingMs ?? rule.pendingMs ?? 0;
  const forMs = rule.isOrdinaryAtFirst ? pendingMs : Math.min(waitMs(pendingMs), alertMs ?? Infinity);
  // The outage of a silent member is reported as such, and its log can still be read.
  const needsAnswer = !rule.isOutage && !Object.values(rule.needs).includes(serverLogs);
  const witness = needsAnswer ? finding.subject.label : undefined;
  const crowdMs = finding.isCrowd ? checks.find((each) => each.about === about)?.sinceMs : undefined;
  const datedMs = finding.isDated ? finding.sinceMs : crowdMs;
  const key = rule.isOrdinaryAtFirst ? `${about} ${finding.sinceMs}` : (about ?? '');
  const isSpike = rule.hasSpikes === true;
  const check = { key, about, forMs, datedMs, gaps, witness, isSpike, describe: () => finding };
  return finding.units?.map((unit) => ({ ...check, key: `${check.key} ${unit}`, unit })) ?? [check];
}

/** Whether a finding is about a member that does not answer. Silence refutes nothing, whatever the rule says. */
function lacksWitness({ value: { witness }, phase }: ProblemState<UnitCheck>, latest: FactLookup): boolean {
  if (witness === undefined || phase !== 'firing') return false;
  return latest(status).value?.members.some((each) => each.name === witness && isSilent(each)) === true;
}

/** Describes the firing units of a group that are not muted; failing that the muted ones, or else the pending ones. */
function checkOf(
  identity: Pick<HealthCheck, 'id' | 'about' | 'times'>,
  courses: Group,
  muteOf: MuteOfUnit,
): HealthCheck {
  const firing = courses.filter(isFiring);
  const byMute = grouped(firing, ({ value: { unit } }) =>
    unit === undefined ? null : muteOf(identity.id, unit),
  );
  const shown = byMute.get(null) ?? (firing.length > 0 ? firing : courses);
  const partialMutes = [...byMute].flatMap(([mute, muted]): PartialMute[] => {
    if (mute === null || !byMute.has(null)) return [];
    const units = unitsOf(muted);
    return [{ mute, count: units.length, units: units.slice(0, UNITS_NAMED_MAX) }];
  });
  const sinceMs = shown.reduce((first, each) => Math.min(first, each.sinceMs), Infinity);
  const { value, phase, reading, lastSeenMs } = shown[0] ?? courses[0];
  const description = value.describe(
    shown.map((each) => each.value),
    sinceMs,
  );
  return {
    ...identity,
    found: description,
    phase,
    units: unitsOf(shown),
    partialMutes,
    hasPending: firing.length < courses.length,
    confirmAtMs: shown.reduce((first, each) => Math.min(first, confirmTimeOf(each)), Infinity),
    isSpike: shown.every((each) => each.value.isSpike),
    isUnconfirmed: reading === 'unknown',
    sinceMs: Math.min(description.sinceMs ?? sinceMs, sinceMs),
    lastSeenMs,
  };
}

function confirmTimeOf({ sinceMs, value }: ProblemState<UnitCheck>): number {
  return sinceMs + (value.pendingMs ?? value.forMs);
}

function unitsOf(courses: readonly ProblemState<UnitCheck>[]): string[] {
  return [...new Set(courses.flatMap(({ value }) => value.unit ?? []))];
}

function withAdvice(finding: FindingDraft, rule: Rule, latest: FactLookup): FindingDraft {
  const { procedure = rule.procedure, ...rest } = finding;
  const { members = [], kubeTarget } = latest(status).value ?? {};
  if (!hasZooCfg(members)) return rest;
  const advised = { ...(rule.command && { copy: rule.command }), ...rest, ...(procedure && { procedure }) };
  if (kubeTarget === undefined || advised.copy === undefined) return advised;
  const member = members.find(({ id }) => id === finding.subject.member);
  return { ...advised, copy: inPodLog(advised.copy, kubeTarget, member?.name ?? '') };
}

function outcomeOf(rule: Rule, latest: FactLookup, context: RuleContext): RuleOutcome {
  const needed = Object.values(rule.needs).map(latest);
  const missingData = needed.flatMap((reading) => reading.gaps ?? []);
  if (needed.some(({ value }) => value === undefined))
    return {
      gaps:
        missingData.length > 0
          ? missingData
          : [{ code: 'pending', reason: localizeCommon((t) => t.pending(rule.id)) }],
      isUnknown: () => true,
    };
  const all = Object.entries({ ...rule.uses, ...rule.needs });
  const facts = Object.fromEntries(all.map(([name, each]) => [name, latest(each).value]));
  const outcome = rule.check(facts, context);
  return { ...outcome, gaps: [...missingData, ...(outcome.gaps ?? [])] };
}

function aboutOf({ subject, key, isSummary }: FindingDraft): string | null {
  const name = subject.kind === 'ensemble' || isSummary ? undefined : (subject.label ?? subject.name);
  return [name, key].filter((part) => part !== undefined).join(' ') || null;
}
