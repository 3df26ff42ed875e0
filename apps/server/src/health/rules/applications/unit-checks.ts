import {
  type CheckKind,
  type FailedCheck,
  findingsOf,
  type Model,
  productOf,
  RETIRED_MS,
  unitName,
} from '@vivarium/applications';
import { parentOf } from '@vivarium/jute';
import type { ProblemState } from '../../../base/life-cycle.ts';
import { memoized } from '../../../base/memoized.ts';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { aboutOf, RULE_IDS, ruleOf } from '../../../features/applications/views/problems.ts';
import type { FindingDraft, RuleClock, RuleContext, RuleOutcome, UnitCheck } from '../../engine/rule.ts';
import { gapsOf } from '../../facts/applications.ts';
import { isHidden } from './hidden-checks.ts';
import { localize } from './localize.ts';

/** A leader or provider that stays for less than this does not end an outage, as in a crash loop, ms. */
const SETTLE_MS = 5_000;
const ROOTS_NAMED = 3;

const hasCopies = memoized(({ units = [] }: Model) => units.some(({ needs }) => needs !== 'provider'));
const hasServices = memoized(({ units = [] }: Model) => units.some(({ needs }) => needs === 'provider'));

/** Whether this kind of check applies to an application at all. */
const APPLIES: Readonly<Record<CheckKind, (state: ApplicationState) => boolean>> = {
  gone: () => true,
  noLeader: ({ model }) => (model.leaders?.length ?? 0) > 0,
  leaderChanges: ({ model }) => (model.leaders?.length ?? 0) > 0,
  unitsDown: ({ model }) => hasCopies(model),
  noProvider: ({ model }) => hasServices(model),
  copiesMissing: ({ application, model }) => !application.isRegistry && hasCopies(model),
  instancesLost: ({ application }) => application.isRegistry === true,
  backlog: ({ model }) => model.backlogs !== undefined,
  failoverOff: ({ application }) => application.texts.en.advice.failoverOff !== undefined,
  own: ({ model }) => model.problems !== undefined,
};

interface ApplicationCheck extends UnitCheck {
  readonly state: ApplicationState;
  readonly check: FailedCheck;
}

interface ApplicationRule {
  readonly id: string;
  readonly kind: CheckKind;
  /** Default: the failed checks of `kind`. */
  readonly failedIn?: (state: ApplicationState) => readonly FailedCheck[];
  readonly pendingMsOf?: (check: FailedCheck, state: ApplicationState) => number;
  /** Adds the rule's own details to a finding. */
  readonly amend?: (finding: FindingDraft, state: ApplicationState) => FindingDraft;
}

/** Says which subjects and units of the applications are broken, and which are unknown. */
export function checkApplications(
  all: readonly ApplicationState[],
  { id: rule, kind, pendingMsOf, amend = (finding) => finding, ...own }: ApplicationRule,
  context: RuleContext,
): RuleOutcome {
  const { waitMs } = context;
  const { failedIn = ({ failedChecks }) => failedChecks.filter((each) => each.kind === kind) } = own;
  const states = all.filter(
    (state) =>
      ruleOf(state, kind) === rule &&
      (rule !== RULE_IDS[kind] || APPLIES[kind](state) || failedIn(state).length > 0),
  );
  const failures = states
    .filter(({ isOutdated }) => !isOutdated)
    .flatMap((state) => {
      const { id, root } = state;
      const describe = (group: readonly ApplicationCheck[], sinceMs: number): FindingDraft => {
        const checks = [...new Set(group.map(({ check }) => check))];
        const [finding] = findingsOf(state, checks, context.nowMs);
        if (finding === undefined) throw new Error('a group of checks has no finding');
        if (group.some((each) => each.state.id !== id)) return leftovers(state, group, context);
        const link = { page: 'applications', search: { app: id } };
        return amend(
          { ...finding, subject: { kind: 'znode', name: root, application: id }, link, sinceMs },
          state,
        );
      };
      return failedIn(state).flatMap((check): ApplicationCheck | ApplicationCheck[] => {
        // A unit's own time rules out routine work, so a check-up must not shorten it.
        const ownPendingMs = 'unit' in check ? check.unit.pendingMs : undefined;
        const pendingMs = ownPendingMs ?? pendingMsOf?.(check, state) ?? waitMs(check.pendingMs);
        const key =
          'leader' in check ? check.leader.role : 'problem' in check ? check.problem.key : undefined;
        const failure = {
          key: `${id} ${check.key}`,
          about: aboutOf(state, kind, key),
          unit: kind === 'gone' && state.isLeftover ? root : unitOf(check),
          // The time since the last read was not observed.
          forMs: pendingMs + context.nowMs - knownUntilMs(check, state),
          pendingMs,
          isSpike: check.kind === 'backlog' && check.reason === 'long',
          resolveAfterMs: kind === 'noLeader' || kind === 'noProvider' ? SETTLE_MS : 0,
          datedMs: dateOf(check),
          state,
          check,
          describe,
        };
        const units = 'problem' in check ? check.problem.units : undefined;
        return units?.map((unit) => ({ ...failure, key: `${failure.key} ${unit}`, unit })) ?? failure;
      });
    });
  const isUnknown = (course: ProblemState<ApplicationCheck>): boolean => {
    const { check, state: before } = course.value;
    const isFiring = course.phase === 'firing';
    if (isFiring && isInCrashLoop(course, context)) return true;
    return all.some((now) => now.id === before.id && isHidden(check, { before, now, isFiring }));
  };
  return { failures, isUnknown, gaps: gapsOf(states), isUnused: states.length === 0 };
}

/** Whether a leader or provider has only just returned, after it had already returned and left again. */
function isInCrashLoop(course: ProblemState<ApplicationCheck>, clock: RuleClock): boolean {
  const { value, reading, readingSinceMs, lastSeenMs, observedMs } = course;
  const hasRelapsed =
    reading === 'unknown' || (reading === 'broken' && observedMs > lastSeenMs - readingSinceMs);
  return hasRelapsed && clock.isBefore(lastSeenMs + (value.resolveAfterMs ?? 0));
}

/** No znode confirms that a count is still low, so a drop counts only for as long as the model is current. */
function knownUntilMs({ kind }: FailedCheck, { readAtMs, age }: ApplicationState): number {
  return kind === 'instancesLost' ? Math.min(readAtMs, age?.sinceMs ?? readAtMs) : readAtMs;
}

function unitOf(check: FailedCheck): string | undefined {
  return 'unit' in check ? unitName(check.unit) : 'backlog' in check ? check.backlog.name : undefined;
}

/** Returns when a check began to fail, if something stored says so. A unit whose stored leader has died is not dated. */
function dateOf(check: FailedCheck): number | undefined {
  if (!('unit' in check)) return check.kind === 'gone' ? check.sinceMs : undefined;
  if (check.kind === 'instancesLost') return undefined;
  const { copies, degradedMs } = check.unit;
  const isStored = check.kind === 'copiesMissing' || copies.every(({ state }) => state !== 'leader');
  return (isStored && degradedMs) || undefined;
}

function leftovers(
  { application, root }: ApplicationState,
  group: readonly ApplicationCheck[],
  clock: RuleClock,
): FindingDraft {
  const roots = group.slice(0, ROOTS_NAMED).map(({ state }) => state.root);
  return {
    subject: { kind: 'znode', name: root === '/' ? root : parentOf(root) },
    link: { page: 'applications', search: {} },
    level: group.every(({ check }) => clock.nowMs - check.sinceMs >= RETIRED_MS) ? 'advice' : 'now',
    texts: localize((t, language) => t.leftovers(productOf(application)[language], group.length, roots)),
    value: group.length,
  };
}
